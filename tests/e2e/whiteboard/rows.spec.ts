/**
 * Seven things that a teacher improvises, with real clicks: in the simulator, on workers and on
 * workerd, on a projector and on a phone.
 */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { expectLegible } from '../support/drawing';
import { expectShown, SETTINGS } from '../support/rows';
import { ENGINES, SLOW, Whiteboard, WORKERD } from '../support/whiteboard';

const CART = 'cart:ann';
const CURRENT = { A: 'current', B: 'current', C: 'current' };

async function putThreeKeys(board: Whiteboard): Promise<void> {
  await board.send('Ann', 'Put', 'A, B and C store it');
  await board.type('Ann', 'Key', 'apple');
  await board.send('Ann', 'Put', 'B, C and D store it');
  await board.type('Ann', 'Key', 'zebra');
  await board.send('Ann', 'Put', 'D, E and F store it');
}

const suspicions = (page: Page) => page.getByRole('img', { name: /^\w suspects C$/ });

for (const engine of ENGINES) {
  for (const { name, use } of SETTINGS) {
    test.describe(`${engine.name}, ${name}`, () => {
      test.use(use);
      test.afterEach(() => engine.stop?.());

      test('rows 1 and 2: a stale read, and its cure', async ({ page }) => {
        const board = await Whiteboard.open(page, engine);
        await board.press('R = 1');
        await board.press('W = 1');
        await board.send('Ann', 'Put', '(W = 1). A, B and C store it.');
        await board.act('C', 'Isolate');
        await board.type('Ann', 'Value', 'milk, eggs');
        await board.send('Ann', 'Put', 'D keeps a hint for C');
        await board.via('Bob', 'C');
        await board.send('Bob', 'Get', 'returned “milk” from C (R = 1). That is stale');
        await expect(board.card('Bob')).toContainText('Stale read: milk');
        await expect(page.getByRole('img', { name: 'R = 1: 1 of 1 replies' })).toBeVisible();
        await expectShown(board, 1, 14);
        const split = { ...CURRENT, C: 'stale', D: 'hint' };
        await board.expectTruePicture(CART, split);

        await board.press('R = 2');
        await board.press('W = 2');
        await board.expectTruePicture(CART, split);
        await board.send('Bob', 'Get', /Bob’s read (timed out|was rejected)/);
        await expect(board.card('Bob')).toContainText('Failed');
        await board.via('Bob', 'B');
        await board.send('Bob', 'Get', /returned “milk, eggs”: .* responded \(R\s=\s2\)/);
        await expect(board.card('Bob')).toContainText('Read: milk, eggs');
        await expectShown(board, 2, 8);
        await board.expectTruePicture(CART, split);
      });

      test('rows 3, 7 and 4: three keys, the inside of a node, and a join', async ({ page }) => {
        const board = await Whiteboard.open(page, engine);
        await putThreeKeys(board);
        for (const [key, degrees] of Object.entries({ [CART]: 319, apple: 44, zebra: 149 })) {
          expect(await board.placeOf(board.button(`Key ${key}`))).toMatchObject({ degrees });
          await expect(page.locator('.ring .label', { hasText: key })).toBeVisible();
        }
        expect(await board.row(CART)).toEqual(CURRENT);
        expect(await board.row('apple')).toEqual({ B: 'current', C: 'current', D: 'current' });
        await board.expectTruePicture('zebra', { D: 'current', E: 'current', F: 'current' });
        await expectShown(board, 3, 7);

        await board.act('D', 'Look inside');
        const inside = page.getByRole('region', { name: 'Inside D' });
        const stored = Object.entries((await board.state()).nodes.D?.keys ?? {});
        await expect(inside.getByRole('term')).toHaveText(['apple', 'zebra']);
        await expect(inside.getByRole('definition')).toHaveText(
          stored.map(
            ([, [one]]) => `${one?.value} [${Object.entries(one?.clock ?? {})[0]?.join(':')}]`,
          ),
        );
        const peers = inside.getByRole('table', { name: 'Heartbeats' }).locator('tbody tr');
        await expect(peers).toHaveText(
          [...'ABCEF'].map((it) => new RegExp(`${it}\\s+\\d+\\s+\\d s`)),
        );
        const heartbeat = async () => Number(await peers.locator('td').first().textContent());
        await expect.poll(heartbeat, SLOW).toBeGreaterThan(await heartbeat());
        await expect(board.node('D')).toBeInViewport();
        await expectShown(board, 7, 2);

        await board.press('Add a node');
        if (engine.rebalances) {
          await expect(board.caption).toContainText('G joins the ring', SLOW);
          await expectLegible(page, 'rebalanced');
          return;
        }
        await expect(board.caption).toHaveText(
          'G joins the ring. So a replica of cart:ann moves from C to G and a replica of apple moves from D to G.',
        );
        const { radius } = await board.placeOf(board.node('A'));
        expect(await board.placeOf(board.node('G'))).toEqual({ degrees: 95, radius });
        await expect
          .poll(() => board.row('apple'), SLOW)
          .toEqual({ B: 'current', C: 'current', G: 'current' });
        await expectShown(board, 4, 1);
        await board.button(CART, board.table).click();
        await board.expectTruePicture(CART, { A: 'current', B: 'current', G: 'current' });
      });

      test('row 5: siblings, and their merge', async ({ page }) => {
        const board = await Whiteboard.open(page, engine);
        await board.send('Ann', 'Get', 'Ann’s read of cart:ann returned nothing');
        await board.send('Bob', 'Get', 'Bob’s read of cart:ann returned nothing');
        await board.send('Ann', 'Put', 'A, B and C store it');
        await board.type('Bob', 'Value', 'eggs');
        await board.send('Bob', 'Put', '2 concurrent versions');
        await board.send('Ann', 'Get', 'returned 2 siblings');
        const siblings = await board.card('Ann').getByRole('listitem').allInnerTexts();
        expect(siblings.map((it) => it.replace(/\s+/, ' ')).sort()).toEqual([
          'eggs [B:1]',
          'milk [A:1]',
        ]);
        await expect(board.button('Put', board.card('Ann'))).toHaveCount(0);
        expect(await violations(page)).toEqual([]);
        const { clicks } = board;
        await expectShown(board, '5 before the merge', 12);
        await board.expectTruePicture(CART, { A: 'siblings', B: 'siblings', C: 'siblings' });
        board.clicks = clicks;
        await board.send('Ann', /^Merge into/, 'It replaces the 2 siblings.');
        await board.expectTruePicture(CART, CURRENT);
        const [merge, ...others] = (await board.state()).nodes.C?.keys[CART] ?? [];
        expect([String(merge?.value).split(', ').sort(), others]).toEqual([['eggs', 'milk'], []]);
        await expectShown(board, 5, 12);
      });

      test('row 6: gossip, around a kill and a write', async ({ page }) => {
        const board = await Whiteboard.open(page, engine);
        const exchange = page.locator('.board-exchange').first();
        await expect(exchange).toBeAttached();
        await board.act('C', 'Kill C');
        await expect(board.caption).toContainText('C is down, but nobody is told');
        await expect(exchange).toBeAttached();
        await expect(suspicions(page)).toHaveCount(5, SLOW);
        const nodes = Object.values((await board.state()).nodes);
        expect(nodes.filter(({ suspects }) => suspects?.includes('C'))).toHaveLength(5);
        await board.send('Ann', 'Put', 'D keeps a hint for C');
        await expect(exchange).toBeAttached();
        // Only the clicks that reveal gossip count.
        board.takeClicks();
        await expectShown(board, 6, 0);

        const hasLeftTooEarly = page.locator('svg.ring').evaluate(async (ring) => {
          const has = (selector: string) => ring.querySelector(selector) !== null;
          while (has('[aria-label="D suspects C"]')) await new Promise(requestAnimationFrame);
          return !has('.label[data-of="D"].is-hint');
        });
        await board.button('Restart C').click();
        expect(await hasLeftTooEarly).toBe(false);
        // On workerd, anti-entropy can be quicker than the handoff.
        const handoff = 'D has delivered a hinted replica';
        const repair = engine === WORKERD ? RegExp(`${handoff}|Anti-entropy repaired C`) : handoff;
        await expect(board.caption).toContainText(repair, SLOW);
        await expect(page.getByTestId('live')).toContainText(repair);
        await expect(suspicions(page)).toHaveCount(0, SLOW);
        await board.expectTruePicture(CART, CURRENT);
      });
    });
  }
}
