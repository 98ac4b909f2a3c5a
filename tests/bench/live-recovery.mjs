// Whether a shop of 102 real nodes recovers from a kill, a closed window and a network partition.

import { sleep } from '../edge/support/programs.mjs';
import { countsOf, difference, healthy, newPage, openShop } from './shop-page.mjs';
import { withSite } from './site.mjs';

const NODES = 102;
const FAULT_MS = 15_000;
/** A lost write would make every later read of its cart stale. Each cart gets about seven reads. */
const LAST_READS = 840;
const LAST_READS_MS_MAX = 360_000;

const press = (page, hasText) => page.locator('.shop-action', { hasText }).click();

export async function chooseForEast(page, name) {
  const card = page.locator('.zone-card', { hasText: 'East' });
  await card.locator('summary').click();
  await card.getByRole('button', { name }).click();
}

async function chooseForNode(page, action) {
  await page.getByRole('button', { name: /^Node E,/ }).click();
  const menu = page.getByRole('group', { name: 'Actions for E' });
  await menu.getByRole('button', { name: `${action} E` }).click();
}

/** Each begins a fault, and returns what ends it. */
export const FAULTS = {
  async kill(page) {
    await chooseForNode(page, 'Kill');
    return () => chooseForNode(page, 'Restart');
  },
  async 'closed window'(page) {
    const opened = page.waitForEvent('popup');
    await chooseForEast(page, 'Move to its own window');
    const window = await opened;
    await page.locator('.zone-place', { hasText: /^own window$/ }).waitFor();
    await healthy(page);
    await window.close();
    return () => press(page, 'Restart East');
  },
  async partition(page) {
    await chooseForEast(page, 'Cut off');
    return () => chooseForEast(page, 'Reconnect');
  },
};

export async function recoveryFrom(page, fault) {
  const end = await FAULTS[fault](page);
  await page.getByTestId('status').getByText('Degraded').waitFor();
  await sleep(FAULT_MS);
  const { changes, failed } = await countsOf(page);
  await end();
  const endedAt = Date.now();
  await healthy(page);
  return { fault, changes, failed, recoverySeconds: (Date.now() - endedAt) / 1000 };
}

export async function lastReads(page) {
  const before = await countsOf(page);
  for (const end = Date.now() + LAST_READS_MS_MAX; ; await sleep(2_000)) {
    const { reads, stale } = difference(await countsOf(page), before);
    if (reads >= LAST_READS || Date.now() > end) return { fault: 'afterwards', reads, stale };
  }
}

export const measure = () =>
  withSite(async (browser, url) => {
    const page = await newPage(browser);
    await openShop(page, url, { nodes: NODES });
    const rows = [];
    for (const fault of Object.keys(FAULTS)) rows.push(await recoveryFrom(page, fault));
    return [...rows, await lastReads(page)];
  });

export function complaints(rows) {
  const { reads, stale } = rows.at(-1);
  if (reads < LAST_READS) return ['too few reads were answered to find a lost write'];
  return stale > 0 ? ['a write may be lost'] : [];
}
