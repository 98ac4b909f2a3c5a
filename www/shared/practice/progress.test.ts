import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { csv } from '../csv.ts';
import { Sim } from '../lab/test-support.ts';
import { ClassTable } from './class-table.ts';
import {
  type Attempt,
  checkSize,
  conflictOf,
  firstAttempts,
  mergeProgress,
  readProgress,
  writeProgress,
} from './progress.ts';
import { drawsOf, parseSet } from './sets.ts';

/** Format 1, as the page saved it. Never regenerate it. */
const SAMPLE = readFileSync(
  new URL('../../../tests/fixtures/released/browser/progress-1.json', import.meta.url),
);
const sample = readProgress(SAMPLE);
const SET = parseSet('week-3.4.replicas.merkle');
const [right, wrong] = sample.practice as [Attempt, Attempt];

test('a released file opens whole, in any encoding', () => {
  expect(JSON.parse(writeProgress(sample))).toEqual(JSON.parse(String(SAMPLE)));
  const text = `\ufeff${String(SAMPLE).replaceAll('\n', '\r\n')}`;
  for (const encoding of ['utf8', 'utf16le'] as const) {
    expect(readProgress(Buffer.from(text, encoding))).toEqual(sample);
  }
});

test('a time may have an offset, and counts as the instant that it names', () => {
  const early = { ...wrong, kind: right.kind, seed: right.seed, at: '2026-03-02T12:00:00+05:30' };
  const late = { ...right, at: '2026-03-02T08:00:00Z' };
  const read = readProgress(Buffer.from(writeProgress({ ...sample, practice: [late, early] })));
  expect([...firstAttempts(read.practice).values()]).toEqual([early]);
  const same = { ...sample, practice: [{ ...early, at: '2026-03-02T06:30:00.000Z' }] };
  expect(mergeProgress(read, same).practice).toHaveLength(2);
});

test.each([
  ['empty', '', 'not a progress file'],
  ['a scenario', '{ "version": 1, "until_ms": 5 }', 'not a progress file'],
  ['truncated', String(SAMPLE).slice(0, 200), 'damaged: its JSON is incomplete'],
  ['newer', String(SAMPLE).replace('"version": 1', '"version": 2'), 'format version'],
  ['edited', String(SAMPLE).replace('"correct": true', '"correct": 1'), 'practice.0.correct'],
  ['oversized', String(SAMPLE).padEnd(4_000_001), 'larger than the 4 MB'],
])('a file that is %s is refused with the reason', (_, text, reason) => {
  expect(() => readProgress(Buffer.from(text))).toThrow(reason);
});

test('a file conflicts with progress under another name, or with another mark', () => {
  const blank = { name: '', lessons: {}, puzzles: {}, defended: {}, practice: [], lab: null };
  const earlier = { ...right, correct: false, at: '2020-01-01T00:00:00.000Z' };
  const withOwn = (own: object) => conflictOf({ ...blank, ...own }, sample);
  expect([{}, sample, { name: ` ${sample.name.toUpperCase()}` }].map(withOwn)).toEqual([
    null,
    null,
    null,
  ]);
  expect([{ name: 'Bob' }, { lab: 'a draft' }].map(withOwn)).toEqual(['names', 'names']);
  expect(withOwn({ name: sample.name, practice: [earlier] })).toBe('work');
  expect(conflictOf({ ...blank, practice: [earlier] }, { ...sample, name: '' })).toBe('work');
});

const FILE = {
  lessons: { one: 3 },
  laterSteps: { one: [5] },
  answers: { '1.2': false, '1.3': true },
  puzzles: { first: 2 },
  defended: { first: false },
  practice: [right],
  lab: 'a draft',
};

test.each([
  { lessons: { one: 4 } },
  { lessons: { two: 1 } },
  { laterSteps: { one: [6] } },
  { answers: { '1.2': true } },
  { answers: { '1.3': false } },
  { answers: { '2.2': true } },
  { puzzles: { first: 1 } },
  { puzzles: { second: 1 } },
  { defended: { first: true } },
  { practice: [{ ...right, seed: 'other' }] },
  { lab: 'another draft' },
])('under one name or none, a file conflicts with the browser’s %j', (work) => {
  for (const name of ['', 'Ann']) {
    const file = { name, ...FILE };
    expect(conflictOf({ ...file, ...work }, file)).toBe('work');
  }
});

test('a file that only continues the browser’s progress does not conflict', () => {
  const file = { name: '', ...FILE };
  const earlier = { lessons: { one: 1 }, laterSteps: { one: [3, 5] }, answers: { '1.2': false } };
  expect(conflictOf({ ...file, ...earlier, puzzles: {}, lab: null }, file)).toBeNull();
});

test('merging keeps the best of both sides, and changes nothing the second time', () => {
  const [lesson = ''] = Object.keys(sample.lessons);
  const own = {
    name: 'Bob',
    lessons: { [lesson]: 1, mine: 2 },
    puzzles: { 'no-quorum': 3 },
    defended: {},
    practice: [wrong, { ...right, seed: 'other' }],
    lab: 'my draft',
  };
  const merged = mergeProgress(own, sample);
  expect(merged).toMatchObject({ name: 'Bob', lab: 'my draft', defended: sample.defended });
  expect(Object.entries(merged.lessons)).toEqual([
    [lesson, sample.lessons[lesson]],
    ['mine', 2],
  ]);
  expect(merged.puzzles).toEqual({ 'no-quorum': 1 });
  expect(merged.practice).toHaveLength(sample.practice.length + 1);
  expect(mergeProgress(merged, sample)).toEqual(merged);
  expect(mergeProgress({ ...own, name: '', lab: null }, sample).lab).toBe(sample.lab);
});

test('a merge keeps every answer once, in order of time', async () => {
  const attempt = (second: number): Attempt => ({
    ...(second % 2 ? right : wrong),
    at: new Date(second * 1000).toISOString(),
  });
  const withAnswers = (seconds: number[]) => ({ ...sample, practice: seconds.map(attempt) });
  const some = fc.subarray([1, 2, 3, 4, 5, 6]);
  const property = fc.property(some, some, (own, other) => {
    const union = [...new Set([...own, ...other])].sort();
    expect(mergeProgress(withAnswers(own), withAnswers(other))).toEqual(withAnswers(union));
  });
  await fc.assert(property, { seed: 1 });
});

test('the class table marks first answers again, and keeps a name as text', () => {
  const retry = { ...right, responses: ['A'], correct: false, at: '2030-01-01T00:00:00Z' };
  const forged = { ...sample, name: '=1+1', practice: [retry, right, { ...wrong, correct: true }] };
  expect(csv([new ClassTable(Sim, SET).row('a.json', forged)])).toBe(
    '\ufeff"a.json","\'=1+1",2,1,1,0,"",""\r\n',
  );
  const table = new ClassTable(Sim, null);
  const row = table.row('a.json', forged);
  expect(Object.fromEntries(table.columns.map((name, i) => [name, row[i]]))).toMatchObject({
    answered: 2,
    correct: 1,
    [`${right.kind} correct`]: 1,
    [`${wrong.kind} answered`]: 1,
    [`${wrong.kind} correct`]: 0,
  });
});

test('a merge keeps a defence that held on either side, and at most 5,000 answers', () => {
  const side = (defended: Record<string, boolean>, count: number, from = 0) => ({
    ...sample,
    defended,
    practice: Array.from({ length: count }, (_, i) => ({ ...right, seed: `${from + i}` })),
  });
  const [own, other] = [
    { a: true, b: false, c: false },
    { a: false, b: true, c: false },
  ];
  const merged = mergeProgress(side(own, 4999), side(other, 1, 4999));
  expect(merged.defended).toEqual({ a: true, b: true, c: false });
  expect(() => mergeProgress(merged, side({}, 1, 5000))).toThrow('more than 5000 answers');
});

test('a file may have 1,000 lessons and 4 MB, and no more', () => {
  const file = (count: number) => {
    const lessons = Object.fromEntries(Array.from({ length: count }, (_, i) => [i, 1]));
    return Buffer.from(writeProgress({ ...sample, lessons }));
  };
  expect(() => readProgress(file(1000))).not.toThrow();
  expect(() => readProgress(file(1001))).toThrow('lessons is missing, invalid or too long');
  expect(() => checkSize(4_000_000)).not.toThrow();
});

test('the class table names its columns, and notices another set or an unknown kind', () => {
  const [table, withoutSet] = [new ClassTable(Sim, SET), new ClassTable(Sim, null)];
  expect(table.columns.slice(4)).toEqual(drawsOf(SET).map(({ kind }, i) => `${i + 1} ${kind}`));
  const other = { ...right, seed: 'other' };
  const lacks = (...practice: Attempt[]) => table.lacksSet({ ...sample, practice });
  expect([lacks(other), lacks(other, right)]).toEqual([true, false]);
  expect(withoutSet.lacksSet({ ...sample, practice: [] })).toBe(false);
  const practice = [right, { ...right, kind: 'paxos' }];
  expect(() => withoutSet.row('a.json', { ...sample, practice })).toThrow('does not know');
});
