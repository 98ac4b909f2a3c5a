/** Turns the deliveries of a simulated recovery into flights that are long enough to see. */

import type { HintGroup, RecoveryEvent } from '../../engine/types';
import type { Flight } from '../../state/shop/recovery';

/** Deliveries over one link that would overlap on the screen. The first one ends the flight. */
export interface Batch extends Omit<Flight, 'count'> {
  events: RecoveryEvent[];
}

/** A link has at most this many batches in the air, and fewer if many links are in use. */
const [PER_LINK, IN_ALL] = [6, 36];

/** No flight spans one of the times in `turns_ms`, at which a fault began or ended. */
export function batchesOf(
  events: readonly RecoveryEvent[],
  flight_ms: number,
  turns_ms: readonly number[],
): Batch[] {
  const batches: Batch[] = [];
  const latest = new Map<string, Batch>();
  const handoffs = events.filter(({ work }) => work === 'handoff');
  const links = new Set(handoffs.map(({ from, to }) => `${from} ${to}`)).size;
  const spacing_ms = flight_ms / Math.max(2, Math.min(PER_LINK, IN_ALL / links));
  for (const event of events) {
    const { work, from, to, at_ms } = event;
    const link = `${work} ${from} ${to}`;
    const turn_ms = Math.max(...turns_ms.filter((ms) => ms <= at_ms));
    const open = latest.get(link);
    if (open && at_ms < open.to_ms + spacing_ms && turn_ms <= open.from_ms) {
      open.events.push(event);
      continue;
    }
    const from_ms = Math.max(at_ms - flight_ms, turn_ms);
    const batch = { work, from, to, from_ms, to_ms: at_ms, events: [event] };
    latest.set(link, batch);
    batches.push(batch);
  }
  return batches;
}

export const recordsOf = (events: readonly RecoveryEvent[]): number =>
  events.reduce((sum, { records }) => sum + records, 0);

/** Returns what is in the air at a time. An envelope counts only the hints that exist by then. */
export function flightsAt(
  batches: readonly Batch[],
  now: number,
  hints: readonly HintGroup[],
): Flight[] {
  const stored = hints.map((group) => ({ ...group }));
  return batches.flatMap(({ events, ...flight }) => {
    const due = events.filter(({ at_ms }) => flight.from_ms < now && now < at_ms);
    if (due.length === 0) return [];
    if (flight.work !== 'handoff') return { ...flight, count: recordsOf(due) };
    const group = stored.find(
      ({ holder, target }) => holder === flight.from && target === flight.to,
    );
    if (!group?.count) return [];
    const count = Math.min(due.length, group.count);
    group.count -= count;
    return { ...flight, count };
  });
}
