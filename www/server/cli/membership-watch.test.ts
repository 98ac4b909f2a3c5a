import { afterEach, expect, test, vi } from 'vitest';
import { watchMembership } from './membership-watch.ts';

afterEach(() => vi.useRealTimers().restoreAllMocks());

test.each([
  ['the node in its --join', true],
  ['a refused newcomer', false],
])('a member whose link leads to %s advises an empty folder: %s', (_, isDialled) => {
  vi.useFakeTimers();
  const lines = [];
  vi.spyOn(console, 'error').mockImplementation((line) => lines.push(line));
  const members = [1, 2].map((id) => ({ id, state: 'up' }));
  const host = {
    isRunning: () => true,
    operator: {
      status: () => ({ membership: 'member', is_refilling: false, members, waiting_for: [] }),
    },
    links: { nodes: () => [1, 3], hasDialled: (id) => id === 1 || isDialled },
  };
  watchMembership(host, { name: 'B', join: [{}] });
  vi.advanceTimersByTime(60_000);
  expect(lines).toEqual(isDialled ? [expect.stringMatching(/^B: cannot join.*empty --data/)] : []);
});
