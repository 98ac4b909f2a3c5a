/** Typing through an input method, as for Japanese or Chinese. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { Playground } from '../support/page';

/** Starts a composition in a field, and presses Escape to cancel it. */
async function cancelComposition(page: Page, field: Locator): Promise<void> {
  await field.focus();
  const session = await page.context().newCDPSession(page);
  await session.send('Input.imeSetComposition', { text: '２', selectionStart: 1, selectionEnd: 1 });
  await page.keyboard.press('Escape');
  await session.send('Input.imeSetComposition', { text: '', selectionStart: 0, selectionEnd: 0 });
}

test('Escape closes a form only outside a composition @emulated', async ({ page }) => {
  const ring = await Playground.open(page);
  const forms: [RegExp, Locator][] = [
    [/^Settings/, page.getByRole('textbox', { name: 'N', exact: true })],
    [/^Add a node…/, page.getByRole('textbox', { name: 'weight' })],
    [/^Course/, page.getByRole('searchbox')],
  ];
  for (const [opener, field] of forms) {
    await ring.button(opener).click();
    await cancelComposition(page, field);
    await expect(field).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(field).toBeHidden();
  }
});

test('numeric fields take full-width digits', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.button(/^Settings/).click();
  await page.getByRole('textbox', { name: 'N', exact: true }).fill('２');
  await ring.button('Apply and restart').click();
  await expect(page.locator('.board-controls')).toContainText('N 2');
  await ring.button(/^Add a node…/).click();
  await page.getByRole('textbox', { name: 'weight' }).fill('１．５');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: /^Ring of 7 nodes/ })).toBeVisible();
});
