/** Decides whether the last report of a killed node still says what it stores of a key. */

import type { Step } from '../../engine/peer/reports';
import type { OpView } from '../../engine/types';
import type { Member } from './members';
import { KIND } from './recorder';

const READS = [KIND.get, KIND.found, KIND.notFound];

interface LastReport {
  key: string | undefined;
  /** The report covers all that the node did before this time. */
  askedAt: number;
  /** When the page learned that the node was down. Infinite while it runs. */
  downAt: number;
  /** When a message that can change the key last left for the node, or arrived from it. */
  writtenAt: number;
}

export class LastReports {
  readonly #nodes = new Map<number, LastReport>();

  /** `key` is the one that a running node has reported on. */
  onRunning(node: number, key: string | undefined, askedAt: number): void {
    const before = this.#nodes.get(node);
    const writtenAt = before && before.key === key ? before.writtenAt : -Infinity;
    this.#nodes.set(node, { key, askedAt, downAt: Infinity, writtenAt });
  }

  onKilled(node: number): void {
    const last = this.#nodes.get(node);
    if (last) last.downAt = Math.min(last.downAt, performance.now());
  }

  onSteps(steps: readonly Step[]): void {
    for (const { at, event } of steps) {
      const { detail } = event;
      if (!('message' in detail) || READS.includes(detail.message.kind)) continue;
      const last = this.#nodes.get(detail.message.peer);
      if (last && last.key === detail.message.key && at <= last.downAt)
        last.writtenAt = Math.max(last.writtenAt, at);
    }
  }

  /** Whether a write may have reached the member between its last report and its kill. */
  isOutdated({ id, name, state }: Member, requests: readonly OpView[]): boolean {
    const last = this.#nodes.get(id);
    if (!last || state !== 'killed') return false;
    const isUnreported = (at: number): boolean => at >= last.askedAt && at <= last.downAt;
    const mayBeStored = ({ kind, key, via, outcome, started_ms }: OpView): boolean =>
      kind !== 'get' &&
      key === last.key &&
      via === name &&
      outcome !== 'refused' &&
      isUnreported(started_ms);
    return isUnreported(last.writtenAt) || requests.some(mayBeStored);
  }
}
