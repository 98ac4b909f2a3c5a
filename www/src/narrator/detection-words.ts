/** Puts the narrator's statements about failure detection into words. */

import { markNode, nodeList, withVerb } from '../state/node-marks';
import { duration } from '../state/text';
import type { HintReason, Of, Route } from './statements';

const NEXT: Record<Of<'suspected'>['next'], string> = {
  write: ' Can Ann still add to her cart?',
  kill: ' It has no part in the cart, so try killing a replica.',
  nothing: '',
};

export const gossiping = (failure: string, node: string): string =>
  `${failure}, but nobody is told. The nodes gossip to pass on each other’s heartbeats, ` +
  `and their news of ${markNode(node)} only grows older.`;

export function suspected({ node, limit_ms, timedOut, hasOldNews, next }: Of<'suspected'>): string {
  const silence = `no news of ${markNode(node)} for ${duration(limit_ms)}`;
  const decided = `Each node has decided by itself to suspect ${markNode(node)}`;
  if (timedOut.length === 0)
    return `Gossip brought ${silence}, so each node decided by itself to suspect it.${NEXT[next]}`;
  if (!hasOldNews) return `${decided}, after its own requests timed out.${NEXT[next]}`;
  return `${decided}: ${nodeList(timedOut)} after timeouts, and the rest after ${silence}.${NEXT[next]}`;
}

export const returning = ({ node, suspecters }: Of<'returning'>): string =>
  suspecters.length === 0
    ? `The news has reached every node, so nobody suspects ${markNode(node)} any more.`
    : `${markNode(node)} is back, but ${withVerb(suspecters, 'has', 'have')} not heard that yet, ` +
      `and still ${suspecters.length > 1 ? 'suspect' : 'suspects'} it.`;

/** Says where the coordinator sends a write that is in flight. */
export function routing({ coordinator, suspected, unsuspected }: Route): string {
  const node = markNode(coordinator);
  const skips = `${node} suspects ${nodeList(suspected)}, so it skips ${nodeList(suspected)}`;
  const stillTries = `does not suspect ${nodeList(unsuspected)} yet, so it still tries ${nodeList(unsuspected)}.`;
  if (unsuspected.length === 0) return `${skips}, and writes to a fallback node at once.`;
  return suspected.length === 0 ? `${node} ${stillTries}` : `${skips}. It ${stillTries}`;
}

export const awaiting = ({ coordinator, unsuspected }: Route): string =>
  `${withVerb(unsuspected, 'does', 'do')} not respond. ` +
  `After a timeout, ${markNode(coordinator)} turns to a fallback node.`;

/** Says how the coordinator of a finished write knew to use a fallback node. */
export function routed({ coordinator, suspected, unsuspected, hasDelayedClient }: Route): string {
  const node = markNode(coordinator);
  if (unsuspected.length === 0)
    return `${node} skipped ${nodeList(suspected)} because it suspects ${nodeList(suspected)}`;
  const copies = unsuspected.length > 1 ? 'their copies' : `${nodeList(unsuspected)}’s copy`;
  const waiting = hasDelayedClient ? 'and' : `so only ${copies}`;
  return `${node} did not suspect ${nodeList(unsuspected)} yet, ${waiting} waited for a timeout`;
}

function newsOf({ holder, owner, means, from }: Extract<HintReason, { is: 'told' }>): string {
  if (means === 'probe') return `${markNode(owner)} answered ${markNode(holder)}’s probe`;
  const sender = `${means === 'gossip' ? 'gossip' : 'a greeting'} from ${markNode(from)}`;
  return `${sender} told ${markNode(holder)} that ${markNode(owner)} was back`;
}

/** Says why a hint waits, or may leave. */
export function dueHint(reason: HintReason): string {
  const holder = markNode(reason.holder);
  const owner = markNode(reason.owner);
  const hint = reason.hasOthers ? `its hint for ${owner}` : 'its hint';
  if (reason.is === 'suspected') return `${holder} still suspects ${owner}, so its hint waits.`;
  return reason.is === 'told'
    ? `${holder} can deliver ${hint}, because ${newsOf(reason)}.`
    : `${holder} does not suspect ${owner}, so it sends its hint on a timer that fires every second.`;
}
