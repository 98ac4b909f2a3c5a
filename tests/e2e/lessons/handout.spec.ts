/** The printed lesson. `handout.test.ts` checks its text, and this its pictures. */

import { expect, test } from '@playwright/test';

test('a handout has the ring that its question needs, and its answers on a new sheet', async ({
  page,
}) => {
  // A print dialog would block the browser.
  await page.addInitScript(() => {
    const { open } = window;
    window.open = (url) => Object.assign(open(url) as Window, { print: () => {} });
  });
  await page.goto('/?lesson=1');
  const opened = page.waitForEvent('popup', { timeout: 120_000 });
  await page.getByRole('button', { name: 'Print', exact: true }).click();
  const handout = await opened;
  const ring = handout.locator('ol > li', { hasText: 'hashes to 70' }).getByRole('img');
  const svg = decodeURIComponent((await ring.getAttribute('src')) ?? '');
  for (const position of [10, 25, 40, 55, 70, 85])
    expect(svg).toMatch(new RegExp(`>\\s*${position}\\s*<`));
  await expect(handout.locator('footer')).toHaveCSS('break-before', 'right');
  await expect(page).toHaveURL('/?lesson=1');
});
