/** Knows the sides of a live ring's partition, and keeps the latest requests of each in words. */

import type { RunAction } from '../../engine/types';
import { RecentExamples } from './examples';

export class SideExamples {
  /** Empty unless a cut lasts. */
  all: RecentExamples[] = [];
  #cut: RunAction | undefined;

  /** Returns whether a cut has begun or ended. */
  follow(actions: readonly RunAction[]): boolean {
    const cut = actions.findLast(({ kind, to_ms }) => kind === 'cut' && to_ms === undefined);
    if (cut === this.#cut) return false;
    this.#cut = cut;
    this.all = cut ? [new RecentExamples(), new RecentExamples()] : [];
    return true;
  }

  sideOf(node = ''): number | undefined {
    const side = [this.#cut?.nodes, this.#cut?.others].findIndex((it) => it?.includes(node));
    return side < 0 ? undefined : side;
  }
}
