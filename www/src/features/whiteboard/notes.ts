/** The whiteboard's sentences about changes to the run itself, which are no actions of it. */

import { plural } from '../../../shared/prose.ts';
import type { Command } from '../../engine/actions';
import { keyText, type Names } from '../../narrator/action-words';
import { storedText } from '../../narrator/data-words';
import type { Spread } from '../../narrator/statements';
import { addedKey } from '../../state/added-keys';
import type { Change, TokenChoice } from '../../state/board-steps';
import { listOf } from '../../state/name-lists';
import { markNode } from '../../state/node-marks';
import { REQUEST_NOUNS } from '../../state/request-names';
import type { Difference, HistoryReport, KeyChange, RequestEnd } from '../../state/ring-port';
import { REPAIRS, type Repair } from '../../state/switches';
import { count, figure, shortened } from '../../state/text';
import { visible } from '../../ui/invisible';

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
  if (action.skew) return `the change of ${markNode(action.skew.node)}’s clock`;
  if (action.fill)
    return `the writes of ${addedKey(action.fill.from)} to ${addedKey(action.fill.to)}`;
  if (action.reads) return `the ${count(action.reads.requests, 'read')}`;
  if (action.switch)
    return `the switch of ${listOf(Object.keys(action.switch).map((it) => REPAIRS[it as Repair]))}`;
  if (cut) return 'the partition';
  if (reconnect) return 'the end of the partition';
  return action.heal ? 'the end of all faults' : 'an action of the scenario';
}

const tokensText = (choice: TokenChoice): string =>
  typeof choice === 'number'
    ? `${choice} tokens (virtual nodes) per node`
    : `one ${choice === 'even' ? 'evenly spaced' : choice} token per node`;

function changeText(names: Names, change: Change): string {
  switch (change.is) {
    case 'action':
      return listOf(change.actions.map((action) => actionText(names, action)));
    case 'quorum':
      return `the change to ${change.name.toUpperCase()} = ${change.size}`;
    case 'n':
      return `the change to N = ${change.n}`;
    case 'tokens':
      return `the change to ${tokensText(change.choice)}`;
    case 'settings':
      return 'the change of settings';
    case 'start-over':
      return 'Start over';
    default:
      return 'the last change of the run';
  }
}

/** `stored` compares the nodes' keys as they are now. */
export function historySentence(names: Names, report: HistoryReport, stored?: Spread): string {
  const { change } = report;
  if (report.is !== 'replay')
    return `You ${report.is === 'undo' ? 'undid' : 'redid'} ${changeText(names, change)}.`;
  const replay =
    change.is === 'tokens' && stored
      ? `With ${tokensText(change.choice)}, ${storedText(stored)}.`
      : `With ${change.is === 'n' ? `N = ${change.n}` : 'the new settings'}, your actions were replayed.`;
  const countOf = (kind: Difference['is']) =>
    report.differences.filter(({ is }) => is === kind).length;
  const [requests, keys] = [countOf('request'), countOf('key')];
  const parts = [
    requests > 0 && `${count(requests, 'request')} ended differently`,
    keys > 0 && `${count(keys, 'key')} ${plural(keys, 'has', 'have')} another value`,
  ].filter(Boolean);
  if (change.is === 'tokens' && stored)
    return parts.length > 0 ? `${replay} In the replay, ${parts.join(', and ')}.` : replay;
  return `${replay} ${parts.join(', and ') || 'Every request ended as before, and every key has the same value'}.`;
}

export function exchangeSentence(names: Names, { key, node, peer = '', range }: KeyChange): string {
  const sent = range ? ` ${figure(range.sent)} of the range’s ${count(range.keys, 'key')}` : '';
  return `Paused while ${markNode(peer)} sends ${markNode(node)}${sent}, to repair ${keyText(names, key)}. Press Play to go on.`;
}

const valuesText = (values: readonly string[]): string =>
  values.length > 0 ? listOf(values.map((value) => `“${visible(shortened(value))}”`)) : 'nothing';

const ENDINGS = { ok: 'succeeded', timeout: 'timed out', pending: 'had no outcome' };

function endText({ outcome, values, failed }: RequestEnd): string {
  if (failed !== undefined) return `had ${failed > 0 ? count(failed, 'failure') : 'no failure'}`;
  if (values) return `returned ${valuesText(values)}`;
  return ENDINGS[outcome as keyof typeof ENDINGS] ?? 'failed';
}

export function differenceSentence(names: Names, difference: Difference): string {
  if (difference.is === 'key') {
    const { key, before, after } = difference;
    return `The key ${keyText(names, key)} has ${valuesText(after)}. Before, it had ${valuesText(before)}.`;
  }
  const { action, before, after } = difference;
  const subject = actionText(names, action).replace(/^the /, 'The ');
  return `${subject} ${endText(after)}. Before, ${action.fill ? 'they' : 'it'} ${endText(before)}.`;
}

export function quorumSentence(
  { n, r, w }: Record<'n' | 'r' | 'w', number>,
  isSloppy: boolean,
): string {
  const overlap =
    r + w > n
      ? `R + W > N, so any R of the N replicas overlap any W of them.${isSloppy ? ' But a sloppy quorum counts fallback nodes too.' : ''}`
      : `R + W ≤ N, so a read can miss the latest write.`;
  return `The next requests use R = ${r} and W = ${w}. ${overlap}`;
}
