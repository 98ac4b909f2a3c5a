import { afterEach, expect, test, vi } from 'vitest';
import { Course, legsOf } from './course';
import { Player, RATE_MAX, RATE_MIN, rateToSlider, sliderToRate } from './player';

test('the speed slider spans five decades and prints two figures', () => {
  expect(sliderToRate(0)).toBe(RATE_MIN);
  expect(sliderToRate(1)).toBe(RATE_MAX);
  expect(sliderToRate(0.6)).toBe(100);
  expect(sliderToRate(0.333)).toBe(4.6);
});

test('a rate comes back from its place on the slider', () => {
  for (const rate of [0.1, 4, 40, 100, 2500, 10_000]) {
    expect(sliderToRate(rateToSlider(rate))).toBe(rate);
  }
});

test('a place beyond the slider is held at its ends', () => {
  expect(sliderToRate(-1)).toBe(RATE_MIN);
  expect(sliderToRate(7)).toBe(RATE_MAX);
});

afterEach(() => vi.unstubAllGlobals());

/** Animates a request and its reply. Returns the real time that took, or null after a minute. */
async function roundTripMs(mode?: string): Promise<number | null> {
  let [now, hasArrived] = [0, false];
  const frames: FrameRequestCallback[] = [];
  vi.stubGlobal('dynamoAnimations', mode);
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame));
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const tick = async (to: number) => {
    now = to;
  };
  const player = new Player({ now: () => now, until: () => 99, tick, draw() {}, restMs: () => 0 });
  const messages = [0, 5].map((sent) => [sent, sent + 5]);
  player.start();
  player.follow(new Course(0, legsOf(0, 10, messages)), () => {
    hasArrived = now === 10;
  });
  for (let real = 100; real < 60_000; real += 100) {
    frames.shift()?.(real);
    if (hasArrived) return real;
    // Let the promise of the tick settle.
    for (let turn = 0; turn < 5; turn++) await Promise.resolve();
  }
  return null;
}

test('a request and its reply are on screen for a second each', async () => {
  expect(await roundTripMs()).toBe(2100);
});

test('a skipped step ends on the second frame, and a held one never', async () => {
  expect(await roundTripMs('skip')).toBe(200);
  expect(await roundTripMs('hold')).toBeNull();
});
