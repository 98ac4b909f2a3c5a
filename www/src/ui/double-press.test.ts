import { expect, test } from 'vitest';
import { guardDoublePress } from './double-press';

test.each([
  { afterMs: 200, awayPx: 5, counts: false },
  { afterMs: 200, awayPx: 100, counts: true },
  { afterMs: 800, awayPx: 5, counts: true },
])('a tap on another control, $afterMs ms later and $awayPx px away, counts: $counts', (second) => {
  // Every tap finds a new control.
  const root = Object.assign(new EventTarget(), { closest: () => ({ textContent: 'Next' }) });
  guardDoublePress(root, {});
  const tap = (timeStamp: number, clientX: number): boolean => {
    root.dispatchEvent(Object.assign(new Event('pointerdown'), { pointerType: 'touch' }));
    const click = new Event('click', { cancelable: true });
    Object.defineProperty(click, 'timeStamp', { value: timeStamp });
    return root.dispatchEvent(Object.assign(click, { detail: 1, clientX, clientY: 0 }));
  };
  expect([tap(0, 0), tap(second.afterMs, second.awayPx)]).toEqual([true, second.counts]);
});
