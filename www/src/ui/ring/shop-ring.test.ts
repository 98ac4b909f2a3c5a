import { expect, test } from 'vitest';
import { pausedShop } from '../../state/paused-shop.test-support';
import { kill } from '../../state/shop.test-support';
import { lengthInside } from './cuts';
import { namedNodes, placeLabels } from './dot-labels';
import { measure } from './geometry';
import { tintsOf } from './turns';

const g = measure({ width: 560, height: 480, phone: false, plain: true }, 100, 1024);

test('a new node differs in colour from its neighbours, and no node changes its own', async () => {
  const { app, play } = await pausedShop();
  let before = [...Array(12).keys()];
  for (const [i, token] of [15, 45, 20, 350, 195].entries()) {
    await play(100, { join: { name: `N${i}`, tokens: [token] } });
    const tints = tintsOf(app.run.snap) ?? [];
    expect(tints.slice(0, -1)).toEqual(before);
    before = tints;
  }
  const nodes = [...(app.run.snap?.ring.nodes ?? [])].sort(
    (a, b) => Number(a.tokens) - Number(b.tokens),
  );
  const around = nodes.map(({ index }) => before[index]);
  expect(around.filter((tint, i) => tint === around.at(i - 1))).toEqual([]);
});

test('among dots, the fault, its hints, a cart’s replicas and a spotlight have labels', async () => {
  const { app, play } = await pausedShop({ nodes: 100, hash_space: undefined });
  const { run, ui } = app;
  expect(namedNodes(run, ui)).toEqual([]);
  await play(9000, kill('W'));
  const holders = run.snap?.health?.hints.map(({ holder }) => holder) ?? [];
  expect(holders).not.toEqual([]);
  expect(namedNodes(run, ui)).toEqual([22, ...holders]);
  ui.select({ key: 'cart-7' });
  await app.session.pull();
  ui.spotlight = { op: -1, edges: [{ from: 1, to: 2, look: '' }] };
  expect(namedNodes(run, ui)).toEqual([1, 2, ...(run.spots.get('cart-7')?.list ?? []), 22]);
});

test('the labels of adjacent dots do not overlap', () => {
  const labels = placeLabels(g, [0, 1, 2, 3, 4, 5], () => 'W2');
  const touching = labels.map(
    (a) =>
      labels.filter((b) => Math.abs(a.x - b.x) < a.width && Math.abs(a.y - b.y) < a.height).length,
  );
  expect(touching).toEqual([1, 1, 1, 1, 1, 1]);
});

test('only the part of a drag that is inside the ring counts', () => {
  const inside = (from: number, to: number, y = 0) =>
    lengthInside({ ...g, out: 100 }, { x: from, y }, { x: to, y });
  expect([inside(-300, 300), inside(300, 0, 60), inside(-20, 30)]).toEqual([200, 80, 50]);
  expect([inside(-300, -110), inside(110, 300), inside(-300, 300, 101)]).toEqual([0, 0, 0]);
});
