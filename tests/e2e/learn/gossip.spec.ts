/** Gossip in the first minute, with real clicks and animations on. `tests/screen` judges its words. */

import { expect, type Page, test } from '@playwright/test';
import { expectLegible, LAPTOP, LOW_PHONE } from '../support/drawing';
import { duringWrite, timeOf } from '../support/moment';
import { animations, face, Playground } from '../support/page';

const SLOW = { timeout: 90_000 };
const SUSPECTED = /^Gossip brought no news of C for 10 s/;

const caption = (page: Page) => page.getByTestId('caption');
const suspicions = (page: Page) => page.locator('.detection .suspicion');
const digestOf = (page: Page) => face(page, (it) => it.digest());

async function withMilk(page: Page): Promise<Playground> {
  await page.goto('/');
  const ring = new Playground(page);
  await ring.button('Add milk').click();
  await expect(ring.button('Kill C')).toBeVisible(SLOW);
  return ring;
}

/** Pauses the passage once a node's news is a second old. A loaded machine could miss a click's moment. */
async function pauseInPassage(ring: Playground): Promise<void> {
  const { page } = ring;
  await ring.button('Kill C').evaluate((button: HTMLElement) => {
    const root = button.getRootNode() as ShadowRoot;
    const observer = new MutationObserver(() => {
      if (!root.querySelector('.news-age:not([aria-label$=" 0 s old"])')) return;
      observer.disconnect();
      Reflect.set(globalThis, 'dynamoAnimations', 'hold');
    });
    observer.observe(root, { subtree: true, attributes: true, childList: true });
  });
  await ring.button('Kill C').click();
  await page.waitForFunction('globalThis.dynamoAnimations === "hold"');
  await expect(page.getByText(/^Sped up 1\.\d×$/)).toBeVisible();
  await ring.button('Pause').click();
  await expect(ring.button('Continue')).toBeVisible();
  await page.evaluate('delete globalThis.dynamoAnimations');
}

test('a passage can be paused, and ends in the same state if it is skipped', async ({ page }) => {
  const ring = await withMilk(page);
  await pauseInPassage(ring);
  await expect(caption(page)).toContainText('C is down, but nobody is told');
  await expect(page.locator('.detection .news-age')).toHaveCount(5);
  await expect(page.locator('.detection .exchange').first()).toBeAttached();
  const paused_ms = await timeOf(page);
  await expectLegible(page, 'passage');
  expect(await timeOf(page)).toBe(paused_ms);
  await ring.button('Continue').click();
  await expect(caption(page)).toHaveText(SUSPECTED, SLOW);
  await expect(ring.button('Add eggs')).toBeFocused();
  const played = [await timeOf(page), await digestOf(page)];

  await ring.button('Start over').click();
  await ring.button('Add milk').click();
  await pauseInPassage(ring);
  await ring.button('Skip').click();
  await expect(caption(page)).toHaveText(SUSPECTED);
  await expect(suspicions(page)).toHaveText(Array(5).fill('C?'));
  expect([await timeOf(page), await digestOf(page)]).toEqual(played);
  await expect(ring.button('Add eggs')).toBeFocused();
});

test('a passage follows the kill from a menu, and not a script’s', async ({ page }) => {
  await animations(page, 'skip');
  const ring = await withMilk(page);
  const killed_ms = await timeOf(page);
  await face(page, (it) => it.command({ crash: { node: 'C' } }));
  await expect(caption(page)).toHaveText('C is down. Can Ann still add to her cart?');
  await expect(ring.button('Add eggs')).toBeVisible();
  expect(await timeOf(page)).toBeCloseTo(killed_ms);

  await ring.act('C', 'Restart C');
  await expect(ring.button('Kill C')).toBeVisible();
  await ring.act('E', 'Kill E');
  await expect(suspicions(page)).toHaveText(Array(5).fill('E?'));
});

test('a reload returns into the passage, and a clicker skips it', async ({ page }) => {
  const ring = await withMilk(page);
  await pauseInPassage(ring);
  await animations(page, 'hold');
  await page.reload();
  await expect(ring.button('Continue')).toBeVisible(SLOW);
  await expect(page.locator('.detection .news-age')).toHaveCount(5);
  await page.keyboard.press('PageDown');
  await expect(ring.button('Pause')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toHaveText(SUSPECTED);
});

for (const size of [LAPTOP, LOW_PHONE]) {
  test(`one frame has a dead replica, its suspicions and a hint at ${size.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.emulateMedia({ reducedMotion: size === LAPTOP ? 'no-preference' : 'reduce' });
    const ring = await withMilk(page);
    await ring.button('Kill C').click();
    await expect(caption(page)).toHaveText(SUSPECTED, SLOW);
    await duringWrite(ring.button('Add eggs'), 15, 'Space');
    await expect(ring.button('Continue')).toBeVisible();
    await expect(caption(page)).toContainText('A suspects C, so it skips C');
    await expect(ring.node('C')).toHaveAccessibleName(/crashed|down/);
    await expect(suspicions(page)).toHaveCount(5);
    await expectLegible(page, 'hint-in-flight');
  });
}

test('no mark covers a card or a word, whichever replica is killed', async ({ page }) => {
  await animations(page, 'skip');
  await page.goto('/');
  const ring = new Playground(page);
  for (const size of [LAPTOP, LOW_PHONE]) {
    await page.setViewportSize(size);
    for (const node of 'ABC') {
      await ring.button('Add milk').click();
      await expect(ring.button('Kill C')).toBeVisible();
      await ring.act(node, `Kill ${node}`);
      for (const name of ['Add eggs', /^Kill . too$/, 'Add jam', 'Restart both', 'Start over']) {
        await expect(ring.button(name === 'Start over' ? 'Take the course' : name)).toBeVisible();
        await expectLegible(page, `${node}-${name}`.replace(/\W+/g, '-'));
        await ring.button(name).click();
      }
    }
  }
});
