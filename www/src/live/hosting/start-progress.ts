/** Follows the start of this tab's nodes, and notices when it cannot finish. */

import type { LocalNodes } from '../../engine/peer/local-nodes';
import type { Member } from '../observing/members';

/** A start has stalled after this long without progress. */
export const STALL_MS = 30_000;
/** Connected nodes get longer, because they must also stop suspecting each other. */
export const CONNECTED_STALL_MS = 120_000;
/** A longer gap between two updates counts as this, because the page may have been suspended. */
const GAP_MS_MAX = 2_000;

export class StartProgress {
  /** The nodes that this tab has tried to start. */
  total = 0;
  running = 0;
  /** The running nodes that report, and have links to all the others. */
  connected = 0;
  /** Whether the start has succeeded, or the user has accepted its result. */
  isOver = false;
  #failed = 0;
  #furthest = 0;
  #waitedMs = 0;
  #updatedAt = performance.now();

  /** Whether the start has ended without some nodes, or has stalled. A stall can end by itself. */
  get isStuck(): boolean {
    const hasFailed = this.#failed > 0 && this.running + this.#failed === this.total;
    const limitMs = this.connected === this.total ? CONNECTED_STALL_MS : STALL_MS;
    return !this.isOver && this.total > 0 && (hasFailed || this.#waitedMs >= limitMs);
  }

  /** `isChecked` says that a check of the ring's health has had a result. */
  update(
    local: Pick<LocalNodes, 'names' | 'failed' | 'supervisor'>,
    members: readonly Member[],
    isChecked: boolean,
    hasRunBefore = false,
  ): void {
    if (this.isOver) return;
    const { names } = local;
    const ids = new Set(names.flatMap((name) => local.supervisor(name)?.started?.id ?? []));
    const reports = members.flatMap(({ id, observed }) => (ids.has(id) ? [observed?.report] : []));
    // One failure in a ring that has run here points to a damaged journal, and not to its size.
    const failed = hasRunBefore && local.failed.size === 1 ? [] : local.failed;
    this.total = new Set([...names, ...failed]).size;
    this.#failed = this.total - names.length;
    this.running = ids.size;
    this.connected = reports.filter((it) => it && it.links.length >= names.length - 1).length;
    this.isOver = isChecked && this.running === this.total && reports.every(Boolean);
    this.#countWait(this.running + this.connected);
  }

  /** A hidden page polls no node, so it sees no progress. */
  #countWait(progress: number): void {
    const now = performance.now();
    if (progress > this.#furthest) [this.#furthest, this.#waitedMs] = [progress, 0];
    else if (!document.hidden) this.#waitedMs += Math.min(now - this.#updatedAt, GAP_MS_MAX);
    this.#updatedAt = now;
  }
}
