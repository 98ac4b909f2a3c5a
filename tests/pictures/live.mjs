// The live ring: a data centre's window, ten of 102 nodes down, and the stress test.

import { openShop } from '../bench/shop-page.mjs';
import { savePng } from './save.mjs';

export const pictures = {
  'live-shop': { query: '?live=shop', record: closedWindow },
  'many-nodes': { query: '', record: everyTenth, width: 1366, height: 768 },
  'stress-test': { query: '?live', record: stressTest, width: 1280 },
};

const ready = (page) => page.locator('.go[aria-disabled=false]').waitFor();
const narrated = (page, name) => page.locator('.narration').getByRole('button', { name });

async function closedWindow(page) {
  const press = (name) => page.getByRole('button', { name }).last().click();
  await ready(page);
  await page.locator('.zone-card summary', { hasText: 'East' }).click();
  await Promise.all([page.waitForEvent('popup'), press('Move to its own window')]);
  await page.waitForTimeout(11_000);
  await press('Close East’s window');
  await page.waitForTimeout(7000);
  await savePng(page, 'live-shop');
}

async function everyTenth(page) {
  await openShop(page, new URL('.', page.url()).href, { nodes: 102 });
  await page.waitForTimeout(5000);
  const names = await page.locator('.node .dot-name').allTextContents();
  await page.locator('dynamo-playground').evaluate(
    ({ playground }, victims) =>
      Promise.all(victims.map((node) => playground.command({ crash: { node } }))),
    names.filter((_, i) => i % 10 === 9),
  );
  await page
    .locator('.mark-key [data-entry=suspected] b')
    .getByText(/^[1-7]\d$/)
    .waitFor();
  await page.locator('.followed .arrow.hinted .shaft').first().waitFor();
  await page.waitForTimeout(800);
  await savePng(page, 'many-nodes');
}

async function stressTest(page) {
  await ready(page);
  await page.getByText('Hosts and tools').click();
  await page.getByRole('button', { name: 'Stress test' }).click();
  for (const name of ['Run with last write wins', 'Try a strict quorum', 'Merge the siblings']) {
    await narrated(page, name).click();
  }
  await page.getByRole('button', { name: 'the last write wins' }).click();
  await savePng(page, 'stress-test');
}
