/** The service worker: a returning visitor gets the published release, or else the offline copy. */

import { expect, type Page } from '@playwright/test';
import { expectRelease, linkTo, release, settled, test, without } from '../support/deployments';
import { SLOW } from '../support/live';
import { LiveShop } from '../support/live-shop';
import { face, showView } from '../support/page';

const ARTICLE = 'manual/how-dynamo-works.html';

const storedCounts = (page: Page): Promise<number[]> =>
  page.evaluate(async () => {
    // A partial download has every file for a moment, before the copy can serve any.
    const count = async (name: string) =>
      name.includes(' partial ') ? 0 : (await (await caches.open(name)).keys()).length;
    return Promise.all((await caches.keys()).map(count));
  });

/** Opens a view whose script the tab has not loaded yet. */
async function expectWorking(tab: Page): Promise<void> {
  await tab.bringToFront();
  await showView(tab, 'Merkle');
  await expect(tab.locator('.merkle').first()).toBeVisible();
  await showView(tab, 'Ring');
}

test('a visit gets the published release, or else the offline copy', async ({ site }) => {
  const { host } = site;
  const [first, second] = [host.files, await release(2)];
  second.set('/index.html', Buffer.from(`${second.get('/index.html')}<!-- added by the host -->`));
  const tab = await site.open(first, '?layout=explore');
  await face(tab, (it) => it.pause());
  await settled(tab);

  await test.step('an unchanged site costs one request', async () => {
    const requests: string[] = [];
    host.admit = (path) => void requests.push(path);
    await site.visit(first);
    // The browser fetches these in the background.
    const background = /offline\.js|manifest|icon/;
    expect(requests.filter((path) => !background.test(path))).toEqual(['/index.html']);
  });

  await test.step('half a deployment', async () => {
    host.files = without(second, /\/core-/);
    await site.longVisit(first);
  });

  await test.step('a whole deployment', async () => {
    host.files = second;
    await site.longVisit(second);
    await site.expectOfflineCopy(second);
    await expectWorking(tab);
    await expectRelease(tab, first);
    await tab.close();
  });

  await test.step('a rollback', async () => {
    host.files = first;
    await site.longVisit(first);
    host.isDown = true;
    await site.visit(first);
  });
});

test('a deleted offline copy is repaired, with the live ring and the manual', async ({ site }) => {
  const { host } = site;
  const page = await site.open(host.files);
  await settled(page);
  const whole = await storedCounts(page);
  await page.evaluate(async () =>
    Promise.all((await caches.keys()).map((it) => caches.delete(it))),
  );
  await page.reload();
  await expect.poll(() => storedCounts(page), SLOW).toEqual(whole);

  host.isDown = true;
  const shop = await LiveShop.open(page, `${host.url}?live=shop`);
  await shop.moveToWindow('East');
  await shop.press('Close East’s window');
  for (const address of ['manual/', 'manual/glossary', 'manual/find.html']) {
    await page.goto(host.url + address);
    await expect(page.getByRole('navigation', { name: 'Site' })).toBeVisible();
  }
  await page.getByRole('searchbox').first().fill('hinted handoff');
  await expect(page.locator('mark').first()).toBeVisible();
});

test('an old release is stored for as long as a tab may run it', async ({ site }) => {
  const { host } = site;
  const publish = async (major: number) => {
    host.files = await release(major);
    await site.longVisit(host.files);
  };
  const tab = await site.open(host.files, '?layout=explore');
  await face(tab, (it) => it.pause());
  await settled(tab);
  await publish(2);
  await publish(3);
  expect(await storedCounts(tab)).toHaveLength(3);
  await expectWorking(tab);
  await tab.close();
  await publish(4);
  expect(await storedCounts(await site.open(host.files))).toHaveLength(2);
});

for (const path of ['/index.html', '/dynamo-playground.js']) {
  test(`a stale ${path} is not mixed into the next release`, async ({ site }) => {
    const { host } = site;
    const [first, second] = [host.files, await release(2)];
    await site.longVisit(first);
    host.files = new Map(second).set(path, first.get(path)!);
    await settled(await site.open(second, ARTICLE));
    host.isDown = true;
    await site.visit(first, ARTICLE);
  });
}

test('a link of a newer release survives the update that it offers', async ({ site }) => {
  const { host } = site;
  const [first, second] = [host.files, await release(2)];
  await site.longVisit(first);
  [host.files, host.isDown] = [second, true];
  const scenario = { version: 1, config: { nodes: 4 }, until_ms: 1000 };
  const page = await site.open(first, linkTo({ scenario, at_ms: 0, release: '2.0.0' }));
  await expect(page.getByRole('alert')).toContainText('comes from a newer release, 2.0.0');
  const update = page.getByRole('button', { name: 'Update' });
  await update.click();
  await expect(page.getByRole('alert')).toContainText('No update was found');

  const link = page.url();
  await showView(page, 'Tables');
  await expect(page).not.toHaveURL(link);
  host.isDown = false;
  await Promise.all([page.waitForEvent('load'), update.click()]);
  await expectRelease(page, second);
  await expect(page).toHaveURL(link);
  await expect(page.locator('[data-node]')).toHaveCount(4);
  await expect(page.getByRole('alert')).toHaveCount(0);
});
