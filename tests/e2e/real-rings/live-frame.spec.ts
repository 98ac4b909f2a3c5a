/** The real shop in a frame of another site, whose storage the browser keeps apart. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { SLOW } from '../support/live';

test.use({
  // Playwright turns storage partitioning off. This later flag replaces its list of features.
  launchOptions: async ({ launchOptions }, use) => {
    await use({
      ...launchOptions,
      args: [...(launchOptions.args ?? []), '--disable-features=Translate'],
    });
  },
});

test('a data centre is switched off, and leaving says that it has ended the outage', async ({
  page,
  context,
  baseURL,
}) => {
  const server = createServer((_, response) => {
    response.setHeader('content-type', 'text/html');
    response.end(`<iframe src="${baseURL}?live=shop" width="1300" height="720"></iframe>`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/`);
    const shop = page.frameLocator('iframe');
    const main = shop.locator('.shop-action');
    await expect(main).toHaveText('Kill E', SLOW);
    const tab = await context.newPage();
    await tab.goto('/icon.svg');
    const hasRing = () => 'dynamo.live-shop' in localStorage;
    expect([await main.evaluate(hasRing), await tab.evaluate(hasRing)]).toEqual([true, false]);
    await tab.close();

    await shop.locator('.task-menu summary').click();
    await shop.getByRole('button', { name: 'Close a data centre' }).click();
    await expect(main).toHaveText('Switch East off');
    await main.click();
    await expect(main).toHaveText('Restart East', SLOW);

    await shop.getByRole('link', { name: 'Simulated' }).click();
    await expect(main).toHaveText('Kill E', SLOW);
    await main.evaluate(() => history.back());
    await expect(shop.getByRole('alert')).toContainText('ended the outage of C, F, I and L.', SLOW);
    await expect(shop.getByTestId('status')).toHaveText(/^(Healthy|Recovered)$/, SLOW);
  } finally {
    server.close();
  }
});
