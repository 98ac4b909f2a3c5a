/** Detects that a key's latest acknowledged write is gone, everywhere or from one node. */

import { isCrash, nodeOf } from '../engine/actions';
import type { ActionKind, KeyView, OpView } from '../engine/types';
import type { RunView } from './run-store';
import { hasMade } from './versions';

/** Returns that write, if the ring's health lists it as destroyed or discarded. */
export function lostWrite(run: RunView, view: KeyView): OpView | undefined {
  const ops = run.snap?.ops ?? [];
  const latest = ops.find((op) => op.key === view.key && op.kind !== 'get' && op.outcome === 'ok');
  return latest && isLostWrite(run, view, latest) ? latest : undefined;
}

/** Whether a put is lost, with a disk or to the versioning. */
export function isLostWrite({ snap }: RunView, { alive }: KeyView, write: OpView): boolean {
  if (write.kind !== 'put' || !snap?.health || snap.unreported?.length) return false;
  const isOwn = (one: { id: string }): boolean => hasMade(write, one);
  const isListed = [...snap.health.lost, ...snap.health.discarded].some(isOwn);
  // The version of a second coordinator may have survived.
  return isListed && !alive.some(isOwn);
}

/** Whether a node has lost its disk since a write began. */
export const wasErasedSince = (run: RunView, write: OpView, node: number): boolean =>
  run.actions.some(
    (one) =>
      one.kind === 'erase' && nodeOf(one) === run.nodeName(node) && one.from_ms >= write.started_ms,
  );

/** Whether a node has lost its write buffer since the key was last written. */
export function hasLostBuffer(run: RunView, { key }: KeyView, node: number): boolean {
  const write = run.snap?.ops.find((op) => op.key === key && op.kind === 'put');
  if (!write?.answers.some((answer) => answer.node === run.nodeName(node))) return false;
  return run.marks.some(
    (event) =>
      event.kind === 'buffer-lost' && event.node === node && event.at_ms > write.started_ms,
  );
}

/** Returns the kind of a node's latest crash, which says what became of its disk. */
export function latestCrash(run: RunView, node: number): ActionKind | undefined {
  return run.actions.findLast((one) => isCrash(one) && nodeOf(one) === run.nodeName(node))?.kind;
}
