/** Reads from a run what a visitor has changed in a what-if. */

import { changesMembership, INSTANT_MS, isCrash, lastsAt } from '../engine/actions';
import { nodeHitBy } from '../engine/members';
import type { RunAction } from '../engine/types';
import type { ScriptEntry } from './content/format';

export interface Change {
  action: RunAction;
  /** `repair` means that the visitor has ended the action's fault. */
  is: 'fault' | 'repair' | 'membership';
  at_ms: number;
}

/** Joins each fault to its repetition, if that began at the instant at which it ended. */
function withoutRepetitions(actions: readonly RunAction[]): RunAction[] {
  const joined: RunAction[] = [];
  for (const action of actions) {
    const { fault, from_ms, to_ms, is_own } = action;
    const first =
      fault && !is_own && joined.find((it) => it.fault === fault && it.to_ms === from_ms);
    if (first) first.to_ms = to_ms;
    else joined.push({ ...action });
  }
  return joined;
}

/** Returns the effects of the visitor's `moves` among a run's actions, oldest first. */
export function changesOf(actions: readonly RunAction[], moves: readonly ScriptEntry[]): Change[] {
  const isMove = (ms: number): boolean =>
    moves.some(({ at_ms }) => Math.abs(at_ms - ms) < INSTANT_MS);
  const changes: Change[] = [];
  for (const action of withoutRepetitions(actions)) {
    const { fault, is_own, from_ms, to_ms } = action;
    if (is_own && isMove(from_ms)) {
      if (fault || isCrash(action)) changes.push({ action, is: 'fault', at_ms: from_ms });
      if (changesMembership(action)) changes.push({ action, is: 'membership', at_ms: from_ms });
    }
    if (fault && to_ms !== undefined && isMove(to_ms))
      changes.push({ action, is: 'repair', at_ms: to_ms });
  }
  return changes.sort((one, other) => one.at_ms - other.at_ms);
}

/** Returns the faults that the scenario itself has caused after a time. */
export const plannedFaults = (actions: readonly RunAction[], ms: number): RunAction[] =>
  withoutRepetitions(actions).filter(
    (one) => !one.is_own && one.from_ms > ms && (one.fault || isCrash(one)),
  );

/** Returns the visitor's faults that last at a time. */
export const lastingFaults = (changes: readonly Change[], ms: number): RunAction[] =>
  changes.flatMap(({ action, is }) => (is === 'fault' && lastsAt(action, ms) ? action : []));

/** Returns the one node that the latest move has broken, repaired, added or removed. */
export function latestNode(
  changes: readonly Change[],
  moves: readonly ScriptEntry[],
  ringSize: number,
): string | undefined {
  const change = changes.at(-1);
  const isLatest = change && change.at_ms > (moves.at(-1)?.at_ms ?? 0) - INSTANT_MS;
  return (isLatest && nodeHitBy(change.action, ringSize)) || undefined;
}
