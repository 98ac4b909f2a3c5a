import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { discPath, shapeClass, tintClass, tintOfZone } from './tint';

const zones = (length: number) => Array.from({ length }, (_, i) => tintOfZone(i));

test('sixteen data centres differ in shape, on the ring and within text, and eighty in look', () => {
  for (const radius of [4, 26])
    expect(new Set(zones(16).map((tint) => discPath(radius, tint))).size).toBe(16);
  expect(new Set(zones(16).map(shapeClass)).size).toBe(16);
  expect(new Set(zones(80).map(tintClass)).size).toBe(80);
});

test('a disc has the same square corners on the ring as within text', () => {
  const CORNERS: Record<string, number> = { '-1,-1': 1, '1,-1': 2, '1,1': 3, '-1,1': 4 };
  for (const tint of zones(16)) {
    const arcs = discPath(20, tint).matchAll(/[ML](\S+) (\S+)A(\S+) \S+ 0 0 1 (\S+) ([^LZ]+)/g);
    const square = [...arcs].flatMap((arc) => {
      const [x0 = 0, y0 = 0, r = 0, x1 = 0, y1 = 0] = arc.slice(1).map(Number);
      return r < 10 ? ` corner-${CORNERS[[x0 + x1, y0 + y1].map(Math.sign).join()]}` : [];
    });
    expect(square.join('')).toBe(shapeClass(tint));
  }
});

/** Machado, Oliveira and Fernandes (2009), in linear RGB. */
const VISIONS = {
  protanopia: [0.152, 1.053, -0.205, 0.115, 0.786, 0.099, -0.004, -0.048, 1.052],
  deuteranopia: [0.367, 0.861, -0.228, 0.28, 0.673, 0.047, -0.012, 0.043, 0.969],
};

test.each(Object.entries(VISIONS))('with %s, no data centre is grey', (_, matrix) => {
  const css = readFileSync(new URL('./tints.css', import.meta.url), 'utf8');
  for (const tint of zones(6)) {
    const rule = new RegExp(`\\.${tintClass(tint).split(' ')[0]} {\\s+--tint: #(..)(..)(..)`);
    const rgb = (rule.exec(css) ?? []).slice(1).map((hex) => (Number(`0x${hex}`) / 255) ** 2.2);
    const [red = 0, , blue = 0] = [0, 3, 6].map(
      (row) => rgb.reduce((sum, part, i) => sum + part * (matrix[row + i] ?? 0), 0) ** (1 / 2.2),
    );
    expect(blue - red).toBeGreaterThan(0.15);
  }
});
