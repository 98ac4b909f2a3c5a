/** Counts the devices whose run has the same digest as the presenter's, at the latest moment. */

import type { At, ToWall } from '../../shared/room-texts.ts';

export class Agreement {
  presenter: At | null = null;
  #reports: { ms: number; digests: Map<string, string> } | null = null;

  /** Returns false for a device that is still on its way to the class's time. */
  report(name: string, { ms, digest }: At, class_ms = ms): boolean {
    if (this.#reports?.ms !== ms) {
      if (ms !== class_ms) return false;
      this.#reports = { ms, digests: new Map() };
    }
    this.#reports.digests.set(name, digest);
    return true;
  }

  /** Until the presenter has sent a digest for the moment, the most common one counts. */
  summary(): ToWall['agree'] {
    const { presenter } = this;
    const { ms, digests } = this.#reports ?? { ms: presenter?.ms ?? 0, digests: new Map() };
    const counts = new Map<string, number>();
    for (const one of digests.values()) counts.set(one, (counts.get(one) ?? 0) + 1);
    const same =
      presenter?.ms === ms ? (counts.get(presenter.digest) ?? 0) : Math.max(0, ...counts.values());
    return { ms, same, other: digests.size - same };
  }
}
