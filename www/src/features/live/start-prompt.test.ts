import { nothing } from 'lit';
import { expect, test, vi } from 'vitest';
import { memoryNote } from './ring-sizes';
import { startBar, stuckPrompt } from './start-prompt';

test.each([
  [102, 102, /^All 102 nodes have started, but/, 48],
  [102, 101, /started 101 of the 102 nodes/, 48],
  [102, 36, /started 36 of the 102 nodes/, 36],
  [102, 35, /started 35 of the 102 nodes/, 24],
  [12, 0, /started 0 of the 12 nodes/, 6],
  [6, 5, /started 5 of the 6 nodes/, undefined],
])(
  'a start of %i nodes that is stuck at %i offers a ring that fits',
  (total, running, words, size) => {
    const chooseSize = vi.fn();
    const { text, offer } = stuckPrompt({ total, running, connected: 0 }, chooseSize);
    offer?.act();
    expect(text).toMatch(words);
    expect(offer?.label).toBe(size ? `Start over with ${size} nodes` : 'Start over');
    expect(chooseSize.mock.calls).toEqual([[size]]);
  },
);

test('the bar counts the nodes that have started, and then those that have connected', () => {
  const bar = (running: number, connected: number) => startBar({ total: 12, running, connected });
  expect(bar(11, 0)).toHaveProperty('values', ['11 of 12 started', 24, 11]);
  expect(bar(12, 5)).toHaveProperty('values', ['5 of 12 connected', 24, 17]);
  expect(startBar({ total: 0, running: 0, connected: 0 })).toBe(nothing);
});

test('the estimates of memory are the measured figures', () => {
  expect(memoryNote(12)).toBe('12 nodes need about 0.3 GB of memory.');
  expect(memoryNote(102)).toContain('1.2 GB');
});
