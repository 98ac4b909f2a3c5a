/** When the shop shows how busy its machines are. */

import type { RunView } from './run-store';
import { lastingRush, shoppersOf } from './shop/traffic';

/** Above this share, queues begin to matter. */
const NOTABLE = 0.7;

/** Returns each node's busy share, during a rush or if some node is nearly saturated. */
export function notableLoad({ snap, actions, incident }: RunView): readonly number[] | undefined {
  const [busy, shop] = [snap?.health?.load?.busy, shoppersOf(actions)];
  if (!busy || !shop) return undefined;
  return lastingRush(incident) || busy.some((share) => share > NOTABLE) ? busy : undefined;
}

/** Returns a running node's busy share in steps of 5%, if the shop shows it. */
export function busyPercent(run: RunView, node: number): number | undefined {
  const share = run.frame.nodeState(node) === 0 ? notableLoad(run)?.[node] : undefined;
  return share === undefined ? undefined : 5 * Math.round(share * 20);
}
