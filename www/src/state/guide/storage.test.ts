import { beforeEach, expect, test, vi } from 'vitest';
import { LESSONS_KEY } from '../content/storage-keys';
import { keepDone, storedProgress } from './done';
import { keepReading, readingOf } from './kept';
import type { Reading } from './reading';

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
  keepDone('A', 4);
  keepDone('B', 1);
  keepDone('A', 2);
  expect(JSON.stringify(storedProgress())).toBe('{"B":1,"A":4}');
});

test.each(['null', '7', '{'])('stored progress of %s counts as none', (text) => {
  localStorage.setItem(LESSONS_KEY, text);
  expect(storedProgress()).toEqual({});
});

test('a reading belongs to one run, and is removed when its guide closes', () => {
  const reading = { at: 2, traces: [] } as unknown as Reading;
  keepReading(reading, 'run');
  expect([readingOf('run'), readingOf('other')]).toEqual([reading, null]);
  keepReading(null, 'run');
  expect(sessionStorage.getItem('dynamo-playground.lesson')).toBe(null);
  for (const damaged of [{}, 'x']) {
    keepReading(damaged as Reading, 'run');
    expect(readingOf('run')).toBe(null);
  }
});
