/** The kill of a real coordinator in the middle of a write: its offer, and what it has shown. */

import { canHold } from '../../live/acting/ring-hold';
import { isWatched } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { Cart } from '../../narrator/cart';
import type { RingNarration } from '../../narrator/narrator';
import type { Statement } from '../../narrator/statements';
import type { Question } from '../../ports/real/confirmations';
import type { RealPort } from '../../ports/real/port';
import { listOf } from '../../state/name-lists';
import { perform } from './narration';

/** With these, Ann has seen the cart as it is, and nothing is open. */
const AT_REST: readonly Statement['is'][] = ['placement', 'stored', 'handed-off'];

/** Returns the first minute's what-if, if the ring is whole and can be held. */
export function whatIfOffer(
  port: RealPort,
  { statement, action }: RingNarration,
): Question['action'] | undefined {
  const { ring, commands } = port;
  const { run, members } = ring;
  const isAtRest = statement && AT_REST.includes(statement.is);
  const isWhole = members.every((it) => it.state === 'up' && !isWatched(it)) && canHold(ring);
  if (!run.snap || run.snap.ring.n < 2 || !action || !isWhole || !isAtRest) return undefined;
  const cart = new Cart(run, run.snap);
  const node = cart.coordinator(cart.nodes('up'));
  if (!node) return undefined;
  const inMidAir = () => commands.fault(node, 'kill');
  return {
    label: `What if ${node} dies during a write?`,
    run: () => perform(port, cart.add(node), { inMidAir }),
  };
}

/** Returns '' unless a node was killed during the latest held write. */
export function killedWriteText({ held }: LiveRing): string {
  const { kind, outcome } = held?.op ?? {};
  if (!held?.downNodes.has(held.disturbance?.node ?? '') || kind !== 'put') return '';
  const heard = outcome === 'ok' ? 'succeeded' : outcome === 'timeout' && 'timed out';
  return heard ? `With ${listOf([...held.downNodes])} killed, Ann’s write ${heard}.` : '';
}
