import { expect, test } from 'vitest';
import { readTimers } from './timers.ts';

test('timers are read by name, and there are none by default', () => {
  expect(readTimers()).toEqual({});
  const timers = readTimers('stall_ms=0,suspect_after_ms=4000');
  expect(timers).toEqual({ stall_ms: 0, suspect_after_ms: 4000 });
});

test.each(['n=1', 'stall_ms=-1', 'stall_ms', 'stall_ms=1s'])('%s is refused', (text) => {
  expect(() => readTimers(text)).toThrow(`DYNAMO_TIMERS: found ${text}, allowed`);
});
