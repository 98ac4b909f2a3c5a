/** The form of the oracle's rules: a pattern for a sentence, and what must be true if it is said. */

import type { Version } from '../engine/types';
import type { Witness } from './oracle-witness.test-support';

/** What the earlier sentences of an account have established. */
export interface Reading {
  run: Witness;
  text: string;
  /** The versions that "it" stands for. */
  it: Version[];
  /** The node whose keys have been counted, and those that it is said to lack. */
  counted?: { node: string; missing: string[]; isDone(nodes: Witness['nodes']): boolean };
  /** The news that has been reported. */
  news?: { node: string; at_ms: number; knows(nodes: Witness['nodes'], name: string): boolean };
  /** The nodes whose recovery has been named. */
  recovered: string[];
  /** The nodes of which it has been said that something has not happened yet. */
  awaited: string[];
}

export type Check = (reading: Reading, ...groups: string[]) => boolean;
export type Clause = [pattern: RegExp, check: Check];

const NAME = String.raw`(?!No\b|The\b|It\b|That\b)[A-Z][A-Za-z]*\d*`;
const PARTS = {
  '<nodes>': `((?:${NAME}(?:, | and | or ))*${NAME})`,
  '<node>': `(${NAME})`,
  '<count>': String.raw`(\d[\d,]*)`,
  '<time>': String.raw`([\d.]+ m?s)`,
  '<absent>': '(?:is|are|cannot be) (down|paused|cut off|removed|reached)',
  '<request>': String.raw`((?:[\w ’]+’s|[Yy]our|[Tt]he) (?:write|read|delete))`,
  '<key>': String.raw`(?:the cart|[^\s,]+)`,
  '<client>': String.raw`[\w ’]+`,
};

/** A pattern matches a whole sentence, without its full stop. A group that is left out is empty. */
export function clause(pattern: string, check: Check): Clause {
  const source = pattern.replace(/<\w+>/g, (part) => PARTS[part as keyof typeof PARTS]);
  return [new RegExp(`^${source}$`), check];
}

/** Returns whether a sentence is true, or nothing if no clause knows it. */
export function verdictOf(
  clauses: readonly Clause[],
  reading: Reading,
  sentence: string,
): boolean | undefined {
  for (const [pattern, check] of clauses) {
    const groups = pattern.exec(sentence)?.slice(1);
    if (groups) return check(reading, ...groups.map((group) => group ?? ''));
  }
  return undefined;
}

export const list = (names: string): string[] => (names ? names.split(/, | and | or /) : []);

export const number = (count: string): number => Number(count.replaceAll(',', ''));

/** Returns the range of times after `from_ms` that round to a duration of three digits. */
export function windowOf(from_ms: number, time: string): [number, number] {
  const ms = Number.parseFloat(time) * (time.endsWith('ms') ? 1 : 1000);
  const slack = (ms < 1 ? 0.05 : 10 ** Math.floor(Math.log10(ms)) / 200) + 1e-3;
  return [from_ms + ms - slack, from_ms + ms + slack];
}

export function isAt(at_ms: number, from_ms: number, time: string): boolean {
  const [earliest, latest] = windowOf(from_ms, time);
  return at_ms >= earliest && at_ms <= latest;
}

/** Checks "A and B are down", with "reached" for "cannot be reached". */
export const areAbsent = ({ run }: Reading, names: string, how: string): boolean =>
  list(names).every((name) => (how === 'reached' ? run.isAbsent(name) : run.status(name) === how));
