/** The order of a first visit's downloads over HTTPS. `npm run bench -- load` measures their time. */

import { test as base, expect, type Page } from '@playwright/test';
import { StaticHost } from '../../bench/static-host.mjs';

const ENGINE = /dynamo_playground.*\.wasm$/;
const FIGURE = '.step-figure[aria-busy=false] .drawing';

const test = base.extend<{ site: { host: StaticHost; page: Page } }>({
  site: async ({ playwright, launchOptions }, use) => {
    const host = await new StaticHost().start();
    const args = [...(launchOptions.args ?? []), host.trustFlag];
    const browser = await playwright.chromium.launch({ ...launchOptions, args });
    const page = await browser.newPage({ serviceWorkers: 'allow' });
    await page.clock.install();
    await use({ host, page });
    await browser.close();
    host.close();
  },
});

test.skip(Boolean(process.env.E2E_URL), 'it serves the built site itself');

/** Holds back the responses for some paths. */
function hold(host: StaticHost, paths: RegExp) {
  const gate = { requests: 0, open: () => {} };
  const opened = new Promise<void>((resolve) => {
    gate.open = resolve;
  });
  const { admit } = host;
  host.admit = (path) => {
    if (!paths.test(path)) return admit(path);
    gate.requests += 1;
    return opened;
  };
  return gate;
}

test('the engine is downloaded first and once, and the offline copy last', async ({ site }) => {
  const { host, page } = site;
  const [scripts, engine] = [hold(host, /\/core-/), hold(host, ENGINE)];
  const figure = hold(host, /later-clocks-/);
  await page.addInitScript(`{
    const register = navigator.serviceWorker.register.bind(navigator.serviceWorker);
    navigator.serviceWorker.register = (url) => (self.registered = url) && register(url);
  }`);
  await page.goto(`${host.url}?lesson=6&step=2`, { waitUntil: 'commit' });
  await expect.poll(() => engine.requests).toBe(1);

  scripts.open();
  await expect(page.getByText('Loading…').first()).toBeVisible();
  await page.clock.runFor(20_000);
  await expect(page.getByRole('alert')).toContainText('download has stalled');
  engine.open();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect.poll(() => figure.requests).toBe(1);
  await page.clock.runFor(5000);
  expect(await page.evaluate('self.registered')).toBeUndefined();

  figure.open();
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Network.clearBrowserCache');
  host.admit = () => false;
  await page.reload();
  await expect(page.locator(FIGURE)).toBeVisible();
  expect(engine.requests).toBe(1);
});

for (const [address, expected] of [
  ['/', 1],
  ['/?live', 0],
] as const) {
  test(`without a cache, ${address} requests the engine ${expected} times`, async ({ page }) => {
    let requests = 0;
    await page.route(ENGINE, (route) => {
      requests += 1;
      return route.continue();
    });
    await page.goto(address);
    await page.evaluate(`document.querySelector('dynamo-playground').playground.ready`);
    expect(requests).toBe(expected);
  });
}
