/** What the caption adds during a held request: what is in mid-air, who waits for whom, and what a pause is good for. */

import type { Flight } from '../../live/observing/replay';
import type { LiveRing } from '../../live/ring';
import { requestText } from '../../state/clients';
import { markNode, nodeList } from '../../state/node-marks';
import { duration } from '../../state/text';

const NOUNS: Record<Flight['role'], string> = {
  write: 'write request',
  read: 'read request',
  forward: 'message',
  hint: 'hinted replica',
  handoff: 'hinted replica',
  read_repair: 'read repair',
  acknowledgement: 'acknowledgement',
  refusal: 'refusal',
  response: 'response',
  other: 'message',
};

const nounOf = ({ role }: Flight): string => NOUNS[role];

/** Returns one sentence for each kind of message in mid-air, and one for each kind that is lost. */
function flightsText(flights: readonly Flight[], listOf: (ids: number[]) => string): string {
  const sentences = flights.map((flight) => {
    const alike = flights.filter(
      (other) => nounOf(other) === nounOf(flight) && other.isLost === flight.isLost,
    );
    const senders = listOf(alike.map(({ from }) => from));
    const route = `from ${senders} to ${listOf(alike.map(({ to }) => to))}`;
    const subject = alike.length > 1 ? `s ${route} are` : ` ${route} is`;
    return `The ${nounOf(flight)}${subject} ${flight.isLost ? 'lost' : 'in mid-air'}.`;
  });
  return [...new Set(sentences)].join(' ');
}

/** Returns the narrator's sentence with that addition, or what replaces it. */
export function duringHold({ holding, reports }: LiveRing, sentence: string): string {
  if (!holding?.op) return sentence;
  const { phase, op, lastWait } = holding;
  if (phase.is === 'skipping')
    return `${sentence} Skipping ${duration(phase.skippedMs)} to the client’s timeout…`;
  const nameOf = (id: number): string => reports?.names.get(id) ?? 'another node';
  const listOf = (ids: number[]): string => nodeList([...new Set(ids)].map(nameOf).sort());
  // A wait is told until there is news, or the caption would return to its last sentence at each hop.
  const wait = lastWait?.outcome === op.outcome ? lastWait : undefined;
  if (phase.is === 'flying' && (holding.isPaused || holding.hasStepped)) {
    const flights = flightsText(phase.flights, listOf);
    // An account of the answered request would leave no room.
    return op.outcome === 'pending' && !wait ? `${sentence} ${flights}` : flights;
  }
  if (wait) {
    const waited = `${listOf([wait.node])} has waited ${duration(wait.ms)}`;
    return wait.for === 'handoff'
      ? `${waited} for its next attempt to deliver its hint to ${listOf(wait.others)}.`
      : `${waited} for ${listOf(wait.others)}, and has had no response.`;
  }
  const isUnsent = holding.hops === 0 && op.outcome === 'pending' && !holding.disturbance;
  if (!holding.isPaused || !isUnsent || !op.via) return sentence;
  const via = markNode(op.via);
  return `${via} has ${requestText(op)}, and its messages have not left. Click ${via} to kill it, now or after the next hop.`;
}
