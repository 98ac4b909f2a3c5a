/** Faults that a lesson or the first minute did not plan. The unit tests try every one. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations, Playground } from '../support/page';

/** In lesson 1, step 3, A has sent Ann's write to B and C by then, and has no acknowledgement. */
const MID_WRITE_MS = 11;
const TIMED_OUT = /Ann’s write timed out\. Yet A, B and C store it\. The timeout means “unknown”/;

const accountIn = (page: Page) => page.getByTestId('account');

async function killCoordinator(page: Page, isPresented: boolean): Promise<Playground> {
  await animations(page, 'hold');
  await page.goto('/?lesson=1&step=3&screen=3');
  const ring = new Playground(page);
  if (isPresented) await ring.button('Present').click();
  await page.getByRole('button', { name: /It forwards the write/ }).click();
  await ring.advance(MID_WRITE_MS);
  await animations(page, 'skip');
  await ring.act('A', 'Kill A');
  await expect(page.getByRole('heading', { name: 'What if A is down?' })).toBeVisible();
  await expect(accountIn(page)).toHaveText(TIMED_OUT);
  return ring;
}

test('in a presented step, a killed coordinator gets an account, and the clicker returns', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const ring = await killCoordinator(page, true);
  await expect(page.locator('.announcer')).toContainText('Ann should read the cart');
  expect(await violations(page)).toEqual([]);
  await ring.button('Read the cart').click();
  await expect(accountIn(page)).toContainText('So Ann’s write took effect');
  await page.keyboard.press('PageDown');
  await expect(ring.node('A')).toHaveAccessibleName(/, up,/);
  await expect(page.getByRole('heading', { name: 'What does D do with the write?' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.choice.true')).toContainText('It forwards the write');
});

test('on a phone, a detour’s ways on are in sight, and a reload leaves it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const ring = await killCoordinator(page, false);
  for (const label of ['Read the cart', 'Read, then retry', 'Restart A', 'Back to step 3'])
    await expect(ring.button(label)).toBeInViewport({ ratio: 1 });
  await page.reload();
  await expect(page.locator('.choice.true')).toContainText('It forwards the write');
  await expect(ring.node('A')).toHaveAccessibleName(/, up,/);
});

test('on a phone, one click after a rejection saves the write', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/?lesson=2&step=2');
  const ring = new Playground(page);
  await ring.act('A', 'Kill A');
  await expect(accountIn(page)).toContainText('was rejected');
  await expect(accountIn(page)).toBeInViewport({ ratio: 1 });
  for (const label of ['Try again through B', 'Restart C', 'Restart A', 'Back to step 2'])
    await expect(ring.button(label)).toBeInViewport({ ratio: 0.99 });
  await ring.button('Try again through B').click();
  await expect(accountIn(page)).toContainText('Ann’s write succeeded');
  await expect(page.getByRole('img', { name: /^Ann/ })).toHaveAccessibleName(/eggs.*Saved/);
});

test('the first minute says so if its account cannot be downloaded', async ({ page }) => {
  await page.route(/later-account/, (route) => route.abort());
  await page.goto('/');
  const ring = new Playground(page);
  await ring.button('Add milk').click();
  await expect(ring.button('Kill C')).toBeVisible();
  await ring.act('B', 'Lose the disk');
  await expect(page.getByTestId('caption')).toContainText('could not be loaded');
});

test('a step is paused and continued by its button, and by Space', async ({ page }) => {
  await animations(page, 'hold');
  await page.goto('/?lesson=3');
  const ring = new Playground(page);
  await ring.button('Next').click();
  await page.getByRole('button', { name: /D delivers its copy/ }).click();
  await ring.button('Continue').click();
  await page.locator('.guide').focus();
  await page.keyboard.press('Space');
  await expect(ring.button('Continue')).toBeVisible();
  await expect(ring.button('To the end')).toBeVisible();
});

test('Why? shows the account above its chain', async ({ page }) => {
  const ring = await Playground.open(page);
  const script = [
    { at_ms: 10, put: { key: 'cart:ann', value: 'milk', via: 'A', client: 'Ann' } },
    { at_ms: 30, crash: { node: 'A' } },
  ];
  const config = {
    partitioning: { strategy: 1, tokens_per_node: 1 },
    network: { latency_ms: [40, 50] },
  };
  await ring.at(
    { version: 1, until_ms: 9000, seed: 'teal-15941', config: { nodes: 6, ...config }, script },
    3000,
  );
  await page.getByRole('tab', { name: 'Request' }).click();
  await page
    .getByRole('button', { name: /^Why\?/ })
    .first()
    .click();
  await expect(accountIn(page)).toHaveText(TIMED_OUT);
  await expect(page.getByRole('list', { name: 'Why' }).getByRole('listitem').first()).toBeVisible();
});
