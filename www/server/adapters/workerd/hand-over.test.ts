import { expect, test } from 'vitest';
import { handsOver } from './env.ts';

test('only HAND_OVER = true risks deleted keys', () => {
  const values = [true, 'true', false, 'false', '', undefined];
  expect(values.filter((HAND_OVER) => handsOver({ HAND_OVER }))).toEqual([true, 'true']);
});
