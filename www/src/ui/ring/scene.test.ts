import { expect, test } from 'vitest';
import type { FrameView } from '../../engine/frame';
import { isHidden } from './scene';

test.each([
  [undefined, [-1, 0, 7]],
  [7, [7]],
  [-1, []],
])('a scene that is limited to the request %s draws the messages of %j', (onlyOp, drawn) => {
  // Handoffs and repairs of all keys have the operation -1.
  const ops = [-1, 0, 7];
  const frame = { kind: () => 0, op: (i: number) => ops[i] } as unknown as FrameView;
  expect(ops.filter((_, i) => !isHidden({ hidden: [], onlyOp }, frame, i))).toEqual(drawn);
});
