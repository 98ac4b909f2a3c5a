/** The faults that the members' reports show, in the form of the gossip record. */

import type { Faults } from '../../state/shop/gossip';
import { type Member, partitionOf } from './members';

export function faultsOf(members: readonly Member[], before: Faults | undefined): Faults {
  const [from = [], to = []] = partitionOf(members)?.sides ?? [];
  // A killed node that is starting again does not report for a moment.
  const wasKilled = (id: number): boolean => before?.down[id] === 'crashed';
  const down = members.flatMap(({ id, state }) =>
    state === 'up' ? [] : [[id, state === 'killed' || wasKilled(id) ? 'crashed' : state]],
  );
  const cuts = from.length > 0 ? [{ from, to, one_way: false }] : [];
  return { kind: 'faults', at_ms: performance.now(), cuts, down: Object.fromEntries(down) };
}

export const runningIds = (members: readonly Member[]): Uint32Array =>
  Uint32Array.from(members.flatMap(({ id, state }) => (state === 'up' ? id : [])));
