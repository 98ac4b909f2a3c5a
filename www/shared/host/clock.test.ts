import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StoppableClock } from './clock.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

test('a timer counts only the time during which the clock runs or is advanced', () => {
  const clock = new StoppableClock(Date.now);
  const fired: number[] = [];
  for (const ms of [300, 100, 50]) clock.after(ms, () => fired.push(clock.now()));
  clock.after(60, () => fired.push(-1))();
  vi.advanceTimersByTime(40);
  clock.stop();
  vi.advanceTimersByTime(90_000);
  expect([fired, clock.now(), clock.nextTimerMs]).toEqual([[], 40, 10]);
  clock.advance(60);
  expect(fired).toEqual([100, 100]);
  clock.resume();
  vi.advanceTimersByTime(1_000);
  expect(fired).toEqual([100, 100, 300]);
  expect(clock.nextTimerMs).toBe(Infinity);
});

test('every reading is dated by the last real time at which the clock showed it', () => {
  const clock = new StoppableClock(Date.now);
  const lastSeenAt = new Map<number, number>();
  const pass = (ms: number) => {
    for (let i = 0; i < ms; i++) {
      vi.advanceTimersByTime(1);
      lastSeenAt.set(clock.now(), Date.now());
    }
  };
  for (const heldMs of [500, 3]) {
    pass(20);
    clock.stop();
    pass(heldMs);
    clock.advance(100);
    pass(heldMs);
    clock.resume();
  }
  pass(20);
  expect(lastSeenAt.size).toBe(62);
  for (const [reading, at] of lastSeenAt) expect(clock.toRealTime(reading)).toBe(at);
});
