/** Undo, Redo and the stored boards, by real clicks and keys. shell/whiteboard-history.test.ts has the walk. */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations } from '../support/page';
import { Whiteboard } from '../support/whiteboard';

test('a board outlives its tab, and returns from the list and from a file', async ({ context }) => {
  const first = await context.newPage();
  await animations(first, 'skip');
  const sunday = await Whiteboard.open(first);
  await sunday.type('Ann', 'Key', 'pear');
  await sunday.send('Ann', 'Put', 'write of pear');
  await sunday.press('R = 1');
  await first.keyboard.press('ControlOrMeta+z');
  await expect(sunday.caption).toHaveText('You undid the change to R = 1.');
  await first.keyboard.press('ControlOrMeta+z');
  await expect(sunday.caption).toHaveText('You undid Ann’s write of pear.');
  await expect(sunday.card('Ann').getByLabel('Key')).toHaveValue('pear');
  await first.keyboard.press('ControlOrMeta+Shift+z');
  await expect(sunday.caption).toHaveText('You redid Ann’s write of pear.');
  await first.keyboard.press('Control+y');
  await expect(sunday.button('R = 1')).toHaveAttribute('aria-pressed', 'true');
  await first.close();

  const page = await context.newPage();
  await animations(page, 'skip');
  const board = await Whiteboard.open(page);
  const pear = board.button('pear', board.table);
  await expect(pear).toBeHidden();
  await board.press('Continue pear');
  await expect(pear).toBeVisible();
  await expect(board.button('R = 1')).toHaveAttribute('aria-pressed', 'true');
  await board.press('Share');
  const saving = page.waitForEvent('download');
  await board.press('Save run');
  const file = await (await saving).path();
  await page.keyboard.press('Escape');

  await board.startOver(4);
  await expect(page.locator('.ring .node')).toHaveCount(4);
  await board.press('Boards');
  const list = page.getByRole('dialog', { name: 'Boards' });
  await list.getByLabel('Name').fill('<b>Monday</b>');
  await board.button('Copy', list).click();
  await expect(list.getByRole('group')).toHaveCount(2);
  expect(await violations(page)).toEqual([]);
  const copy = list.getByRole('group', { name: '<b>Monday</b> (copy)' });
  await board.button('Delete', copy).click();
  await board.button('Delete for good', copy).press('Enter');
  await board.button('Open', list).click();
  await expect(pear).toBeVisible();
  await expect(page.locator('.ring .node')).toHaveCount(6);

  // This board waits behind the list of scenarios, so it has to differ from the file.
  await board.press('R = 3');
  await expect(board.caption).toContainText('R = 3');
  await page.goto('/?scenarios');
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: /^Open a file/ }).click();
  await (await choosing).setFiles(file);
  await expect(board.button('R = 1')).toHaveAttribute('aria-pressed', 'true');
  await board.press('Undo');
  await expect(board.caption).toHaveText('You undid Ann’s write of pear.');
});

test('another setting replays the actions, and one click lists what differs', async ({ page }) => {
  await animations(page, 'skip');
  const board = await Whiteboard.open(page);
  await board.act('B', 'Kill B');
  await board.act('C', 'Kill C');
  await board.send('Ann', 'Put', 'succeeded');
  await board.press('Settings');
  await page.getByRole('dialog').getByLabel('quorum').selectOption('strict');
  await board.press('Apply');
  await expect(board.caption).toContainText('1 request ended differently');
  await board.press('List the differences');
  await expect(page.locator('.board-differences')).toContainText(
    /Ann’s write of cart:ann (failed|timed out)\. Before, it succeeded\./,
  );
  await board.press('Undo');
  await expect(board.card('Ann')).toContainText('Saved');
});
