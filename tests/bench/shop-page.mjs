// Opens the shop on real nodes for a benchmark, and reads its counts.

import { inRoot } from '../../tools/lib/paths.mjs';
import { folder, linkIn, Program } from '../edge/support/programs.mjs';
import { freePort } from '../edge/support/ring.mjs';

const PATIENCE_MS = 180_000;

/** Starts `npm run edge` with these flags until `t` ends, and returns the link to its ring. */
export async function startEdgeRing(t, flags) {
  const args = ['edge', '--port', `${await freePort()}`, '--data', folder(t), ...flags];
  const edge = new Program(t, process.execPath, [inRoot('tools/run.mjs'), ...args]);
  await edge.said(/Stop it with/, 300_000);
  return linkIn(edge.out);
}

export async function newPage(browser, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, ...options });
  page.setDefaultTimeout(PATIENCE_MS);
  return page;
}

/** Waits until all carts are stored, and the ring is healthy. */
export async function healthy(page) {
  await page.locator('.marks [data-mark="whole"][data-count="120"]').waitFor();
  await page
    .getByTestId('status')
    .getByText(/^(Healthy|Recovered|Rebalanced)$/)
    .waitFor();
}

/** Returns a script that stores a new ring of workers, as Start over would with these choices. */
export function storingScript(choices) {
  const ring = {
    link: `#ring=bench.${'0'.repeat(32)}`,
    isFounded: false,
    obsolete: [],
    ...choices,
  };
  return `localStorage.setItem('dynamo.live-shop', ${JSON.stringify(JSON.stringify(ring))})`;
}

export async function openShop(page, url, choices = {}) {
  await page.addInitScript(storingScript(choices));
  await page.goto(`${url}?live=shop`);
  await healthy(page);
}

/** Returns the counts of "What shoppers saw". */
export async function countsOf(page) {
  const text = await page.locator('.outcome-counts').textContent();
  const number = (pattern) => Number(pattern.exec(text.replaceAll(',', ''))[1]);
  const failed = number(/changes: (\d+) failed/);
  return {
    failed,
    changes: failed + number(/(\d+) acknowledged/),
    stale: number(/(\d+)\s+stale: an old/) + number(/(\d+)\s+stale: no/),
    reads: number(/(\d+) reads? answered/),
    requests: number(/of (\d+) requests? failed/),
  };
}

export const difference = (after, before) =>
  Object.fromEntries(Object.keys(after).map((name) => [name, after[name] - before[name]]));
