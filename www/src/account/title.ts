/** The question that a what-if asks. It names only what holds in the run. */

import { listed } from '../../shared/prose.ts';
import { emptiedNodes, lastsAt, ROUNDING_MS } from '../engine/actions';
import { nodeHitBy } from '../engine/members';
import type { RunAction } from '../engine/types';
import { type Change, changesOf } from '../state/changes';
import type { ScriptEntry } from '../state/content/format';
import { isRequest, keyOf } from '../state/detour-script';
import { type FaultKind, isFault, type Phrase } from '../state/faults';
import { withVerb } from '../state/node-marks';
import type { RunView } from '../state/run-store';
import { shortened } from '../state/text';

/** A title with more clauses counts the faults instead. */
const CLAUSES_MAX = 3;

const RETURNS: Phrase = ['returns', 'return'];
const RETURNS_EMPTY: Phrase = ['returns with an empty disk', 'return with empty disks'];

/** What is said of a node while a fault lasts, and once the visitor has ended it. */
const VERBS: Partial<Record<FaultKind, [fault: Phrase, repair: Phrase]>> = {
  kill: [['is down', 'are down'], RETURNS],
  erase: [['loses its disk', 'lose their disks'], RETURNS],
  restore: [['falls back to a backup', 'fall back to backups'], RETURNS],
  pause: [['is paused', 'are paused'], RETURNS],
  cut: [
    ['is cut off', 'are cut off'],
    ['is reconnected', 'are reconnected'],
  ],
  slow: [
    ['is slow', 'are slow'],
    ['is fast again', 'are fast again'],
  ],
  skew: [
    ['has a wrong clock', 'have wrong clocks'],
    ['has the right time again', 'have the right time again'],
  ],
};
const OF_NODE: [Phrase, Phrase] = [
  ['has a fault', 'have faults'],
  ['is repaired', 'are repaired'],
];

type Run = Pick<RunView, 'snap'>;

function verbOf({ action: { kind }, is }: Change): Phrase {
  if (is === 'membership')
    return kind === 'join' ? ['joins', 'join'] : ['is asked to leave', 'are asked to leave'];
  return ((isFault(kind) && VERBS[kind]) || OF_NODE)[is === 'fault' ? 0 : 1];
}

function networkClause({ action, is }: Change, isPartitioned: boolean): string {
  if (action.kind !== 'cut')
    return is === 'fault' ? 'the network has a fault' : 'a fault of the network ends';
  if (is === 'fault') return 'the network splits';
  return isPartitioned ? 'one partition heals' : 'the network heals';
}

function requestClause(move: ScriptEntry): string {
  const key = shortened(keyOf(move) ?? '') || 'a key';
  return `you ${move.put ? 'write' : move.get ? 'read' : 'delete'} ${key}`;
}

/** Returns the changes that still hold. Undoing an own fault counts only as the latest change. */
function holding(changes: readonly Change[], now: number, nodeOf: (it: RunAction) => string) {
  const isOwnFault = (action: RunAction): boolean =>
    changes.some((it) => it.is === 'fault' && it.action === action);
  return changes.filter((change, at) => {
    const { action, is, at_ms } = change;
    const node = nodeOf(action);
    const later = changes.slice(at + 1).filter((it) => nodeOf(it.action) === node);
    if (is === 'membership') return later.every((it) => it.is !== 'membership');
    // The loss of the disk of a node that is down has no duration of its own.
    if (is === 'fault' && !action.fault) return later.every((it) => it.is !== 'repair');
    const isErased = action.kind === 'kill' && later.some((it) => it.action.kind === 'erase');
    if (is === 'fault') return lastsAt(action, now) && !isErased;
    const isLatest = changes.slice(at + 1).every((it) => it.is === 'repair' && it.at_ms === at_ms);
    return later.every((it) => it.is === 'repair') && (isLatest || !isOwnFault(action));
  });
}

/**
 * Describes changes in clauses such as "A and B are down". `isPartitioned` holds after them, and
 * the `emptied` nodes have lost their disks in their latest outage.
 */
export function clausesOf(
  changes: readonly Change[],
  ringSize: number,
  isPartitioned: boolean,
  emptied: readonly string[] = [],
): string[] {
  const nodeOf = (action: RunAction): string => nodeHitBy(action, ringSize);
  const phraseOf = (it: Change): Phrase =>
    verbOf(it) === RETURNS && emptied.includes(nodeOf(it.action)) ? RETURNS_EMPTY : verbOf(it);
  const clauses = changes.map((change) => {
    if (!nodeOf(change.action)) return networkClause(change, isPartitioned);
    const [one, many = one] = phraseOf(change);
    const alike = changes.filter((other) => phraseOf(other)[0] === one);
    return withVerb([...new Set(alike.flatMap(({ action }) => nodeOf(action) || []))], one, many);
  });
  return [...new Set(clauses)];
}

/** Names the changes that the visitor's `moves` have made to the run, or else the latest request. */
export function whatIfTitle({ snap }: Run, moves: readonly ScriptEntry[]): string {
  if (!snap) return 'What if…';
  const { actions, now, ring } = snap;
  const nodeOf = (action: RunAction): string => nodeHitBy(action, ring.nodes.length);
  const named = holding(changesOf(actions, moves), now, nodeOf);
  const emptied = emptiedNodes(actions.filter(({ from_ms }) => from_ms <= now + ROUNDING_MS));
  const distinct = clausesOf(named, ring.nodes.length, ring.cuts.length > 0, emptied);
  if (distinct.length > CLAUSES_MAX) return `What if you make these ${named.length} changes?`;
  if (distinct.length > 0) return `What if ${listed(distinct)}?`;
  const request = moves.findLast(isRequest);
  return request ? `What if ${requestClause(request)}?` : 'What if…';
}
