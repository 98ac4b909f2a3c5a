// On a phone, a long caption leaves the whiteboard's ring little height for its cards.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openBoard } from '../../www/src/features/whiteboard/test-support';
import { annotations } from '../../www/src/ui/ring/annotations';
import { measure, nodeAt, ontoCircle } from '../../www/src/ui/ring/geometry';
import { findAll, treeOf } from './controls.mjs';

/** The positions of A to F, in turns. */
const TOKENS = [0.02, 0.14, 0.36, 0.57, 0.69, 0.81];
const CART = 'milk, eggs, jam';
const HEIGHTS = Array.from({ length: 30 }, (_, i) => 230 + 5 * i);

beforeEach(() => {
  const canvas = {
    measureText(text) {
      return { width: text.length * 0.58 * Number(/(\d+)px/.exec(this.font)[1]) };
    },
  };
  vi.stubGlobal('document', { createElement: () => ({ getContext: () => canvas }) });
});
afterEach(() => vi.unstubAllGlobals());

/** Returns each card's lines, and the nodes that it covers. */
function cardsOf({ app }, height) {
  const g = ontoCircle(measure({ width: 390, height, phone: true, plain: true }, 6, 6), TOKENS);
  const drawing = treeOf(annotations(app, g, app.run.snap.key, [], 'copies', null));
  return findAll(drawing, { role: 'img' })
    .filter((element) => element['data-of'])
    .map(({ transform, children: [plate, ...parts] }) => {
      const [left, top] = transform.match(/-?\d+/g).map(Number);
      const covers = [...TOKENS.keys()].filter((node) => {
        const { x, y } = nodeAt(g, node);
        const dx = Math.max(0, left - x, x - left - plate.width);
        const dy = Math.max(0, top - y, y - top - plate.height);
        return Math.hypot(dx, dy) < g.disc;
      });
      const lines = parts.filter(({ tag }) => tag === 'text').map(({ text }) => text);
      return { lines, covers };
    });
}

test.each(['milk', CART, 'strawberry yoghurt'])(
  'no card of “%s” covers a node, and a hint or a stale replica keeps its title',
  async (value) => {
    const open = await openBoard();
    await open.send('Ann', 'put', { value: 'tea' });
    await open.app.actions.act({ crash: { node: 'C' } });
    await open.send('Ann', 'put', { value });
    for (const height of HEIGHTS) {
      const cards = cardsOf(open, height);
      expect(
        cards.map(({ covers }) => covers),
        `at ${height} px`,
      ).toEqual([[], [], [], []]);
      expect(cards[2].lines.join(' ')).toContain('down, stale');
      expect(cards[3].lines[0]).toBe('hint for C');
    }
  },
);

test('replicas lose their titles only on a stage that has no room for them', async () => {
  const open = await openBoard();
  await open.send('Ann', 'put', { value: CART });
  const titles = (height) => cardsOf(open, height).map(({ lines }) => lines[0]);
  expect(titles(240)).toEqual([CART, CART, CART]);
  for (const height of HEIGHTS.filter((one) => one >= 250)) {
    expect(titles(height)).toEqual(['replica 1', 'replica 2', 'replica 3']);
  }
});

test('the optional name of another node’s host costs no replica its title', async () => {
  const open = await openBoard();
  for (const value of [CART, 'strawberry yoghurt']) {
    await open.send('Ann', 'put', { value });
    const titles = () =>
      HEIGHTS.map((height) =>
        cardsOf(open, height)
          .slice(0, 3)
          .map(({ lines }) => lines[0]),
      );
    const without = titles();
    open.app.run.snap.places = ['', '', '', '', 'tab', ''];
    expect(titles()).toEqual(without);
  }
});
