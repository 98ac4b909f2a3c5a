import { expect, test } from 'vitest';
import { enlargedLook } from './screen';

test.each([
  [1366, 16, ''],
  [800, 16, ''],
  [800, 12, ''],
  [1920, 20, ''],
  [1366, 20, 'enlarged'],
  [1366, 24, 'enlarged'],
  [1280, 24, 'enlarged one-column'],
  [1920, 24, 'enlarged'],
  [1100, 24, 'enlarged one-column'],
  [1366, 32, 'enlarged one-column'],
  [900, 17, 'enlarged one-column'],
])('a shop of %i px with a default font of %i px has the look "%s"', (width, font, look) => {
  expect(enlargedLook(width, font / 16)).toBe(look);
});
