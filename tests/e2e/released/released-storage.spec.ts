/** What earlier releases stored in the browser still opens. Samples are named by their commit or version. */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, type Page, test } from '@playwright/test';
import { face, viewButton } from '../support/page';
import { Whiteboard } from '../support/whiteboard';

const samples = JSON.parse(
  readFileSync(
    new URL('../../fixtures/released/browser/browser-storage.json', import.meta.url),
    'utf8',
  ),
);

const whiteboardFile = new URL('../../fixtures/whiteboard-storage.json.gz', import.meta.url);
samples['0.14.0'] = JSON.parse(gunzipSync(readFileSync(whiteboardFile)).toString());

async function visit(page: Page, release: string, address: string): Promise<void> {
  await page.addInitScript((sample) => {
    Object.assign(localStorage, sample.localStorage);
    Object.assign(sessionStorage, sample.sessionStorage);
  }, samples[release]);
  await page.goto(address);
}

test('a lesson from before the revision resumes with its answer', async ({ page }) => {
  await visit(page, '4f61944', '/');
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await expect(lesson).toContainText('Step 2 of 6');
  await expect(lesson).toContainText('Right: A and B.');
  await page.keyboard.press('PageDown');
  await expect(lesson).toContainText('Step 3 of 6');
  await page.getByRole('button', { name: /^Course/ }).click();
  await expect(page.getByRole('button', { name: /Sloppy quorum.*started/ })).toBeVisible();
});

test('puzzle scores and the draft of the lab open', async ({ page }) => {
  await visit(page, '3a9fe5c', '/');
  await page.goto('/?view=puzzles');
  await expect(page.getByRole('button', { name: /No quorum.*Solved with 2/ })).toBeVisible();
  await page.goto('/?lab=cart');
  await expect(page.getByRole('textbox', { name: 'Your code' })).toContainText('Zoë’s draft');
});

test('the lesson and the scenario that f505fc1a stored beside its shop open', async ({ page }) => {
  await visit(page, 'f505fc1a', '/?explore');
  await page.getByRole('button', { name: /^Course/ }).click();
  await page.getByRole('button', { name: 'Scenarios', exact: true }).click();
  await page.getByRole('button', { name: 'Zoë’s ring', exact: true }).click();
  await expect(page.locator('[data-node]')).toHaveCount(3);
  await page.getByRole('button', { name: /^Course/ }).click();
  await page.getByRole('button', { name: /^Continue/ }).click();
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Step 3 of 9');
});

for (const commit of ['68ead2fd', 'bcff4fa6', 'f505fc1a']) {
  test(`the shop that ${commit} stored resumes at its time and view`, async ({ page }) => {
    await visit(page, commit, '/?explore');
    // A tab gets a new release by a reload. A newly entered address starts a new shop.
    await page.reload();
    await expect(viewButton(page)).toContainText('Membership');
    const state = await face(page, (it) => it.state());
    expect(state).toMatchObject({ now_ms: 12_000, nodes: { E: { state: 'crashed' } } });
  });
}

test('a whiteboard and a lesson’s copy that 0.14.0 stored both resume', async ({ page }) => {
  const board = Whiteboard.on(page);
  const stored = async (key: string) =>
    Object.values((await board.state()).nodes).flatMap(({ keys }) => keys?.[key] ?? []);
  await visit(page, '0.14.0', '/?whiteboard');
  await page.reload();
  await expect(board.button('zoë', board.table)).toBeVisible();
  expect(await stored('zoë')).toContainEqual(expect.objectContaining({ value: 'olives' }));
  // Both have one address, so the entry of the tab's history names the copy.
  await page.evaluate((entry) => history.replaceState(entry, ''), samples['0.14.0'].entry);
  await page.reload();
  await expect(board.button('apple', board.table)).toBeVisible();
  expect(await stored('apple')).toContainEqual(expect.objectContaining({ value: 'red' }));
  await board.button('Back to lesson 2').click();
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Step 3 of');
});

test('a link to a whiteboard of 0.14.0 opens with its key', async ({ page }) => {
  const board = Whiteboard.on(page);
  await page.goto(samples['0.14.0'].link);
  await expect(board.button('zoë', board.table)).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
});
