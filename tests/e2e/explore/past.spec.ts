/** What happened long ago, and what was counted, is a click away. */

import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { face, Playground, speedSlider } from '../support/page';

const scenario = (name: string) =>
  JSON.parse(
    readFileSync(new URL(`../../../www/content/scenarios/${name}.json`, import.meta.url), 'utf8'),
  );

test('Why has an answer for a request that the log has long forgotten', async ({ page }) => {
  const ring = await Playground.open(page);
  const story = { ...scenario('figure-3'), until_ms: 3_600_000 };
  await ring.at(story, 3_000_000);
  await page.getByRole('tab', { name: 'Request', exact: true }).click();
  await ring.button('both').click();
  await page.getByRole('button', { name: 'Why? did both end this way' }).click();
  const why = page.getByRole('region', { name: 'Why' }).getByRole('listitem');
  await expect(why.first()).toContainText(/writes .* to cart:ann via B/);
  await expect(why.last()).toContainText('returned 2 concurrent versions');
});

test('a count leads to the stale read, which looks stale', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(scenario('sloppy-stale-read'), 30_000);
  const checks = page.getByRole('region', { name: 'Checks' });
  await checks.getByRole('heading').click();
  await checks.getByRole('button', { name: 'Stale' }).click();
  await expect(page.getByRole('tab', { name: 'Request', exact: true })).toHaveAttribute(
    'aria-selected',
    'true',
  );
  await expect(page.getByRole('tabpanel')).toContainText('this read missed an acknowledged write');
  await expect(page.locator('.stale .card')).toBeVisible();
  expect((await face(page, (face) => face.state())).now_ms).toBeLessThan(5000);
});

test('a scenario opens on its key, and merged versions are a fork', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(scenario('figure-3'), 9900);
  const panel = page.getByRole('tabpanel');
  await expect(panel.getByRole('heading', { name: 'cart:ann' })).toBeVisible();
  const fork = panel.getByRole('listitem').filter({ hasText: 'both superseded by' });
  await expect(fork.locator('.gone')).toHaveCount(2);
  const [one, other] = await Promise.all(
    [0, 1].map((i) => fork.locator('.gone').nth(i).boundingBox()),
  );
  expect(one?.y).toBe(other?.y);
});

test('on a phone the pace is one tap away, and the ring can have the page', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const ring = await Playground.openRunning(page);
  await speedSlider(page);
  const pace = ring.button('auto speed');
  await pace.click();
  await expect(pace).toHaveAttribute('aria-pressed', 'true');
  const wide = async () => (await page.locator('.ring .band').boundingBox())?.width ?? 0;
  const before = await wide();
  await ring.button('Details').click();
  await expect.poll(wide).toBeGreaterThan(before * 1.2);
  await page.getByRole('tab', { name: 'Ann', exact: true }).click();
  await expect(ring.button('Put')).toBeVisible();
});
