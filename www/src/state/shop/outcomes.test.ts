import { expect, test } from 'vitest';
import { percent } from './outcomes';

test('only none is 0%, and only all is 100%', () => {
  const parts = [0, 1, 9, 10, 445, 990, 999, 1000];
  expect(parts.map((part) => percent({ part, whole: 1000 })).join(' ')).toBe(
    '0% <1% <1% 1% 45% 99% >99% 100%',
  );
  expect(percent({ part: 0, whole: 0 })).toBe('–');
});
