/** The page of a tab that has joined a ring: broken links, the menu, and tabs that are closed. */

import { expect, test } from '@playwright/test';
import { Tab } from '../support/tab';

test('an incomplete link is reported, and the simulator opens', async ({ page }) => {
  await page.goto('/#ring=teal.123');
  await expect(page.getByRole('alert')).toContainText('This ring link is incomplete');
  await expect(page.getByRole('button', { name: /^Node A, up/ })).toBeVisible();
});

test('a lone node says what it lacks, and the menu finds its ring again', async ({ context }) => {
  const tab = await Tab.found(context);
  const { page } = tab;
  await expect(page.getByTestId('caption')).toContainText('The ring has 1 node, too few');
  await page.goto('/?scenarios');
  await page.getByRole('button', { name: /^Ring teal/ }).click();
  await tab.isMember();
});

test('the node of a closed tab is drawn as unknown, and can be removed', async ({ context }) => {
  const tab = await Tab.found(context);
  const link = await tab.invitation();
  const others = [await Tab.open(context, link), await Tab.open(context, link)];
  for (const other of others) await other.isMember();
  await tab.sees(3);
  await tab.put('cart:ann', 'milk');
  const name = await others[1]?.name();
  await others[1]?.page.close();
  const { page } = tab;
  await expect(page.locator(`.label.stored[data-of="${name}"]`)).toHaveAccessibleName(/; unknown$/);
  await page.getByRole('button', { name: `Node ${name}, unknown` }).press('Enter');
  await page.getByRole('button', { name: 'Remove from the ring…' }).click();
  await expect(page.getByTestId('caption')).toContainText('Data that only it stores will be lost');
  await page.getByRole('button', { name: `Remove ${name}` }).click();
  await tab.sees(2);
});
