/** The first screen is drawn from the build's data while the engine is still downloading. */

import { expect, type Page, test } from '@playwright/test';
import { face, Playground, showView } from '../support/page';

/** Opens the page without its engine, and returns the function that lets the engine load. */
async function openWithoutEngine(page: Page, address = '/'): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
  await page.goto(address, { waitUntil: 'commit' });
  return release;
}

test('the first frame is the one that the engine draws', async ({ page }) => {
  const release = await openWithoutEngine(page);
  await expect(page.locator('.label.stored')).toHaveCount(3);
  // A slow download adds a notice.
  const parts = page.locator('.stage > :not(.notice)');
  const stage = async () => Promise.all((await parts.all()).map((part) => part.ariaSnapshot()));
  const before = await stage();
  release();
  await face(page, (playground) => playground.ready);
  expect(await stage()).toEqual(before);
});

test('early clicks run once each, in order, when the engine has loaded', async ({ page }) => {
  const release = await openWithoutEngine(page);
  const ring = new Playground(page);
  await ring.button('Add milk').dblclick();
  await expect(page.getByTestId('caption')).toContainText('still loading');
  await ring.node('E').click();
  await ring.button('Kill E').click();
  release();
  await expect(ring.node('E')).toHaveAccessibleName(/crashed/);
  await expect(page.locator('.label.client')).toContainText('Saved', { timeout: 30_000 });
  const { script } = JSON.parse(await face(page, (playground) => playground.scenario()));
  expect(script).toMatchObject([{ put: { value: 'milk' } }, { crash: { node: 'E' } }]);
});

test('a lesson that is chosen early opens in place of the first minute', async ({ page }) => {
  const release = await openWithoutEngine(page);
  await page.getByRole('button', { name: /^Course/ }).click();
  await page.getByRole('button', { name: /^Start/ }).click();
  release();
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Step 1 of');
  await expect(page).toHaveURL('/?lesson=1');
});

test('Explore says that it is loading, and shows no other layout meanwhile', async ({ page }) => {
  const release = await openWithoutEngine(page, '/?explore');
  for (const width of [1400, 900, 390]) {
    await page.setViewportSize({ width, height: 720 });
    await expect(page.getByText('Loading…')).toBeInViewport();
    await expect(page.locator('.app')).not.toContainText(/six (places|nodes)/);
    await expect(page.locator('.app')).toContainClass('shop');
    await expect(page.locator('.app > :not(header) button')).toHaveCount(0);
  }
  release();
  await expect(page.getByTestId('sentence')).toContainText('Each dot is a cart');
  await expect(page.getByText('Loading…')).toBeHidden();
});

test('Share and the settings wait for the engine', async ({ page }) => {
  const ring = new Playground(page);
  let release = await openWithoutEngine(page, '/?lesson=2&step=2');
  await ring.button('Share').click();
  await expect(page.getByRole('dialog')).toContainText('Loading…');
  release();
  await expect(page.getByRole('textbox', { name: /^link/ })).toHaveValue(/\?lesson=2&step=2$/);
  release = await openWithoutEngine(page, '/?explore');
  await page.getByTitle('Ring settings').click();
  await expect(page.getByRole('dialog')).toContainText('Loading…');
  release();
  await expect(page.getByRole('dialog').getByLabel('nodes', { exact: true })).toHaveValue('12');
});

test('a view that is chosen early waits for the engine', async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  const release = await openWithoutEngine(page, '/?explore');
  await showView(page, 'Compare');
  await expect(page.getByText('Downloading the simulator…')).toBeVisible();
  release();
  await expect(page.getByRole('region', { name: 'Compare' })).toBeVisible({ timeout: 60_000 });
  expect(errors).toEqual([]);
});

/** Lets the engine open the first run, and holds back all calls from its first snapshot on. */
async function openHalfway(page: Page, address = '/'): Promise<() => Promise<void>> {
  await page.addInitScript(() => {
    const post = Worker.prototype.postMessage;
    const held: (() => void)[] = [];
    Worker.prototype.postMessage = function (this: Worker, message: unknown) {
      const send = () => post.call(this, message);
      if (!held.length && !JSON.stringify(message).includes('"snapshot"')) return send();
      held.push(send);
      Reflect.set(globalThis, 'release', () => {
        Worker.prototype.postMessage = post;
        for (const send of held) send();
      });
    };
  });
  await page.goto(address);
  await page.waitForFunction('globalThis.release');
  return () => page.evaluate('globalThis.release()');
}

for (const first of ['the first minute', 'the shop']) {
  test(`a lesson that is chosen while ${first} opens stays open`, async ({ page }) => {
    const release = await openHalfway(page, first === 'the shop' ? '/?explore' : '/');
    await page.getByRole('button', { name: /^Course/ }).click();
    await page.getByRole('button', { name: /^Start/ }).click();
    await release();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await face(page, (playground) => playground.ready);
    await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Step 1 of');
    await expect(page).toHaveURL('/?lesson=1');
    await page.goBack();
    await expect(page).toHaveURL(first === 'the shop' ? '/?explore' : '/');
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeHidden();
  });
}
