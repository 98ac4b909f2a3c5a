/** The simulated whiteboard's clock, Undo and settings, with animations on. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { expectLegible, PROJECTOR } from '../support/drawing';
import { face } from '../support/page';
import { SLOW, Whiteboard } from '../support/whiteboard';

test.use({ viewport: PROJECTOR });

const CART = 'cart:ann';

/** Presses Tab until a control has the focus. */
async function tabTo(page: Page, control: Locator): Promise<void> {
  for (let i = 0; i < 60; i++) {
    if (await control.evaluate((one) => one.matches(':focus'))) return;
    await page.keyboard.press('Tab');
  }
  throw new Error('Tab does not reach the control.');
}

test('a request during a pause goes hop by hop, and a fault hits it', async ({ page }) => {
  const board = await Whiteboard.open(page);
  await board.button('Pause').click();
  await board.send('Bob', 'Put', 'B coordinates Bob’s write');
  const { now_ms } = await board.state();
  await expect(board.button('Play')).toBeVisible();
  await expect(board.button('Next hop')).toBeEnabled();
  expect((await board.state()).now_ms).toBe(now_ms);
  await board.button('Next hop').click();
  await expect.poll(() => board.row(CART)).toEqual({ A: 'current', B: 'current', C: 'current' });
  await expect(board.card('Bob')).toContainText('Saving…');
  await expectLegible(page, 'hop');
  await board.act('B', 'Kill B');
  await expect(board.card('Bob')).toContainText('B is down.');
  await board.button('Play').click();
  await expect(board.caption).toContainText(/Bob’s write timed out\. Yet .*“unknown”/, SLOW);
  await expectLegible(page, 'account');
  await board.button('Use A', board.card('Bob')).click();
  await board.send('Bob', 'Get', 'returned “jam”');
});

test('by keyboard: a write, a kill, Skip, a partition, the open node and Undo', async ({
  page,
}) => {
  const board = await Whiteboard.open(page);
  const press = async (control: Locator, ...keys: string[]): Promise<void> => {
    await tabTo(page, control);
    for (const key of keys) await page.keyboard.press(key);
  };
  await press(board.card('Ann').getByLabel('Value'), 'Enter');
  await expect(page.getByTestId('live')).toContainText('A, B and C store it', SLOW);
  await press(board.node('A'), 'ArrowRight', 'ArrowRight', 'Enter');
  await expect(board.button('Kill C')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByText('Sped up 3×')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('live')).toContainText('has decided by itself to suspect it');
  await press(board.button('Partition…'), 'Enter');
  await press(
    board.button('A', page.getByRole('form', { name: 'Partition' })),
    'Enter',
    'Tab',
    'Enter',
  );
  await press(board.button('Partition'), 'Enter');
  await expect(board.caption).toContainText('separates A and B from C, D, E and F');
  await expect(board.button('Partition…')).toBeFocused();
  await press(board.button('Inside A'), 'Enter');
  await expect(page.getByRole('table', { name: 'Heartbeats' })).toContainText('C suspected');
  await board.button('More', board.card('Ann')).press('Enter');
  expect(await violations(page)).toEqual([]);
  await expectLegible(page, 'partition');
  await press(board.button('Undo'), 'Enter');
  await expect(board.caption).toHaveText('You undid the partition.');
  await page.keyboard.press('Enter');
  await expect(board.node('C')).toHaveAccessibleName(/up/);
  expect(JSON.parse(await face(page, (it) => it.scenario())).script).toHaveLength(1);
});

test('eight keys, a removal and twelve nodes stay legible, also after a reload', async ({
  page,
}) => {
  const board = await Whiteboard.open(page);
  const keys = [CART, 'apple', 'zebra', 'pear', 'user:17', '<b>x</b>', 'plum', 'session'];
  await face(page, (it) => it.pause());
  for (const key of keys) {
    await board.type('Ann', 'Key', key);
    await board.send('Ann', 'Put', `write of ${key}`);
  }
  await face(page, async (it) => it.seek((await it.state()).now_ms + 1000));
  await expect(board.table.getByRole('rowheader')).toHaveText(keys);
  await expect(page.locator('.label[data-of="Hash"]')).toHaveCount(8);
  await expectLegible(page, 'eight-keys');
  const place = await board.placeOf(board.node('A'));
  await board.act('E', 'Remove from the ring…');
  await board.button('Remove E for good').press('Enter');
  await face(page, async (it) => it.seek((await it.state()).now_ms + 20_000));
  await expect(board.caption).toContainText(/E leaves the ring\..* zebra/);
  expect(await board.placeOf(board.node('A'))).toEqual(place);
  await expectLegible(page, 'removal');
  await board.startOver(12);
  await board.send('Ann', 'Put', 'write of cart:ann');
  await board.press('R = 3');
  await page.reload();
  await expect(board.button('R = 3')).toHaveAttribute('aria-pressed', 'true');
  await expect(board.card('Ann')).toContainText('Saved');
  expect((await board.placeOf(board.node('L'))).radius).toBe(place.radius);
  await expectLegible(page, 'twelve-nodes');
  await board.startOver(6);
  await expect(board.table.getByRole('rowheader')).toHaveText([CART]);
  await expect(board.button('R = 2')).toHaveAttribute('aria-pressed', 'true');
});
