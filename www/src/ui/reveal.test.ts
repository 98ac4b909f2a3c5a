import { afterEach, expect, test, vi } from 'vitest';
import { reveal } from './reveal';

afterEach(() => void vi.unstubAllGlobals());

test.each([0.5, 1, 2])('at scale %d, a box scrolls just far enough', (scale) => {
  vi.stubGlobal('getComputedStyle', () => ({ scrollPaddingBottom: '10px' }));
  const square = (x, y, side) => () => {
    const [left, top, width] = [x, y, side].map((px) => px * scale);
    return { left, top, width, right: left + width, bottom: top + width };
  };
  const box = { scrollTop: 0, scrollLeft: 50, offsetWidth: 100 };
  reveal({
    getRootNode: () => ({}),
    getBoundingClientRect: square(-30, 150, 20),
    parentElement: Object.assign(box, { getBoundingClientRect: square(0, 0, 100) }),
  });
  expect(box).toMatchObject({ scrollTop: 150 + 20 + 10 - 100, scrollLeft: 50 - 30 });
});
