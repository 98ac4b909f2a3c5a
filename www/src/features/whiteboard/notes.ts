/** The whiteboard's sentences about changes to the run itself, which are no actions of it. */

import type { Command } from '../../engine/actions';
import { keyText, type Names } from '../../narrator/action-words';
import { listOf } from '../../state/name-lists';
import { markNode } from '../../state/node-marks';
import { REQUEST_NOUNS } from '../../state/request-names';
import type { Shape } from '../../state/ring-port';
import { count, shortened } from '../../state/text';

const LEFT_OUT_MAX = 3;

/** For example "Ann’s write of apple" or "the kill of C", inside a sentence. */
function actionText(names: Names, action: Command): string {
  const { put, get, delete: removal, crash, restart, cut, reconnect, join, leave } = action;
  const request = put ?? get ?? removal;
  if (request) {
    const owner = request.client ? `${shortened(request.client)}’s` : 'the';
    const noun = REQUEST_NOUNS[put ? 'put' : get ? 'get' : 'delete'];
    return `${owner} ${noun}${request.key ? ` of ${keyText(names, request.key)}` : ''}`;
  }
  if (crash)
    return `the ${crash.disk === 'lose' ? 'disk loss' : 'kill'} of ${markNode(crash.node)}`;
  if (restart) return `the restart of ${markNode(restart.node)}`;
  if (join) return `the join of ${markNode(join.name)}`;
  if (leave) return `the removal of ${markNode(leave.node)}`;
  if (action.slow) return `the change of ${markNode(action.slow.node)}’s speed`;
  if (cut) return 'the partition';
  if (reconnect) return 'the end of the partition';
  return action.heal ? 'the end of all faults' : 'an action of the scenario';
}

const isShape = (change: Command | Shape): change is Shape => 'n' in change || 'nodes' in change;

const shapeText = (shape: Shape): string =>
  'n' in shape ? `N = ${shape.n}` : count(shape.nodes, 'node');

export function undoneSentence(names: Names, undone: Command | Shape): string {
  const what = isShape(undone) ? `the change to ${shapeText(undone)}` : actionText(names, undone);
  return `You undid ${what}.`;
}

export function replayedSentence(names: Names, shape: Shape, leftOut: readonly Command[]): string {
  const named = leftOut.slice(0, LEFT_OUT_MAX).map((action) => actionText(names, action));
  const others = leftOut.length - named.length;
  const all = others > 0 ? [...named, count(others, 'other action')] : named;
  const exceptions = all.length > 0 ? `, except ${listOf(all)}` : '';
  return `The ring now has ${shapeText(shape)}. Your actions were replayed on it${exceptions}.`;
}

export function quorumSentence({ n, r, w }: Record<'n' | 'r' | 'w', number>): string {
  const overlap =
    r + w > n
      ? `R + W > N, so any R of the N replicas overlap any W of them.`
      : `R + W ≤ N, so a read can miss the latest write.`;
  return `The next requests use R = ${r} and W = ${w}. ${overlap}`;
}
