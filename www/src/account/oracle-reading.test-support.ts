/** The form of the judge's checks, and what they share. */

import type { Version } from '../engine/types';
import type { Claim } from './claims';
import type { Nodes, Witness } from './oracle-witness.test-support';

/** What the earlier claims of an account have established. */
export interface Reading<Run extends Witness = Witness> {
  run: Run;
  /** The versions that "it" stands for. */
  it: Version[];
  /** The keys that a node is said to lack, and whether what has been counted is complete. */
  missing?: string[];
  isDone?(nodes: Nodes): boolean;
  /** The news that has been reported. */
  news?: { node: string; at_ms: number; knows(nodes: Nodes, name: string): boolean };
}

export type Check<Of, Run extends Witness = Witness> = (
  claim: Of,
  reading: Reading<Run>,
) => boolean;

/** A check for each kind of claim in a table of wordings. */
export type Checks<Words, Run extends Witness = Witness> = {
  [Is in keyof Words & Claim['is']]: Check<Claim<Is>, Run>;
};

/** Returns the range of times after `from_ms` that round to the same three digits as a duration. */
export function windowOf(from_ms: number, took_ms: number): [number, number] {
  const ms = Number(took_ms < 1 ? took_ms.toFixed(1) : took_ms.toPrecision(3));
  const slack = (ms < 1 ? 0.05 : 10 ** Math.floor(Math.log10(ms)) / 200) + 1e-3;
  return [from_ms + ms - slack, from_ms + ms + slack];
}

export function isAt(at_ms: number, from_ms: number, took_ms: number): boolean {
  const [earliest, latest] = windowOf(from_ms, took_ms);
  return at_ms >= earliest && at_ms <= latest;
}

/** Compares as much of two values as an account quotes. A report has only the start of a long one. */
export const isSameValue = (one: unknown, other: unknown): boolean =>
  String(one).slice(0, 24) === String(other).slice(0, 24);
