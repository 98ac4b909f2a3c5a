import { expect, test } from 'vitest';
import { discPath, tintOfZone } from '../tint';
import { measure } from './geometry';
import { drawDot, type NodeDrawing } from './nodes';
import { drawGain } from './recovery';

function drawn(tints?: number[]): string {
  const g = { ...measure({ width: 700, height: 620, phone: false }, 102, 128), tints };
  return JSON.stringify(drawDot(g, { index: 1, name: 'M1', look: 'up' } as NodeDrawing));
}

test('a dot has the tint of its data centre, but none of its own', () => {
  expect(drawn([tintOfZone(0), tintOfZone(1)])).toContain('tint-zone-2');
  for (const tints of [undefined, [1, 0]]) expect(drawn(tints)).not.toContain('tint-');
});

test('a dot has the shape of its data centre, and otherwise is round', () => {
  const { disc } = measure({ width: 700, height: 620, phone: false }, 102, 128);
  for (const zone of [0, 1, 2])
    expect(drawn([-1, tintOfZone(zone)])).toContain(discPath(disc, tintOfZone(zone)));
  expect(drawn([1, 2])).toContain(discPath(disc, tintOfZone(0)));
});

test('only the dots of a shop or a live ring have an element for their name', () => {
  expect(drawn([0, 1])).toMatch(/dot-name.*M1/);
  expect(drawn()).not.toContain('dot-name');
});

test('nodes that have refilled to different levels do not share a clip', () => {
  const g = measure({ width: 700, height: 620, phone: false }, 12, 1);
  const clipOf = (share: number, node: number) =>
    /level-[^"]+/.exec(JSON.stringify(drawGain(g, { kind: 'refill', node, share }, 'A')))?.[0];
  expect(new Set([0.1, 0.11, 0.4, 0.9].map(clipOf)).size).toBe(4);
});
