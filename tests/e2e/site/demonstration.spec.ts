/** Opens the links of docs/demonstration.md on the site, and checks what the text says of each. */

import { expect, type Page, test } from '@playwright/test';
import { Playground } from '../support/page';

const SLOW = { timeout: 60_000 };

async function follow(page: Page, name: string, shown: RegExp): Promise<void> {
  await page.goto('/manual/demonstration.html');
  const { origin } = new URL(page.url());
  await page.getByRole('link', { name, exact: true }).click();
  await expect(page.locator('.app')).toContainText(shown, { useInnerText: true, ...SLOW });
  expect(new URL(page.url()).origin).toBe(origin);
  await expect(page.getByText('runs this scenario differently')).toHaveCount(0);
}

const count = async (page: Page, outcome: string) =>
  Number.parseInt(await page.locator(`[data-outcome="${outcome}"]`).innerText(), 10);
const counts = (page: Page, ...outcomes: string[]) =>
  Promise.all(outcomes.map((outcome) => count(page, outcome)));

test.use({ viewport: { width: 1366, height: 768 } });

test('the kill costs nothing, and its recovery leads on to the partition', async ({ page }) => {
  const ring = new Playground(page);
  await follow(page, 'None fails', /F, G and H store hinted replicas for E/);
  expect(await counts(page, 'failed', 'stale', 'missing')).toEqual([0, 0, 0]);
  await expect(ring.button('Restart E')).toBeVisible();
  await follow(page, 'The hints are handed off', /Recovered\s+in \d\.\d s.*\d hints delivered/s);
  await ring.button('Partition…').click();
  for (const name of 'ABCDEF') await ring.button(`Side of node ${name}`).click();
  await ring.button('Partition').click();
  await expect(page.locator('.health')).toContainText('A to F are cut off from G to L');
});

test('the partition makes about half of the reads stale', async ({ page }) => {
  await follow(page, 'about half of the reads are stale', /Degraded\s+for 20.0 s/);
  const all = await counts(page, 'failed', 'stale', 'missing', 'current', 'siblings');
  const [failed, stale = 0, missing = 0, current = 0, siblings = 0] = all;
  expect(failed).toBe(0);
  expect((stale + missing) / (stale + missing + current + siblings)).toBeCloseTo(0.5, 1);
});

test('the stale read misses the write’s quorum, and a clicker can go past its end', async ({
  page,
}) => {
  await follow(page, 'this run', /cart-41/);
  await page.getByRole('button', { name: /stale: an old cart/ }).click();
  const caption = page.locator('.story-caption');
  await expect(caption).toContainText('cart-41', SLOW);
  await expect(page.locator('#stage')).toContainText(/W = 2\s*B\s*C/);
  for (let step = 1; step <= 7; step++) {
    await expect(caption).toContainText(`${step} of 7`);
    if (step === 4) await expect(caption).toContainText(/L answers .* and G answers/);
    await page.keyboard.press('PageDown');
  }
  await expect(caption).toBeHidden();
  await page.keyboard.press('PageDown');
  await new Playground(page).button('Share').click();
  await expect(page.getByRole('textbox', { name: /link/i })).toHaveValue(/#run=/, SLOW);
});

test('the table shows what Majority and last write wins give up', async ({ page }) => {
  await follow(page, 'the table', /Dynamo had fewer failed requests/);
  const cells = (name: RegExp) => page.getByRole('row', { name }).locator('td');
  await expect(cells(/^Majority/).nth(0)).toHaveText(/^\s*[1-9]\d%/);
  await expect(cells(/^Majority/).nth(1)).toHaveText(/^\s*0%/);
  await expect(cells(/^Last write wins/).nth(2)).toHaveText(/^\s*0%/);
  await expect(cells(/^Last write wins/).nth(3)).toHaveText(/^\s*[1-9]/);
});
