/** Names the mechanism behind each change of a watched key's copies that no write has made. */

import type { OpView } from '../engine/types';
import type { KeyChange } from '../state/ring-port';
import type { CopyMechanism, Of, Statement } from './statements';

type CopyStatement = Of<'copy-change'>;

/** Changes of one kind that lie within this time are told together. */
const TOGETHER_MS = 1000;

function mechanismOf({ reason, hintFor, isRemoved, isRefill }: KeyChange): CopyMechanism {
  switch (reason) {
    case 'handoff':
      return hintFor ? 'hint-deleted' : 'handoff';
    case 'read_repair':
      return 'read-repair';
    case 'anti_entropy':
      return isRefill ? 'refill' : 'anti-entropy';
    case 'transfer':
      if (hintFor) return 'hint-readdressed';
      return isRemoved ? 'dropped' : 'transfer';
    case 'garbage_collection':
      return 'collected';
    case 'crash':
    case 'lost_disk':
    case 'backup':
      return hintFor ? 'hint-lost' : 'lost';
    default:
      return 'unreported';
  }
}

/** Returns one statement for each change, or for several that belong together. Oldest first. */
export function copyStatementsOf(changes: readonly KeyChange[]): CopyStatement[] {
  const all: CopyStatement[] = [];
  for (const change of changes) {
    const { key, at_ms, node, hintFor } = change;
    const mechanism = mechanismOf(change);
    const last = all.findLast(
      (one) =>
        one.change.key === key && one.nodes.includes(hintFor ?? '') && one.change.peer === node,
    );
    // The sentence about a handoff also tells that the holder deletes its hint.
    if (mechanism === 'hint-deleted' && last?.mechanism === 'handoff' && !last.isHintDeleted) {
      last.isHintDeleted = true;
      continue;
    }
    const isShared = mechanism === 'collected' || mechanism === 'hint-readdressed';
    const same = all.findLast((one) => one.mechanism === mechanism && one.change.key === key);
    if (isShared && same && at_ms - same.change.at_ms < TOGETHER_MS)
      same.nodes = [...new Set([...same.nodes, node])].sort();
    else all.push({ is: 'copy-change', mechanism, change, nodes: [node] });
  }
  return all;
}

const endOf = ({ started_ms, latency_ms = 0 }: OpView): number => started_ms + latency_ms;

/** Whether a change is more important than the statement about the action before it. */
function takesCaption(
  { mechanism, change }: CopyStatement,
  action: Statement | undefined,
): boolean {
  switch (mechanism) {
    case 'handoff':
      return action?.is !== 'recovery';
    case 'read-repair':
      return action?.is !== 'read' || action.request.key !== change.key;
    case 'refill':
      return action?.is !== 'recovery' || !action.refill;
    case 'transfer':
      return action?.is !== 'join' && action?.is !== 'leave';
    case 'anti-entropy':
      // A read's result is told first. What happened has both.
      return action?.is !== 'read' || change.at_ms > endOf(action.request) + TOGETHER_MS;
    default:
      return mechanism === 'collected' || mechanism === 'unreported';
  }
}

/** Returns the statement about an action, or that about a later change which it does not tell. */
export function withLaterChange(
  action: Statement | undefined,
  acted_ms: number,
  changes: readonly KeyChange[],
): Statement | undefined {
  if (action?.is === 'pending') return action;
  const isTold = (one: CopyStatement): boolean =>
    one.change.at_ms > acted_ms && takesCaption(one, action);
  return copyStatementsOf(changes).findLast(isTold) ?? action;
}
