// The live ring: a data centre's window, gossip among 102 nodes, and the stress test.

import { openShop } from '../bench/shop-page.mjs';
import { savePng } from './save.mjs';

export const pictures = {
  'live-shop': { query: '?live=shop', record: closedWindow },
  gossip: { query: '', record: heartbeat, width: 1366, height: 768 },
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

async function heartbeat(page) {
  await openShop(page, new URL('.', page.url()).href, { nodes: 102 });
  await page.getByRole('button', { name: 'Follow gossip' }).click();
  await page
    .getByTestId('count')
    .getByText(/\b[4-7]\d of 101/)
    .waitFor();
  await savePng(page, 'gossip');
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
