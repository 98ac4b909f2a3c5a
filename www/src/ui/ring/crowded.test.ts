import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import { placeLabels } from './dot-labels';
import { measure, nodeAt, ontoCircle, polar, split } from './geometry';
import { placeHints } from './hint-counts';
import { loop } from './routes';

const STAGES = {
  laptop: { width: 600, height: 510, phone: false },
  phone: { width: 390, height: 220, phone: true },
};

function circleOf(stage, nodes: number) {
  const turns = Array.from({ length: nodes }, (_, i) => i / nodes);
  const box = { ...stage, plain: true, smallMax: 140 };
  return ontoCircle(measure(box, nodes, nodes, null, turns), turns, true);
}

test('from 6 to 102 nodes, each stands at its token, clear of its neighbours', () => {
  for (const stage of Object.values(STAGES)) {
    for (let nodes = 6; nodes <= 102; nodes++) {
      const g = circleOf(stage, nodes);
      expect(g.onCircle).toBe(true);
      expect(nodeAt(g, 5)).toEqual(polar(5 / nodes, g.orbit));
      expect(g.disc).toBeLessThan(g.orbit * Math.sin(Math.PI / nodes));
    }
  }
});

test.each([
  ['laptop', 36],
  ['laptop', 60],
  ['laptop', 102],
  ['phone', 36],
] as const)(
  'on a %s with %i nodes, the dead and the holders have labels that touch nothing',
  (name, nodes) => {
    const g = circleOf(STAGES[name], nodes);
    const nameOf = (node: number) => `N${node % 10}`;
    for (let seed = 0; seed < 20; seed++) {
      const rng = new Rng(`${seed}`);
      const dead = [...Array(nodes).keys()].filter((node) => node % 10 === 9);
      const groups = dead.map((target) => ({
        holder: (target + 1 + rng.below(3)) % nodes,
        target,
        count: 1 + rng.below(30),
      }));
      const labels = g.dots ? placeLabels(g, dead, nameOf, true) : [];
      const hints = placeHints(g, groups, { nameOf, taken: labels });
      expect(labels.length).toBe(g.dots ? dead.length : 0);
      expect(hints.map(({ text }) => text)).toEqual(
        groups.map(({ holder, count }) => (g.dots ? `${nameOf(holder)}: ${count}` : `${count}`)),
      );
      const all = [...labels, ...hints.filter(({ hasFigure }) => hasFigure)];
      expect(all.length).toBe(labels.length + groups.length);
      const discs = [...Array(nodes).keys()].map((node) => ({
        ...nodeAt(g, node),
        width: g.disc,
        height: g.disc,
      }));
      for (const one of all) {
        const touches = (other) =>
          Math.abs(one.x - other.x) < (one.width + other.width) / 2 &&
          Math.abs(one.y - other.y) < (one.height + other.height) / 2;
        expect([...all, ...discs].filter(touches)).toEqual([one]);
        expect(Math.abs(one.x) + one.width / 2).toBeLessThanOrEqual(g.width / 2);
        expect(Math.abs(one.y) + one.height / 2).toBeLessThanOrEqual(g.height / 2);
      }
    }
  },
);

test('an arrow between neighbours of a crowded ring swings inwards, also across twelve o’clock', () => {
  const g = circleOf(STAGES.laptop, 102);
  for (const [from, to] of [
    [0, 1],
    [101, 0],
    [1, 100],
    [50, 47],
  ] as const) {
    const curve = loop(g, from, to);
    const { at } = split(curve, 0.5);
    expect(g.orbit - Math.hypot(at.x, at.y)).toBeGreaterThan(50);
    for (const [end, node] of [
      [curve.a, from],
      [curve.b, to],
    ] as const) {
      const { x, y } = nodeAt(g, node);
      expect(Math.hypot(end.x - x, end.y - y)).toBeLessThan(2 * g.disc);
      expect(Math.hypot(at.x - x, at.y - y)).toBeLessThan(g.orbit / 2 + 10);
    }
  }
});
