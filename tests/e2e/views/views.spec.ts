/** The views of a run: chosen from a menu by pointer and by keyboard, and in a link. */

import { expect, test } from '@playwright/test';
import { type Face, Playground, showView, viewButton } from '../support/page';

for (const width of [1440, 1280, 720, 390]) {
  test(`at ${width} pixels the menu shows a view, and the ring comes back`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    const ring = await Playground.open(page);
    await showView(page, 'Tables');
    await expect(page.getByRole('region', { name: 'As tables' })).toBeVisible();
    await expect(ring.node('A')).toHaveCount(0);
    // What is done beside the view is done all the same.
    await expect(ring.sentence).toBeVisible();
    await showView(page, 'Ring');
    await expect(ring.node('A')).toBeVisible();
    await ring.node('A').click();
    await expect(ring.button('Kill A')).toBeVisible();
  });
}

test('arrows move through the menu, and Escape closes it', async ({ page }) => {
  const ring = await Playground.open(page);
  await viewButton(page).press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await expect(ring.button(/^Sequence /)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(viewButton(page)).toBeFocused();
  await expect(viewButton(page)).toHaveText('View: Ring');
  await expect(ring.button(/^Sequence /)).toBeHidden();
});

test('the menu lists six views, and folds the rest unless one of them is shown', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  const names = page.locator('.view-list b:visible');
  await viewButton(page).press('Enter');
  await expect(names).toHaveText([
    'Ring',
    'Sequence',
    'Versions',
    'Merkle',
    'Membership',
    'Compare',
  ]);
  for (let i = 0; i < 7; i++) await page.keyboard.press('ArrowDown');
  for (const key of ['Enter', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(viewButton(page)).toHaveText('View: History');
  await page.reload();
  await viewButton(page).click();
  await expect(ring.button(/^History /)).toBeVisible();
  await ring.button(/^Ring /).click();
  await viewButton(page).click();
  await expect(names).toHaveCount(6);
});

test('a link opens with the view that it was made in', async ({ page, context }) => {
  await Playground.open(page);
  await showView(page, 'Tables');
  await page.getByRole('button', { name: 'Share' }).click();
  const field = page.getByRole('textbox', { name: 'link to this moment' });
  await expect(field).toHaveValue(/#run=1\./);
  const other = await context.newPage();
  await other.goto(await field.inputValue());
  await expect(viewButton(other)).toHaveText('View: Tables');
  await expect(other.getByRole('table', { name: /^Ring/ })).toBeVisible();
  const scenario = await other.evaluate(() => {
    const host = document.querySelector('dynamo-playground');
    return (host as unknown as { playground: Face }).playground.scenario();
  });
  expect(JSON.parse(scenario).version).toBe(1);
});
