import * as fc from 'fast-check';
import { beforeEach, expect, test, vi } from 'vitest';
import { mergeProgress, readProgress, writeProgress } from '../../../shared/practice/progress';
import { LATER_STEPS_KEY, LESSONS_KEY } from '../content/storage-keys';
import { keepDone, storedLaterSteps, storedProgress } from './done';
import { readingOf } from './kept';

beforeEach(() => {
  const items = new Map<string, string>();
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  };
  for (const name of ['localStorage', 'sessionStorage']) vi.stubGlobal(name, storage);
});

test('progress keeps the furthest step of each lesson, with the latest lesson last', () => {
  for (const step of [1, 2, 3, 4, 6]) keepDone('A', step);
  keepDone('B', 1);
  keepDone('A', 2);
  expect(JSON.stringify(storedProgress())).toBe('{"B":1,"A":4}');
  expect(localStorage.getItem('dynamo-playground.later-steps')).toBe('{"A":[6]}');
});

test('steps count in any order, also when the files of two browsers are merged', async () => {
  const fileAfter = (steps: number[]) => {
    for (const key of [LESSONS_KEY, LATER_STEPS_KEY]) localStorage.removeItem(key);
    for (const step of steps) keepDone('A', step);
    const rest = { name: '', puzzles: {}, defended: {}, practice: [], lab: null };
    const text = writeProgress({
      ...rest,
      lessons: storedProgress(),
      laterSteps: storedLaterSteps(),
    });
    return readProgress(new TextEncoder().encode(text));
  };
  const steps = fc.array(fc.integer({ min: 1, max: 7 }), { minLength: 1 });
  const property = fc.property(steps, steps, (one, other) => {
    const { lessons, laterSteps } = mergeProgress(fileAfter(one), fileAfter(other));
    const taken = [...new Set([...one, ...other])].sort();
    const inOrder = taken.filter((step, i) => step === i + 1).length;
    expect([lessons.A, laterSteps?.A?.sort() ?? []]).toEqual([inOrder, taken.slice(inOrder)]);
  });
  await fc.assert(property, { seed: 1 });
});

test.each(['null', '7', '{'])('stored progress of %s counts as none', (text) => {
  localStorage.setItem(LESSONS_KEY, text);
  expect(storedProgress()).toEqual({});
});

test('the reading that an earlier release stored opens once, and only for its run', () => {
  const reading = { at: 2, traces: [] };
  const read = (stored: unknown, script: string) => {
    const text = JSON.stringify({ reading: stored, script: 'run' });
    sessionStorage.setItem('dynamo-playground.lesson', text);
    return readingOf(script);
  };
  expect([read(reading, 'run'), readingOf('run')]).toEqual([reading, null]);
  expect([read(reading, 'other'), read({}, 'run'), read('x', 'run')]).toEqual([null, null, null]);
});
