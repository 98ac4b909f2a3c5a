/** Rows 8 to 11: where many keys go, what a join moves, virtual nodes and a hot key. */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { PROJECTOR } from '../support/drawing';
import { expectShown, SETTINGS } from '../support/rows';
import { SIMULATED, SLOW, Whiteboard, WORKERS } from '../support/whiteboard';

type Counts = Record<string, number>;

const KEYS = Array.from({ length: 120 }, (_, i) => `cart:${i + 1}`);

const sum = (counts: Counts): number => Object.values(counts).reduce((all, one) => all + one);
const ratioOf = (counts: Counts): number =>
  Math.max(...Object.values(counts)) / Math.min(...Object.values(counts));

/** Returns how many keys each node's own store has. */
async function storesOf(board: Whiteboard): Promise<Counts> {
  const nodes = Object.entries((await board.state()).nodes);
  return Object.fromEntries(nodes.map(([name, { keys }]) => [name, Object.keys(keys).length]));
}

/** Checks the bars against the stores, and that every key has a dot with all its replicas. */
async function expectTrueData(board: Whiteboard): Promise<Counts> {
  await expect.poll(async () => sum(await board.bars('all keys')), SLOW).toBe(3 * KEYS.length);
  const bars = await board.bars('all keys');
  // Of real nodes, the page's state has only the watched keys. `tests/screen` reads their disks.
  if (!board.page.url().includes('live')) expect(bars).toEqual(await storesOf(board));
  const dots = () =>
    board.page
      .locator('.ring .key-dots [data-mark="whole"]')
      .evaluateAll((all) => all.reduce((n, one) => n + Number(one.getAttribute('data-count')), 0));
  await expect.poll(dots, SLOW).toBe(KEYS.length);
  return bars;
}

async function addKeys(board: Whiteboard): Promise<Counts> {
  await board.pressData('Add 120 keys');
  await expect(board.caption).toContainText('The ring stores cart:1 to cart:120.', SLOW);
  return expectTrueData(board);
}

async function chooseTokens(board: Whiteboard, choice: string, words: string): Promise<Counts> {
  await board.pressData(choice);
  await expect(board.caption).toContainText(words, SLOW);
  const bars = await expectTrueData(board);
  await expect(board.caption).toContainText(`${ratioOf(bars).toFixed(1)} times as many`);
  return bars;
}

async function expectHot(board: Whiteboard): Promise<void> {
  const { nodes } = await board.state();
  const replicas = Object.keys(nodes).filter((name) => nodes[name]?.keys['cart:7']);
  await board.pressData('Make it hot');
  await expect(board.caption).toContainText('A client sends 600 reads');
  await expect(board.caption).toContainText('Half of the 600 reads were for cart:7', SLOW);
  const bars = await board.bars('reads');
  const countsOf = (isReplica: boolean) =>
    Object.entries(bars).flatMap(([node, n]) => (replicas.includes(node) === isReplica ? n : []));
  const [least, most] = [Math.min(...countsOf(true)), Math.max(...countsOf(false))];
  expect(sum(bars)).toBe(3 * 600);
  expect(least).toBeGreaterThan(2 * most);
  await expect(board.caption).toContainText(
    `at least ${least} each, and no other node more than ${most}`,
  );
}

for (const { name, use } of SETTINGS) {
  test.describe(name, () => {
    test.use(use);

    for (const engine of [SIMULATED, WORKERS]) {
      test(`rows 8 and 9 on ${engine.name}: 120 keys, and a join`, async ({ page }) => {
        const board = await Whiteboard.open(page, engine);
        await expect(board.button('Send 600 reads')).toHaveCount(0);
        const before = await addKeys(board);
        expect(before).toEqual({ A: 54, B: 52, C: 72, D: 66, E: 68, F: 48 });
        await expect(board.caption).toContainText(/C, stores 72 keys: 1.5 times .* F, with 48/);
        await expectShown(board, 8, 1);
        expect(await violations(page)).toEqual([]);

        await board.press('Add a node');
        await expect(board.caption).toContainText(
          '54 of the 360 replicas moved from C, D and E to G',
          SLOW,
        );
        const { A, B, F, G } = await expectTrueData(board);
        expect({ A, B, F, G }).toEqual({ A: before.A, B: before.B, F: before.F, G: 54 });
        await expectShown(board, 9, 1);
      });
    }

    test('row 10: virtual nodes', async ({ page }) => {
      const board = await Whiteboard.open(page);
      await addKeys(board);
      board.takeClicks();
      const random = await chooseTokens(board, 'Random', 'With one random token per node');
      expect(ratioOf(random)).toBeGreaterThan(2.5);
      const many = await chooseTokens(board, '64', 'With 64 tokens');
      expect(ratioOf(many)).toBeLessThan(1.35);
      await board.press('Add a node');
      await expect(board.caption).toContainText('moved from A, B, C, D, E and F to G', SLOW);
      const after = await expectTrueData(board);
      await expect(board.caption).toContainText(`${after.G} of the 360 replicas`);
      for (const node of 'ABCDEF') expect(after[node], node).toBeLessThan(many[node] ?? 0);
      await expectShown(board, 10, 4);

      await page.reload();
      await expect.poll(() => board.bars('all keys'), SLOW).toEqual(after);
    });

    test('row 11: a hot key', async ({ page }) => {
      const board = await Whiteboard.open(page);
      await addKeys(board);
      board.takeClicks();
      await board.type('Ann', 'Key', 'cart:7');
      await board.send('Ann', 'Get', 'Ann’s read of cart:7 returned');
      await expectHot(board);
      await chooseTokens(board, '64', 'With 64 tokens');
      await expectHot(board);
      await expectShown(board, 11, 5);
    });
  });
}

test('on a projector, a click on a dot names its key and puts it into a card', async ({ page }) => {
  await page.setViewportSize(PROJECTOR);
  const board = await Whiteboard.open(page);
  await addKeys(board);
  const dot = await page
    .locator('.ring .key-dots .mark-solid')
    .first()
    .evaluate((path: SVGPathElement) => {
      const [, x, y] = /^M(\S+) ([^m]+)/.exec(path.getAttribute('d') ?? '') ?? [];
      return new DOMPoint(Number(x), Number(y)).matrixTransform(path.getScreenCTM() ?? {}).toJSON();
    });
  await page.mouse.click(dot.x, dot.y);
  const field = board.card('Ann').getByLabel('Key', { exact: true });
  await expect(field).toHaveValue(/^cart:\d+$/);
  const key = await field.inputValue();
  await expect(page.locator('.ring .label', { hasText: key })).toBeVisible();
  const middle = await board.button(`Key ${key}`).boundingBox();
  expect(Math.hypot((middle?.x ?? 0) - dot.x, (middle?.y ?? 0) - dot.y)).toBeLessThan(100);
  expect(Object.values(await board.row(key))).toEqual(['current', 'current', 'current']);
});
