import { expect, test } from 'vitest';
import { guardDoublePress } from './double-press';

interface Press {
  atMs: number;
  detail?: number;
  awayPx?: number;
}

/** Returns whether each press counts. Every press finds a new control. */
function counted(pointerType: string, presses: Press[]): boolean[] {
  const root = Object.assign(new EventTarget(), { closest: () => ({ textContent: 'Next' }) });
  guardDoublePress(root, {});
  return presses.map(({ atMs, detail = 1, awayPx = 0 }) => {
    root.dispatchEvent(Object.assign(new Event('pointerdown'), { pointerType }));
    const click = new Event('click', { cancelable: true });
    Object.defineProperty(click, 'timeStamp', { value: atMs });
    return root.dispatchEvent(Object.assign(click, { detail, clientX: awayPx, clientY: 0 }));
  });
}

test.each([
  { afterMs: 200, awayPx: 5, counts: false },
  { afterMs: 200, awayPx: 100, counts: true },
  { afterMs: 800, awayPx: 5, counts: true },
])('a tap on another control, $afterMs ms later and $awayPx px away, counts: $counts', (second) => {
  const presses = [{ atMs: 0 }, { atMs: second.afterMs, awayPx: second.awayPx }];
  expect(counted('touch', presses)).toEqual([true, second.counts]);
});

test.each([50, 200, 450])('a double or triple click within %i ms acts once', (ms) => {
  const presses = [0, ms / 2, ms].map((atMs, i) => ({ atMs, detail: i + 1 }));
  expect(counted('mouse', presses)).toEqual([true, false, false]);
});

const COUNTS: Record<string, (click: number) => number> = {
  'without end': (click) => click + 1,
  'up to 3': (click) => Math.min(click + 1, 3),
  'in pairs': (click) => (click % 2) + 1,
};

test.each(Object.entries(COUNTS))('steady clicks, counted %s, keep up with taps', (_, detailOf) => {
  for (let gapMs = 100; gapMs <= 1000; gapMs += 50) {
    const taps = Array.from({ length: 12 }, (_, i) => ({ atMs: i * gapMs }));
    const clicks = taps.map((tap, i) => ({ ...tap, detail: detailOf(i) }));
    const tapped = counted('touch', taps).filter(Boolean).length;
    expect(tapped).toBeGreaterThan(2);
    expect(counted('mouse', clicks).filter(Boolean).length).toBeGreaterThanOrEqual(tapped);
  }
});

test.each([0, 1, 2, 3, 9])('a click a second after the last counts, with detail %i', (detail) => {
  const presses = [
    { atMs: 1000, detail },
    { atMs: 1200, detail: 2 },
    { atMs: 2200, detail },
  ];
  expect(counted('mouse', presses)).toEqual([true, false, true]);
});
