/** The address bar shows a ring's name, but never its secret. */

import { expect, test } from '@playwright/test';
import { Tab } from '../support/tab';

const SECRET = '00112233445566778899aabbccddeeff';
const LINK = `/#ring=teal.${SECRET}`;

test('the secret leaves the address, and a reload, Back and a copy still work', async ({
  context,
  browser,
}) => {
  const tab = await Tab.open(context, `${LINK}&as=Bee`);
  const { page } = tab;
  const subtitle = (name: string) => page.getByText(`This tab is node ${name} of`);
  await tab.isMember();
  await expect(page).toHaveURL('/#ring=teal');
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await expect(subtitle('Bee')).toBeVisible();
  expect(await tab.invitation()).toContain(LINK);
  for (const place of ['Shop', 'Whiteboard']) {
    await page.getByRole('button', { name: place, exact: true }).click();
    await expect(page).toHaveTitle(new RegExp(`^Bee · ${place} · teal`));
  }

  // Both history entries have the same address.
  await page.evaluate((link) => location.assign(link), `${LINK}&as=Cat`);
  await expect(subtitle('Cat')).toBeVisible();
  await expect(page).toHaveURL('/#ring=teal');
  await page.evaluate(() => history.back());
  await expect(subtitle('Bee')).toBeVisible();

  const copy = await Tab.open(context, page.url());
  expect(await copy.invitation()).toContain(LINK);
  const redirected = await Tab.open(context, '/#ring=teal&via=ws://127.0.0.1/');
  await expect(redirected.page.getByRole('alert')).toContainText('This ring link is incomplete');
  const stranger = await browser.newPage();
  await stranger.goto(page.url());
  await expect(stranger.getByRole('alert')).toContainText('does not include its secret');
  await stranger.close();
});
