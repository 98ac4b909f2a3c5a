/** Answers where the versions of a traced key were at a time. */

import type { KeyTrace, TracedChange } from '../../engine/types';

export class KeyHistory {
  readonly #successors: number[][];
  readonly #descendants = new Map<number, Set<number>>();

  constructor(readonly trace: KeyTrace) {
    this.#successors = trace.versions.map(() => []);
    for (const [newer, { supersedes }] of trace.versions.entries()) {
      for (const older of supersedes) this.#successors[older]?.push(newer);
    }
  }

  /** Returns whether some versions include this one, or one that supersedes it. */
  has(versions: readonly number[], version: number): boolean {
    let all = this.#descendants.get(version);
    if (!all) {
      all = new Set([version]);
      for (const one of all) for (const newer of this.#successors[one] ?? []) all.add(newer);
      this.#descendants.set(version, all);
    }
    return versions.some((one) => all.has(one));
  }

  /** Returns the latest change of each replica and hint that exists at a time. */
  copiesAt(at_ms: number): TracedChange[] {
    const past = this.trace.changes.filter((one) => one.at_ms <= at_ms);
    const latest = new Map(past.map((one) => [`${one.node} ${one.hint_for}`, one]));
    return [...latest.values()].filter(({ versions }) => versions.length > 0);
  }

  copiesOf(version: number, at_ms: number): TracedChange[] {
    return this.copiesAt(at_ms).filter(({ versions }) => this.has(versions, version));
  }

  replicasAt(at_ms: number): number[] {
    const { placements } = this.trace;
    return (placements.findLast((one) => one.at_ms <= at_ms) ?? placements[0])?.replicas ?? [];
  }
}
