import { expect, onTestFinished, test, vi } from 'vitest';
import { Throttle } from './throttle';

const [SLOW, MIDDLING, FAST] = [400, 75, 5];

/** Returns a function that polls for some seconds, and returns each rate that it has seen. */
function device() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const throttle = new Throttle();
  return (seconds: number, roundTripMs: number): number[] => {
    const rates = [throttle.rate];
    for (let poll = 0; poll < 10 * seconds; poll++) {
      vi.advanceTimersByTime(100);
      throttle.onRoundTrip(roundTripMs);
      if (throttle.rate !== rates.at(-1)) rates.push(throttle.rate);
    }
    return rates;
  };
}

test('the traffic keeps falling while the device is busy, and recovers fully once it is idle', () => {
  const poll = device();
  expect(poll(60, SLOW)).toEqual([30, 15, 8, 4]);
  expect(poll(60, MIDDLING)).toEqual([4]);
  expect(poll(60, FAST)).toEqual([4, 8, 15, 30]);
});

test('short stalls do not lower the traffic, however many there are', () => {
  const poll = device();
  for (let stall = 0; stall < 10; stall++) {
    expect([poll(4, FAST), poll(2, SLOW)]).toEqual([[30], [30]]);
  }
});
