import { afterEach, expect, test, vi } from 'vitest';
import type { LiveRing } from '../../live/ring';
import type { LiveFigure } from './figure';
import { StageAnimation } from './stage-animation';

const FRAME_MS = 16;
const FLIGHT_MS = 1_000;

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Runs frames until none is requested, and returns when the stage was drawn. */
function drawnTimes(isSampling: boolean): number[] {
  const frames: (() => void)[] = [];
  const drawn: number[] = [];
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.stubGlobal('requestAnimationFrame', (frame: () => void) => frames.push(frame));
  const ring = { replay: { isSampling }, stage: { advance: (at: number) => at < FLIGHT_MS } };
  const figure = { draw: (at: number) => drawn.push(at) };
  new StageAnimation(ring as unknown as LiveRing, {} as LiveFigure, () => figure).start();
  while (frames.length > 0 && now < 2 * FLIGHT_MS) {
    now += FRAME_MS;
    frames.shift()?.();
  }
  return drawn;
}

test.each([
  ['a quiet ring', false, FRAME_MS],
  ['a busy ring', true, 80],
])('%s is drawn until one frame after its last message', (_, isSampling, intervalMs) => {
  const length = Math.ceil(FLIGHT_MS / intervalMs);
  expect(drawnTimes(isSampling)).toEqual(Array.from({ length }, (_, i) => (i + 1) * intervalMs));
});
