/** Rows 12 to 19: a lost hint and its repairs, a slow clock, a merge, a slow node, a one-way link and a small ring. */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { expectShown, SETTINGS } from '../support/rows';
import { SIMULATED, SLOW, Whiteboard, WORKERS } from '../support/whiteboard';

const CART = 'cart:ann';
const CURRENT = { A: 'current', B: 'current', C: 'current' };

async function toggle(board: Whiteboard, name: string): Promise<void> {
  await board.press(/^Settings/);
  await board.click(board.page.getByRole('switch', { name }));
  await board.page.keyboard.press('Escape');
}

/** Leaves C with an old value, and nobody with a hint for it. */
async function loseHint(board: Whiteboard): Promise<void> {
  await board.send('Ann', 'Put', 'A, B and C store it');
  await board.act('C', 'Kill C');
  await board.type('Ann', 'Value', 'milk, eggs');
  await board.send('Ann', 'Put', 'D keeps a hint for C');
  await board.act('D', 'Lose the disk');
  await expect(board.caption).toContainText('Its hint of cart:ann for C is gone', SLOW);
  // D may have sent the hint just before, and a restart of C at once would still receive it.
  const now = async () => (await board.state()).now_ms;
  const lostAt = await now();
  await expect.poll(now, SLOW).toBeGreaterThan(lostAt + 500);
  await board.act('C', 'Restart C');
}

async function showLostHint(board: Whiteboard): Promise<void> {
  await toggle(board, 'Anti-entropy');
  await loseHint(board);
  await expect(board.caption).toContainText(/nobody suspects it.* so it stays stale/, SLOW);
  await board.expectTruePicture(CART, { ...CURRENT, C: 'stale' });
}

const happened = (board: Whiteboard) =>
  board.page.getByRole('list', { name: 'What happened' }).getByRole('listitem');

async function latencyOf(board: Whiteboard): Promise<number> {
  const { latency_ms = NaN } = Object.values((await board.state()).ops).at(-1) ?? {};
  await board.show('Ann');
  const shown = Number.parseFloat(await board.card('Ann').locator('.key-time').innerText());
  expect(shown).toBeCloseTo(latency_ms, 0);
  return latency_ms;
}

for (const { name, use } of SETTINGS) {
  test.describe(name, () => {
    test.use(use);

    test('rows 12 and 13: a lost hint, and read repair', async ({ page }) => {
      const board = await Whiteboard.open(page);
      await showLostHint(board);
      await board.show('Ring');
      await expect(board.button(/^Settings/)).toContainText('anti-entropy off');
      await expectShown(board, 12, 13);

      await board.send('Ann', 'Get', /A (has )?updated C|[Rr]ead repair/);
      await board.expectTruePicture(CART, CURRENT);
      await expect(happened(board).filter({ hasText: 'Read repair updated C' })).toHaveCount(1);
      await expect(happened(board).filter({ hasText: 'was lost with its disk' })).toHaveCount(1);
      await expectShown(board, 13, 2);
      expect(await violations(page)).toEqual([]);
    });

    test('row 14: a Merkle tree', async ({ page }) => {
      const board = await Whiteboard.open(page);
      await board.pressData('Add 120 keys');
      await expect(board.caption).toContainText('The ring stores', SLOW);
      await showLostHint(board);
      board.takeClicks();
      await toggle(board, 'Anti-entropy');
      // The keys of the range of cart:ann are the only ones that A, B and C all store.
      const { A, B, C } = (await board.state()).nodes;
      const range = Object.keys(A?.keys ?? {}).filter((key) => B?.keys[key] && C?.keys[key]);
      const sent = `1 of the range’s ${range.length} keys`;
      await expect(board.caption).toContainText(`sent ${sent}`, SLOW);
      await board.expectTruePicture(CART, CURRENT);
      const { clicks } = board;
      await expectShown(board, 14, 3);
      board.clicks = clicks;
      await board.click(board.button('Show the trees', page.locator('.board-footer')));
      await expect(page).toHaveURL(/view=merkle/);
      await expect(board.caption).toContainText(`sends C ${sent}`);
      const trees = page.getByRole('region', { name: 'Merkle trees' });
      await expect(trees).toContainText('Leaves');
      expect(await trees.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
      expect(board.takeClicks()).toBeLessThanOrEqual(3);
    });

    test('row 15: last write wins, with a slow clock', async ({ page }) => {
      const board = await Whiteboard.open(page);
      await board.press('Settings');
      await board.choose(page.getByRole('dialog'), 'versioning', 'last write wins');
      await board.press('Apply');
      await expect(page.getByRole('dialog')).toBeHidden();
      await board.act('B', 'Set its clock back');
      await board.send('Ann', 'Put', 'A, B and C store it');
      await board.send('Bob', 'Put', 'Bob’s write was acknowledged, but it is lost. B’s clock');
      await expect(board.card('Bob')).toContainText('Saved');
      const { ops, nodes } = await board.state();
      const [ann = 0, bob = 0] = Object.values(ops).map((it) => it.versions?.[0]?.timestamp_ms);
      expect(nodes.C?.keys[CART]).toMatchObject([{ value: 'milk', timestamp_ms: ann }]);
      const times = (await board.caption.innerText()).match(/\d\d:\d\d:\d\d(\.\d+)?/g) ?? [];
      const [older = 0, newer = 0] = times.map((time) => Date.parse(`1970-01-01T${time}Z`));
      expect(Math.abs(newer - older - (ann - bob))).toBeLessThan(1000);
      await expect(page.locator('.label[data-of="C"]')).toContainText(times[1] ?? 'a time');
      await expectShown(board, 15, 10);
    });

    test('row 17: a slow node', async ({ page }) => {
      const board = await Whiteboard.open(page);
      await board.send('Ann', 'Put', 'A, B and C store it');
      const usual = await latencyOf(board);
      await board.act('C', 'Slow down');
      await board.send('Ann', 'Put', /write .*\(W\s=\s2\)/);
      expect(await latencyOf(board)).toBeLessThan(1.5 * usual);
      await board.press('W = 3');
      await board.send(
        'Ann',
        'Put',
        /A waited 250\sms for C, and then D acknowledged in its place/,
      );
      expect(await latencyOf(board)).toBeGreaterThan(250);
      await expectShown(board, 17, 6);
    });

    test('row 18: a link that fails one way', async ({ page }) => {
      const board = await Whiteboard.open(page);
      await board.press('Partition…');
      const form = page.getByRole('form', { name: 'Partition' });
      await board.click(board.button('C', form));
      await board.click(form.getByLabel('One way'));
      await board.press('Partition');
      await expect(page.getByRole('img', { name: /^\w suspects C$/ })).toHaveCount(5, SLOW);
      const others = Object.entries((await board.state()).nodes).filter(([node]) => node !== 'C');
      expect(others.map(([, { suspects }]) => suspects)).toEqual(others.map(() => ['C']));
      await expect(board.caption).toContainText('from C to A, B, D, E and F. C still hears');
      await expectShown(board, 18, 5);
    });

    for (const engine of [SIMULATED, WORKERS]) {
      test(`row 16 on ${engine.name}: a deleted item comes back`, async ({ page }) => {
        const board = await Whiteboard.open(page, engine);
        await board.type('Ann', 'Value', 'milk, eggs');
        await board.send('Ann', 'Put', 'A, B and C store it');
        await board.send('Bob', 'Get', 'Bob’s read of cart:ann returned “milk, eggs”');
        await board.type('Ann', 'Value', 'milk');
        await board.send('Ann', 'Put', /Ann’s write.*A, B and C store it/);
        await board.type('Bob', 'Value', 'milk, eggs, jam');
        await board.send('Bob', 'Put', '2 concurrent versions');
        await board.send('Ann', 'Get', 'returned 2 siblings');
        await board.send('Ann', /^Merge into/, 'But “eggs” came back: Ann had removed it');
        await board.expectTruePicture(CART, CURRENT);
        const [merge] = (await board.state()).nodes.C?.keys[CART] ?? [];
        expect(String(merge?.value).split(', ').sort()).toEqual(['eggs', 'jam', 'milk']);
        await expectShown(board, 16, 12);
      });

      test(`row 19 on ${engine.name}: fewer than N nodes`, async ({ page }) => {
        const board = await Whiteboard.open(page, engine);
        for (const node of 'FEDC') {
          await board.act(node, 'Remove from the ring…');
          await board.click(board.button(new RegExp(`^Remove ${node}`)));
          await expect(board.caption).toContainText(new RegExp(`${node} (leaves|has left)`), SLOW);
        }
        await expect(board.caption).toContainText(
          /each key has only 2 replicas instead of N\s=\s3. Once C has stopped, an R or W above 2 fails/,
        );
        await expect.poll(async () => (await board.state()).nodes.C?.state, SLOW).not.toBe('up');
        await board.press('W = 3');
        await board.send('Ann', 'Put', /Ann’s write (timed out|was rejected)|too few for/);
        await expect(board.card('Ann')).toContainText('Failed', SLOW);
        await expectShown(board, 19, 14);
      });
    }
  });
}

test('on workers, on a projector, the repair after a lost hint is named', async ({ page }) => {
  const board = await Whiteboard.open(page, WORKERS);
  await loseHint(board);
  const repair = happened(board).filter({ hasText: 'Anti-entropy repaired C’s replica' });
  await expect(repair).toHaveCount(1, SLOW);
  await board.expectTruePicture(CART, CURRENT);
});
