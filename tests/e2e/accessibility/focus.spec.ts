/** A keyboard reaches Explore's faults quickly, and never loses its place. */

import { expect, type Page } from '@playwright/test';
import { test } from '../support/light';
import { Playground } from '../support/page';

async function openShop(page: Page): Promise<Playground> {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await expect(ring.button('Kill E')).toBeEnabled();
  return ring;
}

for (const [keys, result] of [
  ['Tab Enter Enter', /E is down/],
  ['Tab Tab Enter Enter Tab Enter', /is cut off/],
] as const) {
  test(`from Explore's start, ${keys} causes a fault`, async ({ page }) => {
    await openShop(page);
    for (const key of keys.split(' ')) await page.keyboard.press(key);
    await expect(page.getByTestId('sentence')).toContainText(result);
  });
}

test.use({ animationMode: 'play' });

test('a submitted form returns the focus to the button that opened it', async ({ page }) => {
  const ring = await openShop(page);
  await ring.unfold('More actions');
  for (const names of [
    ['Add a node…', 'Join'],
    ['Partition…', 'Side of node A', 'Partition'],
  ] as const) {
    for (const name of names) await ring.button(name).press('Enter');
    await expect(ring.button(names[0])).toBeFocused();
  }
});
