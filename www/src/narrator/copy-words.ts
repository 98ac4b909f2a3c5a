/** Puts the change of a key's copy into words that name its mechanism. */

import type { RangeRepair } from '../engine/types';
import { markNode, nodeList } from '../state/node-marks';
import type { KeyChange } from '../state/ring-port';
import { count, figure } from '../state/text';
import { keyText, type Names } from './action-words';
import type { CopyMechanism, Of } from './statements';

const LOSSES: Partial<Record<KeyChange['reason'], string>> = {
  crash: 'was lost in the crash, before it reached the disk',
  backup: 'was lost when a backup replaced the disk',
};

/** Whether comparing the trees has spared no key. */
export const savesNothing = ({ sent, keys }: RangeRepair): boolean => sent >= keys;

function comparison(peer: string, range: RangeRepair | undefined): string {
  if (!range) return `${peer} sent it.`;
  const compared = 'The two compared their Merkle trees, and';
  if (!savesNothing(range))
    return `${compared} ${peer} sent ${figure(range.sent)} of the range’s ${count(range.keys, 'key')}.`;
  const all =
    range.keys > 1 ? `all of the range’s ${count(range.keys, 'key')}` : 'the range’s only key';
  return `${peer} sent ${all}, so the Merkle trees saved nothing.`;
}

export function copyChange({ mechanism, change, nodes }: Of<'copy-change'>, names: Names): string {
  const key = keyText(names, change.key);
  const node = markNode(change.node);
  const owner = markNode(change.hintFor ?? '');
  const peer = change.peer ? markNode(change.peer) : 'another replica';
  const from = change.peer ? `, from ${peer}` : '';
  const lost = LOSSES[change.reason] ?? 'was lost with its disk';
  const sentences: Record<CopyMechanism, string> = {
    handoff: `Hinted handoff: ${peer} delivered its hint of ${key} to ${node}.`,
    'hint-deleted': `Hinted handoff: ${owner} already had ${key}, so ${node} deleted its hint.`,
    'hint-lost': `${node}’s hint of ${key} for ${owner} ${lost}.`,
    'hint-readdressed': `The replicas of ${key} have changed, so ${nodeList(nodes)} readdressed a hint of it.`,
    'read-repair': `Read repair updated ${node}’s replica of ${key}${from}.`,
    'anti-entropy': `Anti-entropy repaired ${node}’s replica of ${key}. ${comparison(peer, change.range)}`,
    refill: `${node} refilled its replica of ${key} by anti-entropy${from}.`,
    transfer: `A transfer gave ${node} a replica of ${key}${from}.`,
    dropped: `After a transfer, ${node} dropped its replica of ${key}.`,
    collected: `${nodeList(nodes)} garbage-collected the tombstone of ${key}.`,
    lost: `${node}’s replica of ${key} ${lost}.`,
    unreported: `${node}’s copy of ${key} has changed, but the mechanism was not reported.`,
  };
  return sentences[mechanism];
}
