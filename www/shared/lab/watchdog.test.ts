import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { STARTER } from './source.ts';
import { Watchdog } from './watchdog.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('one call of more than 5 s is stopped, with the line of its function', () => {
  const finish = vi.fn();
  const watchdog = new Watchdog(STARTER, finish);
  watchdog.receive({ type: 'enter', name: 'merge' });
  vi.advanceTimersByTime(5000);
  expect(finish).not.toHaveBeenCalled();
  vi.advanceTimersByTime(250);
  watchdog.receive({ type: 'crashed', message: 'too late' });
  const message = expect.stringContaining('merge() was stopped after 5 s');
  expect(finish.mock.calls).toEqual([[{ type: 'stopped', message, line: 5 }]]);
  expect(vi.getTimerCount()).toBe(0);
});

test('slow loading, many slow calls and time between calls stop nothing', () => {
  const finish = vi.fn();
  const watchdog = new Watchdog(STARTER, finish);
  for (let i = 0; i < 3; i++) {
    vi.advanceTimersByTime(60_000);
    watchdog.receive({ type: 'enter', name: 'add' });
    vi.advanceTimersByTime(4000);
    watchdog.receive({ type: 'leave' });
  }
  expect(finish).not.toHaveBeenCalled();
});

test('calls that take more than five minutes together are stopped', () => {
  const finish = vi.fn();
  const watchdog = new Watchdog(STARTER, finish);
  for (let second = 0; second <= 300; second++) {
    expect(finish).not.toHaveBeenCalled();
    watchdog.receive({ type: 'enter', name: 'add' });
    vi.advanceTimersByTime(1000);
    watchdog.receive({ type: 'leave' });
  }
  expect(finish.mock.calls[0]?.[0].message).toContain('add() was stopped after 300 s in all');
});
