/** Reads from the nodes' reports why the copies of the watched keys have changed. */

import type { KeyTrace, TracedChange } from '../../engine/types';
import type { LiveRing } from '../../live/ring';
import type { KeyChange } from '../../state/ring-port';

export class LiveCopyChanges {
  /** When the page began to watch each key. The nodes report only a sample of the others. */
  #watchedSince = new Map<string, number>();
  #known: { snap: unknown; changes: KeyChange[] } | undefined;

  constructor(private readonly ring: LiveRing) {}

  watch(keys: readonly string[]): void {
    const since = (key: string): number => this.#watchedSince.get(key) ?? performance.now();
    this.#watchedSince = new Map(keys.map((key) => [key, since(key)]));
  }

  /** Oldest first. */
  get all(): KeyChange[] {
    const { reports, run } = this.ring;
    if (this.#known?.snap === run.snap) return this.#known.changes;
    const changes = [...this.#watchedSince].flatMap(([key, since_ms]) => {
      const trace = reports?.observer.traceKey(key);
      return trace ? this.#changesIn(trace).filter(({ at_ms }) => at_ms >= since_ms) : [];
    });
    changes.sort((one, other) => one.at_ms - other.at_ms);
    this.#known = { snap: run.snap, changes };
    return changes;
  }

  #changesIn({ key, changes }: KeyTrace): KeyChange[] {
    const nameOf = (id: number | null): string | undefined =>
      id === null ? undefined : (this.ring.reports?.names.get(id) ?? 'a former member');
    return changes.flatMap((change, i) => {
      const { at_ms, reason, node, hint_for, peer, versions } = change;
      const isOfNode = (other: TracedChange): boolean => other.node === node;
      const earlier = changes.slice(0, i).filter(isOfNode);
      // A node's first report of a key is no change.
      if (reason === 'write' || (reason === 'earlier' && earlier.length === 0)) return [];
      const before = earlier.findLast((other) => other.hint_for === null);
      return {
        ...{ key, at_ms, reason, node: nameOf(node) ?? '' },
        hintFor: nameOf(hint_for),
        peer: nameOf(peer),
        isRemoved: versions.length === 0,
        isRefill: reason === 'anti_entropy' && before?.reason === 'lost_disk',
      };
    });
  }
}
