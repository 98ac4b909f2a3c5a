/** A teacher hands a board on: as a question for her students, and as a figure for her notes. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { LOW_PHONE, PROJECTOR } from '../support/drawing';
import { labelFaults } from '../support/labels';
import { SLOW, Whiteboard } from '../support/whiteboard';

const POLICY = "script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";

test.use({ viewport: PROJECTOR, permissions: ['clipboard-read', 'clipboard-write'] });

async function staleRead(page: Page): Promise<Whiteboard> {
  const board = await Whiteboard.open(page);
  await board.press('R = 1');
  await board.press('W = 1');
  await board.send('Ann', 'Put', 'A, B and C store it.');
  await board.act('C', 'Isolate');
  await board.type('Ann', 'Value', 'milk, <b>[[eggs]]');
  await board.send('Ann', 'Put', 'D keeps a hint for C');
  await board.via('Bob', 'C');
  await board.send('Bob', 'Get', 'That is stale');
  board.takeClicks();
  return board;
}

async function copied(board: Whiteboard, button: string): Promise<string> {
  await board.click(board.button(button));
  await expect(board.button('Copied')).toBeVisible();
  return board.page.evaluate(() => navigator.clipboard.readText());
}

test('a teacher has a question’s link within four clicks, and a student answers it on a phone @emulated', async ({
  page,
  browser,
}) => {
  const board = await staleRead(page);
  await board.click(board.button('Share'));
  await board.click(board.button('Ask a question'));
  await expect(page.getByRole('checkbox', { name: /^Bob reads/ })).toBeChecked();
  await board.click(page.getByLabel('Title'));
  await page.getByLabel('Title').fill('<i>Week 5</i>');
  expect(await violations(page)).toEqual([]);
  const link = await copied(board, 'Copy link');
  expect(board.takeClicks()).toBeLessThanOrEqual(4);

  const phone = await browser.newPage({ viewport: LOW_PHONE, hasTouch: true });
  await phone.goto(link);
  const lesson = phone.getByRole('region', { name: 'Lesson' });
  await expect(lesson).toContainText('<i>Week 5</i>');
  for (const text of ['N = 3', 'Ann writes “milk”', 'partition', 'hint for C']) {
    await expect(lesson).toContainText(text);
    await lesson.getByRole('button', { name: 'Next', exact: true }).tap(SLOW);
  }
  await expect(lesson).toContainText('What does Bob’s read return?');
  await expect(lesson).not.toContainText('stale');
  await lesson.getByRole('button', { name: /milk, <b>\[.\[eggs\]\]/ }).tap();
  await expect(lesson.getByRole('button', { name: /“milk”.*this happened/ })).toBeVisible(SLOW);
  await expect(lesson).toContainText('That is stale');
  await phone.close();
});

test('the picture alone is light and legible in a column, under the documented policy @emulated', async ({
  page,
}) => {
  const board = await staleRead(page);
  await board.click(board.button('Share'));
  await board.click(board.button('Light'));
  await page.getByRole('checkbox', { name: 'Picture alone' }).check();
  const embed = await copied(board, 'Copy embed');

  const headers = { 'Content-Security-Policy': POLICY };
  await page.route('**/*', async (route) => {
    if (route.request().url().endsWith('/notes'))
      return route.fulfill({ contentType: 'text/html', headers, body: embed });
    const response = await route.fetch();
    return route.fulfill({ response, headers: { ...response.headers(), ...headers } });
  });
  await page.setViewportSize({ width: 756, height: 720 });
  await page.goto('/notes');
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.label[data-of="D"]')).toContainText('hint for C');
  await expect(frame.locator('dynamo-playground')).toHaveAttribute('data-theme', 'light');
  await expect(frame.locator('button:visible, input:visible')).toHaveCount(0);
  expect((await frame.locator('.dial').boundingBox())?.width).toBeGreaterThan(350);
  await expect.poll(() => frame.locator('.stage').evaluate(labelFaults)).toEqual([]);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});
