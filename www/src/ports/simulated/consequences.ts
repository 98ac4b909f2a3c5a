/** Reads from the events of a look ahead what the whiteboard's clock has to slow down or speed up. */

import type { LogEvent } from '../../engine/types';
import { isOfWorkload } from '../../state/request-names';

/** When a message leaves, and when it arrives or is lost. */
export type Flight = readonly [sent_ms: number, end_ms: number];

/** What follows from an action, if nobody acts again. */
export interface Consequences {
  /** When the last node begins to suspect another. */
  suspected_ms?: number;
  /** When anti-entropy last brings a node a record. */
  repaired_ms?: number;
  /** The messages of requests, handoffs, transfers and repairs. */
  flights: Flight[];
}

/** How many of the messages that have led to an event are part of it. A hint is acknowledged. */
const MESSAGES: Partial<Record<LogEvent['kind'], number>> = {
  'hint-delivered': 2,
  received: 1,
  mended: 1,
};

export function consequencesIn(events: readonly LogEvent[]): Consequences {
  const byId = new Map(events.map((event) => [event.id, event]));
  const causeOf = ({ cause }: LogEvent): LogEvent | undefined => byId.get(cause ?? -1);
  const flightsBefore = (last: LogEvent, count: number): Flight[] => {
    const flights: Flight[] = [];
    let event: LogEvent | undefined = last;
    while (event && flights.length < count) {
      const cause = causeOf(event);
      if (cause?.kind === 'send') flights.push([cause.at_ms, event.at_ms]);
      event = cause;
    }
    return flights;
  };
  const flights = events.flatMap((event) => {
    const cause = causeOf(event);
    const isOfRequest = cause?.kind === 'send' && cause.op !== undefined && !isOfWorkload(cause.op);
    return flightsBefore(event, isOfRequest ? 1 : (MESSAGES[event.kind] ?? 0));
  });
  return {
    suspected_ms: events.findLast(({ kind }) => kind === 'suspect')?.at_ms,
    repaired_ms: events.findLast(({ kind }) => kind === 'mended')?.at_ms,
    flights: flights.filter(([sent_ms, end_ms]) => end_ms > sent_ms),
  };
}
