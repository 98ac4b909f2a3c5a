import { expect, test } from 'vitest';
import { tintOfZone } from '../tint';
import { measure } from './geometry';
import { drawDot, type NodeDrawing } from './nodes';

function drawn(tints?: number[]): string {
  const g = { ...measure({ width: 700, height: 620, phone: false }, 102, 128), tints };
  return JSON.stringify(drawDot(g, { index: 1, name: 'M1', look: 'up' } as NodeDrawing));
}

test('a dot has the tint of its data centre, but none of its own', () => {
  expect(drawn([tintOfZone(0), tintOfZone(1)])).toContain('tint-zone-2');
  for (const tints of [undefined, [1, 0]]) expect(drawn(tints)).not.toContain('tint-');
});

test('only the dots of a shop or a live ring have an element for their name', () => {
  expect(drawn([0, 1])).toMatch(/dot-name.*M1/);
  expect(drawn()).not.toContain('dot-name');
});
