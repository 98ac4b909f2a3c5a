/** Recoveries of real nodes. Its words are tested in tests/screen. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { Live, SLOW } from '../support/live';
import { LiveShop } from '../support/live-shop';
import { Machine } from '../support/nodes';

const status = (page: Page) => page.getByTestId('status');
const marks = (page: Page, mark: string) => page.locator(`.marks [data-mark="${mark}"]`);

async function killUnderLoad(board: Live): Promise<void> {
  const { page } = board;
  const live = new LiveShop(page);
  await board.useTool('Start the shoppers');
  await expect(marks(page, 'whole')).toHaveAttribute('data-count', '120', SLOW);
  await live.choose('C', 'Lose the disk');
  await expect(status(page)).toHaveText('Degraded');
  await expect(marks(page, 'short')).not.toHaveAttribute('data-count', '0', SLOW);
  await expect(page.locator('.ring .hints').first()).toBeVisible(SLOW);
  const shoppers = page.getByRole('group', { name: 'What shoppers saw' });
  await expect(shoppers).toContainText(/[1-9]\d* reads answered since the disk loss/, SLOW);
  await expect(live.caption).toBeInViewport({ ratio: 1 });
  await page.getByText('More actions').click();
  await page.getByRole('button', { name: 'Stop the shoppers' }).click();
  await live.press('Restart C');
  await expect(status(page)).toHaveText('Recovered', SLOW);
  await expect(marks(page, 'whole')).toHaveAttribute('data-count', '120');
}

test('a worker is killed under load, and every key recovers', async ({ page }) => {
  const live = await Live.open(page);
  await killUnderLoad(live);
  await expect(page).toHaveURL(/\?live=shop$/);
  const { nodes } = await live.state();
  expect(Object.values(nodes).flatMap(({ keys }) => Object.keys(keys))).toHaveLength(3 * 120);
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: /with 3 replicas$/ }).click();
  await expect(page.locator('.label.stored')).toHaveCount(3, SLOW);
  await page.getByRole('button', { name: 'Show all carts' }).click();
  await expect(marks(page, 'whole')).toHaveAttribute('data-count', '120', SLOW);
});

test('the same works on Durable Objects that the page watches', async ({ page }) => {
  const machine = new Machine();
  try {
    await killUnderLoad(await Live.open(page, (await machine.edge()).link));
    // A bookmark has only the ring's name.
    const bookmark = await LiveShop.open(await page.context().newPage(), page.url());
    await expect(bookmark.card('Edge').locator('.zone-node')).toHaveCount(6);
  } finally {
    await machine.end();
  }
});

test('the other nodes keep their colours when one is removed', async ({ page }) => {
  const live = await Live.open(page);
  const tints = async () => {
    const classes = await Promise.all(
      [...'BCDEF'].map((it) => live.node(it).getAttribute('class')),
    );
    return classes.map((one) => /tint-\S+/.exec(one ?? '')?.[0]);
  };
  const before = await tints();
  await live.choose('A', 'Remove from the ring');
  await live.press('Remove A');
  await expect(live.nodes).toHaveCount(5, SLOW);
  expect(await tints()).toEqual(before);
  expect(new Set(before).size).toBe(5);
});

test('a write that last write wins discards is named', async ({ page }) => {
  const live = await Live.open(page);
  await live.startOver({ Versioning: 'last write wins' });
  await expect(page.locator('.hosts')).toContainText(/last write wins/i, SLOW);
  await live.partition(['A', 'B']);
  await live.press('Add milk');
  await live.press('Bob adds eggs on the other side');
  await live.press('Heal the network');
  await expect(live.caption).toContainText(
    'Ann’s acknowledged write of “milk” for cart:ann is lost',
    SLOW,
  );
  await expect(status(page)).toHaveText('Recovered, 1 write discarded', SLOW);
});
