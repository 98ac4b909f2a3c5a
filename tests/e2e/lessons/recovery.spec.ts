/** A what-if plays on to the recovery, with animations on. The unit tests check every sentence. */

import { expect, type Page, test } from '@playwright/test';
import { animations, Playground } from '../support/page';

const WATCHING = 'Watch what happens';

async function open(page: Page, lesson: number, step: number): Promise<Playground> {
  await animations(page, 'hold');
  await page.goto(`/?lesson=${lesson}&step=${step}`);
  await expect(page.locator('.lhead')).toContainText(`Step ${step} of`);
  await expect(page.locator('.jump-note')).toHaveCount(0);
  return new Playground(page);
}

/** Returns how many different pictures of the ring were drawn between a click and its account. */
async function picturesAfter(page: Page, click: () => Promise<void>): Promise<number> {
  await animations(page, 'play');
  const watch = await page.locator('dynamo-playground').evaluateHandle((element, watching) => {
    const pictures = new Set<string>();
    const look = () => {
      const root = element.shadowRoot;
      const messages = root
        ?.querySelector<HTMLCanvasElement>('canvas:has(~ svg.ring)')
        ?.toDataURL();
      if (root?.querySelector('[data-testid=account]')?.textContent?.includes(watching))
        pictures.add(`${root.querySelector('svg.ring')?.innerHTML} ${messages}`);
      setTimeout(look, 100);
    };
    look();
    return pictures;
  }, WATCHING);
  await click();
  await expect.poll(() => watch.evaluate(({ size }) => size)).toBeGreaterThan(0);
  await expect(page.getByTestId('account')).not.toContainText(WATCHING, { timeout: 120_000 });
  return watch.evaluate(({ size }) => size);
}

test('gossip goes on without a killed node, and the account says who has the news', async ({
  page,
}) => {
  const ring = await open(page, 10, 5);
  expect(await picturesAfter(page, () => ring.act('A', 'Kill A'))).toBeGreaterThan(2);
  const account = page.getByTestId('account');
  await expect(account).toContainText('No running node knows that New has joined');
  await expect(account).toContainText('Other nodes suspect A');
  expect(await picturesAfter(page, () => ring.button('Restart A').click())).toBeGreaterThan(2);
  await expect(account).toContainText('Every running node knows that New has joined');
});

test('a transfer waits for the joining node, and ends after its restart', async ({ page }) => {
  const ring = await open(page, 9, 2);
  await page.getByRole('button', { name: /Three/ }).click();
  await ring.advance(600);
  expect(await picturesAfter(page, () => ring.act('F', 'Kill F'))).toBeGreaterThan(2);
  const account = page.getByTestId('account');
  await expect(account).toContainText(
    'F is down, and has 12 of its 80 keys. The transfer waits for F.',
  );
  expect(await picturesAfter(page, () => ring.button('Restart F').click())).toBeGreaterThan(2);
  await expect(account).toContainText('F has all of its 80 keys. A transfer reached F');
});

test('the picture of an erased node shows the refill that the account names', async ({ page }) => {
  const ring = await open(page, 9, 2);
  await animations(page, 'skip');
  await page.getByRole('button', { name: /Three/ }).click();
  const picture = page.locator('svg.ring');
  await expect(picture).toContainText('replicas moved');
  await ring.act('F', 'Lose the disk');
  const account = page.getByTestId('account');
  await expect(account).toContainText('It will restart empty');
  await expect(picture).not.toContainText('replicas moved');
  await expect(picture.locator('.cargo')).toHaveCount(0);
  await ring.button('Restart F').click();
  await expect(account).toContainText('Anti-entropy refilled F from B, D and E');
  await expect(picture).toContainText('keys repaired');
  await expect(picture.locator('.cargo')).toHaveCount(3);
});

test('anti-entropy refills an erased node', async ({ page }) => {
  const ring = await open(page, 8, 5);
  await animations(page, 'skip');
  await ring.act('C', 'Lose the disk');
  const account = page.getByTestId('account');
  await expect(account).toContainText('Anti-entropy can refill C once C returns');
  expect(await picturesAfter(page, () => ring.button('Restart C').click())).toBeGreaterThan(2);
  await expect(account).toContainText(/Anti-entropy refilled C from [AB] after/);
});

test('without the holder of its hint, a restarted node gets the cart by anti-entropy', async ({
  page,
}) => {
  const ring = await open(page, 3, 1);
  await animations(page, 'skip');
  await ring.act('D', 'Kill D');
  const account = page.getByTestId('account');
  await expect(account).toContainText('the hint cannot reach C');
  expect(await picturesAfter(page, () => ring.button('Restart C').click())).toBeGreaterThan(2);
  await expect(account).toContainText(/Anti-entropy updated C from [AB] after/);
});
