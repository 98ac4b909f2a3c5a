/** The form of the oracle's rules: a pattern for a sentence, and what must be true if it is said. */

import type { Version } from '../engine/types';
import { copiesIn, type Witness } from './oracle-witness.test-support';

/** What the earlier sentences of an account have established. */
export interface Reading<Run extends Witness = Witness> {
  run: Run;
  text: string;
  /** The versions that "it" stands for. */
  it: Version[];
  /** The node whose keys have been counted, and those that it is said to lack. */
  counted?: { node: string; missing: string[]; isDone(nodes: Witness['nodes']): boolean };
  /** The news that has been reported. */
  news?: { node: string; at_ms: number; knows(nodes: Witness['nodes'], name: string): boolean };
  /** Whether the request's outcome has been told, and who stores the versions. */
  isHeard?: boolean;
  isPlaced?: boolean;
  /** The nodes whose absence has been told. */
  absent: string[];
  /** The nodes whose recovery has been named. */
  recovered: string[];
  /** The nodes of which it has been said that something has not happened yet. */
  awaited: string[];
}

type Check<Run extends Witness> = (reading: Reading<Run>, ...groups: string[]) => boolean;
export type Clause<Run extends Witness = Witness> = [pattern: RegExp, check: Check<Run>];

const NAME = String.raw`(?!No\b|The\b|It\b|That\b)[A-Z][A-Za-z]*\d*`;
const PARTS = {
  '<nodes>': `((?:${NAME}(?:, | and | or ))*${NAME})`,
  '<node>': `(${NAME})`,
  '<count>': String.raw`(\d[\d,]*)`,
  '<time>': String.raw`([\d.]+ m?s)`,
  '<absent>': '(?:is|are|cannot be) (down|paused|cut off|removed|reached)',
  '<request>': String.raw`((?:[\w ’]+’s|[Yy]our|[Tt]he) (?:write|read|delete))`,
  '<key>': String.raw`(?:the cart|[^\s,]+)`,
  '<it>': '(it|them|the tombstone|the version “.*”)',
  '<client>': String.raw`[\w ’]+`,
};

/** A pattern matches a whole sentence, without its full stop. A group that is left out is empty. */
export function clause<Run extends Witness = Witness>(
  pattern: string,
  check: Check<Run>,
): Clause<Run> {
  const source = pattern.replace(/<\w+>/g, (part) => PARTS[part as keyof typeof PARTS]);
  return [new RegExp(`^${source}$`), check];
}

/** Returns whether a sentence is true, or nothing if no clause knows it. */
export function verdictOf<Run extends Witness>(
  clauses: readonly Clause<Run>[],
  reading: Reading<Run>,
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
export function areAbsent({ run, absent }: Reading, names: string, how: string): boolean {
  absent.push(...list(names));
  return list(names).every((name) =>
    how === 'reached' ? run.isAbsent(name) : run.status(name) === how,
  );
}

/** Whether a quotation, which may be shortened, is of this value. */
/** A quotation of a shop's cart has a space after each comma. */
export function isQuoted(quotation: string, value: unknown): boolean {
  const [quoted = '', whole = ''] = [quotation.slice(1, -1), String(value)].map((text) =>
    text.replaceAll(', ', ','),
  );
  return quoted.endsWith('…') ? whole.startsWith(quoted.slice(0, -1)) : quoted === whole;
}

/** Returns the versions that "it" stands for, or those that a sentence names in its place. */
export function versionsNamed({ run, it }: Reading, words: string): Version[] {
  if (['it', 'them', 'that version'].includes(words)) return it;
  const stored = copiesIn(run.nodes, run.key).flatMap(({ versions }) => versions);
  const quotation = /“.*”/.exec(words)?.[0];
  return stored.filter(({ deleted, value }) =>
    quotation ? !deleted && isQuoted(quotation, value) : deleted,
  );
}
