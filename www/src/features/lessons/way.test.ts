import { expect, test } from 'vitest';
import { TERM } from '../../state/content/format';
import { entryOf } from '../../state/content/glossary';
import { LESSONS, type Lesson, lessonAfter } from '../../state/content/lessons';
import { fitting, statusOf } from './way';

const lesson = (title: string, terms: string[]) =>
  ({ title, note: '', terms }) as unknown as Lesson;

test('search finds a lesson by its terms, and an abbreviation only as a word', () => {
  const all = [lesson('Nodes of more capacity', ['vector clock']), lesson('Stale', ['CAP'])];
  const found = (search: string) => fitting(all, search).map((one) => all.indexOf(one));
  expect(['Vector clocks', 'CAP', 'capa', 'vec', 'paxos'].map(found)).toEqual([
    [0],
    [1],
    [0],
    [0],
    [],
  ]);
});

test('progress that an earlier release saved under the old title still counts', () => {
  const renamed = { title: 'New', steps: 10, minutes: 8, former: ['Old', 6] } as unknown as Lesson;
  const status = (saved: Record<string, number>) => statusOf(renamed, (title) => saved[title] ?? 0);
  const saved: Record<string, number>[] = [
    {},
    { Old: 3 },
    { Old: 6 },
    { Old: 3, New: 2 },
    { New: 10 },
  ];
  expect(saved.map(status)).toEqual(['8 min', 'started', 'done', 'step 2 of 10', 'done']);
  expect(lessonAfter({ title: 'R + W > N. So does every read see the last write?' })?.number).toBe(
    6,
  );
});

test('every term that a lesson marks is in the glossary', () => {
  const marks = LESSONS.flatMap(({ scenario }) => [...JSON.stringify(scenario).matchAll(TERM)]);
  expect(marks.filter(([, term = '']) => !entryOf(term)).map(([mark]) => mark)).toEqual([]);
});
