import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Member } from './members';
import { Settling } from './settling';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns 102 members that run elsewhere. The first `running` report, and suspect `suspects(id)`. */
const ring = (running: number, suspects = (_: number): number[] => [], sides?: number[][]) =>
  Array.from({ length: 102 }, (_, id) => {
    const partition = sides && { sides };
    const report = { node: { suspects: suspects(id) }, partitionSerial: 1, partition };
    return id < running
      ? { id, state: 'up', observed: { report } }
      : { id, state: 'unknown', observed: { isSilent: true } };
  }) as Member[];

/** Returns the seconds until the ring has settled, given its members in each second. */
function secondsOf(membersAt: (second: number) => Member[], hasServer = false): number {
  const settling = new Settling(() => true);
  let second = 0;
  for (; second < 999 && !settling.isOver(membersAt(second), hasServer); second++) {
    vi.advanceTimersByTime(1_000);
  }
  return second;
}

test('a second tab waits for as long as the first starts further nodes', () => {
  expect(secondsOf((second) => ring(2 + 10 * Math.floor(second / 10)))).toBe(100);
});

test('silent nodes count as down once no further one reports, or at once if there is a server', () => {
  expect(secondsOf((second) => ring(68 - (second % 2)))).toBe(15);
  expect(secondsOf(() => ring(68), true)).toBe(0);
});

test('a suspicion delays the start for a limited time, unless a partition explains it', () => {
  const suspects = (id: number) => (id === 0 ? [1] : []);
  expect(secondsOf(() => ring(102, suspects))).toBe(82);
  expect(secondsOf(() => ring(102, suspects, [[0], [1]]))).toBe(0);
  expect(secondsOf(() => ring(102, suspects, [[0, 1], [2]]))).toBe(82);
});
