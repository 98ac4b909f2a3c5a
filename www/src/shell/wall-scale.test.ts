import { expect, test } from 'vitest';
import { wallScale } from './wall-scale';

test.each([
  [1280, 720, 1],
  [1920, 1080, 1],
  [3840, 2160, 2],
  [3840, 2400, 2],
  [5120, 1440, 4 / 3],
  [3840, 1080, 1],
])(
  'a wall of %i by %i is scaled by %f, which leaves the room of full HD',
  (width, height, scale) => {
    expect(wallScale(width, height)).toBe(scale);
  },
);
