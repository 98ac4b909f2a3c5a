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

/** Plays at real time on a driven clock. One tick of its engine covers at most `tickMaxMs`. */
function drivenPlayer(tickMaxMs = Infinity) {
  let now = 0;
  let real = 0;
  let onFrame: FrameRequestCallback = () => {};
  vi.stubGlobal('cancelAnimationFrame', () => {});
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => {
    onFrame = frame;
    return 1;
  });
  const verdicts: boolean[] = [];
  const player: Player = new Player({
    now: () => now,
    until: () => Infinity,
    tick: async (to) => {
      now = Math.min(to, now + tickMaxMs);
    },
    draw() {},
    restMs: () => 0,
    lagChanged: () => verdicts.push(player.isLagging),
  });
  player.rate = 1000;
  player.start();
  player.play();
  /** Repeats frames with these gaps for `ms`. Returns the share of real time that was played. */
  const run = async (ms: number, ...gaps: number[]): Promise<number> => {
    const from = { now, real };
    while (real < from.real + ms) {
      for (const gap of gaps) {
        real += gap;
        onFrame(real);
        for (let turn = 0; turn < 60; turn++) await Promise.resolve();
      }
    }
    return (now - from.now) / (real - from.real);
  };
  return { player, run, verdicts };
}

test.each([
  ['sixty frames a second', [16], Infinity],
  ['five frames a second', [200], Infinity],
  ['five uneven frames a second', [150, 250, 270, 130], Infinity],
  ['five frames a second, each of which takes several ticks', [200], 40],
])('time is kept within a tenth at %s', async (_, gaps, tickMaxMs) => {
  const { run, verdicts } = drivenPlayer(tickMaxMs);
  const share = await run(10_000, ...gaps);
  expect(share).toBeGreaterThan(0.9);
  expect(share).toBeLessThanOrEqual(1);
  expect(verdicts).toEqual([]);
});

test.each([
  ['three frames a second', 333, Infinity],
  ['a frame every two seconds', 2000, Infinity],
  ['an engine at half speed', 16, 8],
])('%s is reported as lag', async (_, gap, tickMaxMs) => {
  const { run, verdicts } = drivenPlayer(tickMaxMs);
  expect(await run(8000, gap)).toBeLessThan(0.9);
  expect(verdicts).toEqual([true]);
});

test('lag ends when the frames are quick again, and with a pause', async () => {
  const { player, run, verdicts } = drivenPlayer();
  await run(5000, 500);
  await run(4000, 16);
  expect(verdicts).toEqual([true, false]);
  await run(5000, 500);
  await player.pause();
  expect(player.isLagging).toBe(false);
  await run(16, 16);
  player.play();
  await run(1000, 500);
  expect(verdicts).toEqual([true, false, true, false]);
});

test('a hidden tab and an occasional long frame are no lag, and are not made up for', async () => {
  const { run, verdicts } = drivenPlayer();
  for (const gap of [60_000, 1500, 700, 60_000]) {
    await run(2000, 20);
    expect((await run(gap, gap)) * gap).toBeCloseTo(250);
  }
  expect(verdicts).toEqual([]);
});

test('a lesson’s message takes its second at five frames a second', async () => {
  const { player, run } = drivenPlayer();
  await run(200, 200);
  player.follow(new Course(100, legsOf(100, 1100, [[100, 1100]])));
  expect(await run(1000, 200)).toBeCloseTo(1);
});
