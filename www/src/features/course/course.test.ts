import { expect, test } from 'vitest';
import { named, TOPICS, UNITS } from '../../state/content/catalogue';
import { TERM } from '../../state/content/format';
import { entryOf, termsIn } from '../../state/content/glossary';
import { CLOSING, LECTURE_PARTS, screensIn } from '../../state/content/lecture';
import { LESSONS, type Lesson, lectureAfter } from '../../state/content/lessons';
import { minutesOf } from '../../state/content/minutes';
import { splitTitle } from '../../state/content/scenarios';
import { screenOf } from '../../state/content/screens';
import { lessonToContinue, progressOf } from '../../state/guide/progress';
import { search } from './entry';

test('search finds an entry by its keywords, and an abbreviation only as a word', () => {
  const entry = (name: string, keywords: string) => ({ name, keywords, about: '', open() {} });
  const entries = [entry('Nodes of more capacity', 'vector clock'), entry('Stale', 'CAP')];
  const found = (query: string) =>
    search([{ name: '', entries }], query).flatMap((group) =>
      group.entries.map(({ name }) => name[0]),
    );
  const queries = ['Vector clocks', 'CAP', 'capa', 'vec', 'paxos'];
  expect(queries.map(found)).toEqual([['N'], ['S'], ['N'], ['N'], []]);
});

test('each lesson and scenario is listed once, in order, and under a name of its own', () => {
  const numbers = UNITS.flatMap(({ lessons }) => lessons.map(({ number }) => number));
  expect(numbers).toEqual(LESSONS.map(({ number }) => number));
  const names = TOPICS.flatMap(({ examples }) => examples.map(({ title }) => splitTitle(title)[0]));
  expect(new Set(names).size).toBe(names.length);
  expect(names).toHaveLength(Object.keys(import.meta.glob('../../../content/scenarios/*')).length);
  expect(named('Lww slow clock')?.title).toMatch(/^Last write wins: /);
});

test('Continue leads to the latest lesson, or to the next one that is unfinished', () => {
  const next = (...read: [number, number][]) => {
    const stored = read.map(([number, step]) => [LESSONS[number - 1]?.title, step]);
    return lessonToContinue(LESSONS, { ...Object.fromEntries(stored), 'A scenario': 1 })?.number;
  };
  expect([next(), next([1, 3], [6, 2]), next([6, 2], [1, 3])]).toEqual([1, 6, 1]);
  expect([next([3, 99], [2, 99]), next([1, 99], [LESSONS.length, 99])]).toEqual([4, 2]);
  expect(next(...LESSONS.map(({ number }): [number, number] => [number, 99]))).toBeUndefined();
});

test('progress that an earlier release saved under the old title still counts', () => {
  const renamed = { title: 'New', steps: 10, former: ['Old', 6] } as unknown as Lesson;
  const status = (saved: Record<string, number>) =>
    Object.values(progressOf(renamed, saved)).join();
  const saved: Record<string, number>[] = [
    {},
    { Old: 3 },
    { Old: 6 },
    { Old: 3, New: 2 },
    { New: 10 },
  ];
  expect(saved.map(status)).toEqual(['new,1', 'started,1', 'done,1', 'started,2', 'done,1']);
});

test('no lesson has more steps than in 0.4.0, so a finished one stays finished', () => {
  const released = [12, 9, 8, 8, 11, 12, 8, 13, 10, 9, 9, 10, 11, 12, 10, 10];
  expect(LESSONS.filter(({ steps }, i) => steps > (released[i] ?? 13))).toEqual([]);
});

test('the whole core has lessons 1 to 7, within 90 minutes', () => {
  const all: Lesson[] = [];
  for (let one = LESSONS[0]; one; one = lectureAfter(String(one.number))) all.push(one);
  expect(all.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6, 7]);
  expect(all.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(90);
});

/** The steps of each part, with only the screens and texts that it shows. */
const PARTS = LECTURE_PARTS.map((part) =>
  LESSONS[part.lesson - 1].scenario.guide.flatMap((step, at, all) => {
    // A step continues the run of the one before it, even if the lecture skips that.
    const from_ms = step.from_ms ?? (step.with ? 0 : all[at - 1]?.at_ms);
    const screens = screensIn(part, step, at);
    const shown = (sign: number) =>
      screens.filter((one) => sign * one > 0).map((one) => ({ say: screenOf(step, one).say }));
    return screens.includes(0)
      ? { ...step, from_ms, prompt: '', before: shown(-1), after: shown(1) }
      : [];
  }),
);

test('the lecture has Table 1, and no task, recap or exam question', () => {
  const steps = PARTS.flat();
  const taught = termsIn(steps).map(({ term }) => term);
  const table1 = ['consistent hashing', 'vector clock', 'sloppy quorum', 'hinted handoff'];
  table1.push('anti-entropy', 'Merkle tree', 'gossip', 'failure detector');
  expect(taught).toEqual(expect.arrayContaining([...table1, 'read repair']));
  expect(JSON.stringify(steps)).toContain('hints_delivered');
  expect(steps.filter((one) => one.do || one.recap || one.say.startsWith('Exam'))).toEqual([]);
  expect(PARTS.map(({ length }) => length)).toEqual(LECTURE_PARTS.map(({ steps }) => steps.length));
});

test('the minutes of the lecture’s parts and closing add up to 45, and each part fits its own', () => {
  expect(LECTURE_PARTS.reduce((sum, { minutes }) => sum + minutes, CLOSING.minutes)).toBe(45);
  const spare = LECTURE_PARTS.map(({ minutes }, i) => minutes - minutesOf(PARTS[i]));
  expect(Math.min(...spare), `${spare}`).toBeGreaterThanOrEqual(0);
});

test('every screen counts toward a lesson’s minutes', () => {
  const screens = Array(4).fill({ say: 'word '.repeat(25).trim() });
  expect(minutesOf([{ say: 'One.', before: screens, after: [...screens, ...screens] }])).toBe(3);
});

test('every term that a lesson marks is in the glossary', () => {
  const marks = LESSONS.flatMap(({ scenario }) => [...JSON.stringify(scenario).matchAll(TERM)]);
  expect(marks.filter(([, term = '']) => !entryOf(term)).map(([mark]) => mark)).toEqual([]);
});
