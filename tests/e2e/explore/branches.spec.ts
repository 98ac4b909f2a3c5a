/** Other futures: each in a lane of its own, a click away, and never lost. */

import { expect, type Page, test } from '@playwright/test';
import { face, newSeed, Playground } from '../support/page';
import { lessonNumber, Reader } from '../support/reader';
import { STORY } from '../support/runs';
import { shownText } from '../support/text';

/** Played to its end, and then somebody kills D in its past. Answers the old future's digest. */
async function parted(page: Page): Promise<string> {
  const ring = await Playground.open(page);
  await ring.at(STORY, 9500);
  const old = await face(page, (face) => face.digest());
  await face(page, (face) => face.seek(1500));
  await face(page, (face) => face.command({ crash: { node: 'D' } }));
  return old;
}

const lanes = (page: Page) =>
  page.getByRole('group', { name: 'Earlier runs' }).getByRole('button', { name: /^with/ });
const isDown = (page: Page) =>
  expect(page.getByRole('button', { name: /^Node D,/ })).toHaveAccessibleName(/crashed/);
const isUp = (page: Page) =>
  expect(page.getByRole('button', { name: /^Node D,/ })).toHaveAccessibleName(/up/);

test('the old future keeps a lane from where the two part, and both are whole', async ({
  page,
}) => {
  const old = await parted(page);
  await expect(lanes(page)).toHaveText(['without “D crashed”']);
  await face(page, (face) => face.seek(9500));
  const branch = await face(page, (face) => face.digest());
  expect(branch).not.toBe(old);
  const track = await page.getByRole('slider', { name: 'Moment' }).boundingBox();
  const line = await page.locator('.branch i').boundingBox();
  const share = ((line?.x ?? 0) - (track?.x ?? 0)) / (track?.width ?? 1);
  // 1.5 s of the 16 that the lanes show.
  expect(share).toBeCloseTo(1.5 / 16, 1);
  await lanes(page).click();
  await isUp(page);
  expect(await face(page, (face) => face.digest())).toBe(old);
  await expect(lanes(page)).toHaveText(['with “D crashed”']);
  await lanes(page).click();
  await isDown(page);
  expect(await face(page, (face) => face.digest())).toBe(branch);
});

test('a reload in the past loses neither what was to come nor the other future', async ({
  page,
}) => {
  const old = await parted(page);
  await face(page, (face) => face.seek(9500));
  const branch = await face(page, (face) => face.digest());
  await face(page, (face) => face.seek(1600));
  await page.reload();
  await isDown(page);
  await expect(page.locator('.later .mk')).toHaveCount(1);
  await face(page, (face) => face.seek(9500));
  expect(await face(page, (face) => face.digest())).toBe(branch);
  await lanes(page).click();
  await isUp(page);
  expect(await face(page, (face) => face.digest())).toBe(old);
});

test('the browser’s Back leads to the run before, and Forward to the one after', async ({
  page,
}) => {
  const old = await parted(page);
  await isDown(page);
  await page.goBack();
  await isUp(page);
  expect(await face(page, (face) => face.digest())).toBe(old);
  await page.goForward();
  await isDown(page);
  await newSeed(page);
  expect(await face(page, (face) => face.scenario())).not.toContain('heron-7');
  await page.goBack();
  await isDown(page);
  expect(await face(page, (face) => face.scenario())).toContain('heron-7');
});

test('who was a node of a real ring meanwhile finds every future again', async ({ page }) => {
  const old = await parted(page);
  await page.evaluate(() => {
    location.hash = `ring=teal.${'0'.repeat(32)}`;
  });
  await expect(shownText(page, /This tab is node A of/)).toBeVisible();
  // Playwright waits for a load, which a step within a page is not in every browser.
  await page.evaluate(() => history.back());
  await isDown(page);
  await lanes(page).click();
  await isUp(page);
  expect(await face(page, (face) => face.digest())).toBe(old);
});

test('a link brings the other future along', async ({ page, context }) => {
  const old = await parted(page);
  await page.getByRole('button', { name: 'Share' }).click();
  const field = page.getByRole('textbox', { name: 'link to this moment' });
  await expect(field).toHaveValue(/#run=1\./);
  const other = await context.newPage();
  await other.goto(await field.inputValue());
  await isDown(other);
  await expect(lanes(other)).toHaveText(['without “D crashed”']);
  await lanes(other).click();
  await isUp(other);
  expect(await face(other, (face) => face.digest())).toBe(old);
});

/** What somebody sees who opens the link to this moment. */
async function shared(page: Page): Promise<Page> {
  await page.getByRole('button', { name: 'Share' }).click();
  const field = page.getByRole('textbox', { name: 'link to this moment' });
  await expect(field).toHaveValue(/#run=1\./);
  const other = await page.context().newPage();
  await other.goto(await field.inputValue());
  return other;
}

test('a link opens with the tasks that are done', async ({ page }) => {
  const ring = await Playground.openTasks(page);
  await face(page, (face) => face.command({ crash: { node: 'C' } }));
  await ring.hurry();
  await ring.put('milk', 'A');
  const done = (of: Page) =>
    of.getByRole('list', { name: 'Tasks' }).getByRole('listitem').filter({ hasText: ', done' });
  await face(page, (face) => face.run());
  await expect(done(page)).toHaveCount(3, { timeout: 15_000 });
  await face(page, (face) => face.pause());
  const other = await shared(page);
  await expect(done(other)).toHaveCount(3);
  // It goes on there, from the fourth.
  await face(other, (face) => face.command({ restart: { node: 'C' } }));
  await face(other, (face) => face.run());
  await expect(done(other)).toHaveCount(4, { timeout: 15_000 });
});

test('a link out of a lesson opens the lesson at its step', async ({ page }) => {
  await Playground.open(page);
  await page.getByRole('button', { name: /^Course/ }).click();
  await page.getByRole('button', { name: /^1\. / }).click();
  const next = page.getByRole('region', { name: 'Lesson' }).getByRole('button', { name: 'Next' });
  await expect(next).toHaveAttribute('aria-disabled', 'false');
  await next.click();
  await new Reader(new Playground(page)).read(lessonNumber(1).guide[0]?.after);
  const where = page.getByRole('region', { name: 'Lesson' });
  await expect(where).toContainText('Step 2 of');
  const told = await where.locator('[data-announce]').first().innerText();
  const other = await shared(page);
  const there = other.getByRole('region', { name: 'Lesson' });
  await expect(there).toContainText('Step 2 of');
  await expect(there).toContainText(told.slice(0, 40));
});
