import { afterEach, expect, test, vi } from 'vitest';
import type { Progress } from '../../../shared/practice/progress.ts';
import { clearProgress, loadProgress, storeProgress } from './storage';

afterEach(() => vi.unstubAllGlobals());

const EVERYTHING: Required<Progress> = {
  name: 'Ann',
  lessons: { one: 3 },
  laterSteps: { one: [5] },
  answers: { '1.2': true },
  puzzles: { first: 2 },
  defended: { first: true },
  practice: [{ kind: 'k', seed: 's', responses: [], correct: true, at: '2027-01-01T00:00:00Z' }],
  lab: 'a draft',
};

test('clearing leaves the next student no kind of progress', () => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
  const blank = loadProgress();
  storeProgress(EVERYTHING);
  expect(loadProgress()).toEqual(EVERYTHING);
  clearProgress();
  expect([loadProgress(), [...items.keys()]]).toEqual([blank, []]);
});
