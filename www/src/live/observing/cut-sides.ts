/** Counts the shoppers' outcomes on each side of a partition, by the node at which a request arrived. */

import type { RunAction, SideOutcomes } from '../../engine/types';
import { RecentExamples } from './examples';

export interface CutSide {
  outcomes: SideOutcomes;
  examples: RecentExamples;
}

const emptySide = (): CutSide => ({
  outcomes: {
    changes: { acknowledged: 0, failed: 0 },
    stale_reads: 0,
    stale_examples: [],
    failed_examples: [],
  },
  examples: new RecentExamples(),
});

export class CutSides {
  /** Empty unless a cut lasts. */
  all: CutSide[] = [];
  #cut: RunAction | undefined;

  /** Call it after each action. Another cut starts new counts. */
  follow(actions: readonly RunAction[]): void {
    const cut = actions.findLast(({ kind, to_ms }) => kind === 'cut' && to_ms === undefined);
    if (cut !== this.#cut) this.all = cut ? [emptySide(), emptySide()] : [];
    this.#cut = cut;
  }

  of(node = ''): CutSide | undefined {
    return this.all[
      [this.#cut?.nodes, this.#cut?.others].findIndex((side) => side?.includes(node))
    ];
  }

  get counts(): SideOutcomes[] {
    return this.all.map(({ outcomes }) => structuredClone(outcomes));
  }
}
