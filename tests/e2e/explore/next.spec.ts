/** Next: a run told beat by beat with one button, and a past that is never lost. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations, face, newSeed, Playground } from '../support/page';
import { STORY } from '../support/runs';

const now = async (page: Page): Promise<number> =>
  (await face(page, (face) => face.state())).now_ms;

/** Presses Next until the sentence says this, and answers how many times. */
async function nextUntil(ring: Playground, words: RegExp, most = 20): Promise<number> {
  for (let presses = 1; presses <= most; presses++) {
    await ring.button('Next').click();
    await expect(ring.button('Next')).toHaveAttribute('aria-busy', 'false', { timeout: 20_000 });
    if (words.test(await ring.sentence.innerText())) return presses;
  }
  throw new Error(`${most} beats, and none said ${words}`);
}

test('an animated step selects its key, is described, and ends paused', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(STORY, 0);
  await ring.button('Next').click();
  await expect(page.getByRole('tab', { name: 'Key' })).toHaveAttribute('aria-selected', 'true');
  await expect(ring.sentence).toContainText('write to cart:ann succeeded', { timeout: 15_000 });
  await expect(ring.button('Play')).toBeVisible();
  await expect(ring.button('Next')).toHaveAttribute('aria-busy', 'false');
  const stands = await now(page);
  expect(stands).toBeGreaterThan(1000);
  expect(stands).toBeLessThan(2000);
  await page.keyboard.press('PageDown');
  await expect(ring.sentence).toContainText('B crashed');
  expect(await now(page)).toBe(2000);
  await ring.button('Step back').click();
  await expect.poll(() => now(page)).toBe(stands);
});

test('the same beats end at the same moments, however fast somebody goes', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(STORY, 0);
  await ring.button('Next').click();
  await expect(ring.sentence).toContainText('write to cart:ann succeeded', { timeout: 15_000 });
  await expect(ring.button('Next')).toHaveAttribute('aria-busy', 'false');
  const slow = [await now(page), await face(page, (face) => face.digest())];
  await face(page, (face) => face.seek(0));
  await animations(page, 'hold');
  await ring.button('Next').click();
  // A second press goes to the beat's end.
  await ring.button('Next').click();
  await expect(ring.sentence).toContainText('write to cart:ann succeeded');
  expect([await now(page), await face(page, (face) => face.digest())]).toEqual(slow);
});

test('where nothing is to come the page says so, and an act makes a next beat', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await ring.button('Next').click();
  await expect(ring.sentence).toHaveText(/Nothing more happens until you act/);
  await animations(page, 'skip');
  await ring.put('milk', 'A');
  await ring.button('Next').click();
  await ring.responded('Saved');
});

test('who acts in the past can return to the old future, also after a reload', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(STORY, 9500);
  const old = await face(page, (face) => face.digest());
  await face(page, (face) => face.seek(1500));
  // What was played is still in sight, and the scenario's own lines stay in the branch.
  await expect(page.locator('.later .mk')).toHaveCount(1);
  await ring.node('D').click();
  await ring.button('Kill D').click();
  const script = JSON.parse(await face(page, (face) => face.scenario())).script;
  const moments = script.map((line: { at_ms: number }) => Math.round(line.at_ms));
  expect(moments).toEqual([1000, 2000, 9000, 1500]);
  const before = page.getByRole('group', { name: 'Earlier runs' });
  const back = before.getByRole('button', { name: 'without “D crashed' });
  await expect(back).toBeVisible();
  await page.reload();
  await expect(ring.node('D')).toHaveAccessibleName(/crashed/);
  await back.click();
  await expect(ring.node('D')).toHaveAccessibleName(/up/);
  expect(await face(page, (face) => face.digest())).toBe(old);
  await expect(before.getByRole('button', { name: 'with “D crashed' })).toBeVisible();
});

test('axe finds nothing where a past, a future and runs before are in sight', async ({
  page,
  browserName,
}) => {
  test.skip(browserName !== 'chromium', 'axe reads the same document anywhere');
  const ring = await Playground.open(page);
  await ring.at(STORY, 9500);
  await face(page, (face) => face.seek(1500));
  await face(page, (face) => face.command({ crash: { node: 'D' } }));
  await face(page, (face) => face.seek(9500));
  await face(page, (face) => face.seek(1600));
  await expect(page.locator('.later .mk')).toHaveCount(1);
  expect(await violations(page)).toEqual([]);
});

test('a new seed keeps the run before', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.put('milk', 'A');
  await newSeed(page);
  const back = page.getByRole('button', { name: 'A cart in six places', exact: true });
  await back.click();
  await ring.responded(/Saving|Saved/);
  expect(await face(page, (face) => face.scenario())).toContain('mallard-42');
});

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const) {
  test(`at ${width} by ${height} a whole story is told by Next alone`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const ring = await Playground.open(page);
    await ring.at(STORY, 0);
    await animations(page, 'skip');
    await nextUntil(ring, /read.* returned "milk"/);
    await nextUntil(ring, /Nothing more happens/);
  });
}
