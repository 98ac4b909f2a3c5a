/** Detects that a key's latest acknowledged write is gone, everywhere or from one node. */

import { isCrash, nodeOf } from '../../engine/actions';
import type { ActionKind, KeyView, OpView } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { valueText } from '../../state/text';

/** Returns that write, if the simulator lists it as destroyed or discarded. */
export function lostWrite({ snap }: RunView, { key }: KeyView): OpView | undefined {
  const latest = snap?.ops.find((op) => op.key === key && op.kind !== 'get' && op.outcome === 'ok');
  if (latest?.kind !== 'put' || !snap?.health || snap.live) return undefined;
  const isListed = [...snap.health.lost, ...snap.health.discarded].some(
    (one) =>
      one.key === key &&
      latest.value?.startsWith(valueText(one.value ?? undefined)) &&
      one.at_ms >= latest.started_ms,
  );
  return isListed ? latest : undefined;
}

/** Whether a node has lost its write buffer since the key was last written. */
export function hasLostBuffer(run: RunView, { key }: KeyView, node: number): boolean {
  const write = run.snap?.ops.find((op) => op.key === key && op.kind === 'put');
  if (!write?.answers.some((answer) => answer.node === run.nodeName(node))) return false;
  return run.marks.some(
    (event) =>
      event.kind === 'buffer-lost' && event.node === node && event.at_ms > write.started_ms,
  );
}

/** Returns the kind of a simulated node's latest crash, which says what became of its disk. */
export function latestCrash(run: RunView, node: number): ActionKind | undefined {
  const crashes = run.snap?.live ? [] : run.actions.filter(isCrash);
  return crashes.findLast((crash) => nodeOf(crash) === run.nodeName(node))?.kind;
}
