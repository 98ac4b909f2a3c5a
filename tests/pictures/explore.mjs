// Explore: a recovery, a partition, a rush, the table of designs, and a labelled screenshot.

import { label, saveGif, savePng } from './save.mjs';

const FRAME_MS = 250;
const FRAMES_MAX = 200;
const START_MS = 3000;

export async function record(browser, url) {
  await recovery(await openShop(browser, url, 1200));
  await designs(await openShop(browser, url, 1366));
  await rush(await openShop(browser, url, 1200));
  await labelled(await openShop(browser, url, 1200));
}

async function openShop(browser, url, width) {
  const page = await browser.newPage({ colorScheme: 'dark', viewport: { width, height: 720 } });
  await page.goto(`${url}?explore`);
  await page.getByTestId('status').waitFor();
  await page.getByRole('button', { name: 'Pause' }).click();
  await seek(page, START_MS);
  return page;
}

const seek = (page, ms) =>
  page.evaluate((to) => document.querySelector('dynamo-playground').playground.seek(to), ms);

/** Opens the menu of node E, and returns its entry for `action`. */
async function menuEntry(page, action) {
  await page.getByRole('button', { name: /^Node E,/ }).click();
  return page.locator('.node-menu').getByRole('button', { name: action });
}

async function recovery(page) {
  const frames = [];
  let now = START_MS;
  // The script advances the run, so a slow machine drops no frames.
  const capture = async (ms = FRAME_MS) => {
    if (frames.length === FRAMES_MAX) throw new Error('The ring did not recover.');
    await seek(page, now);
    frames.push({ shot: await page.screenshot({ animations: 'disabled' }), ms });
  };
  const pass = async (ms) => {
    for (const end = now + ms; now < end; ) {
      now += FRAME_MS;
      await capture();
    }
  };
  const choose = async (action) => {
    const entry = await menuEntry(page, action);
    await entry.hover();
    await capture(1300);
    await entry.click();
  };
  await pass(2000);
  await choose('Kill E');
  await pass(6000);
  // The README says so. At other moments, the kill catches a request in flight.
  await page.getByTestId('sentence').getByText('No cart change failed').waitFor();
  await choose('Restart E');
  while ((await page.getByTestId('status').innerText()) !== 'Recovered') await pass(FRAME_MS);
  await capture(4000);
  await saveGif(frames, 'recovery');
  await page.close();
}

async function designs(page) {
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.locator('summary', { hasText: 'East' }).click();
  await press('Cut off East');
  await seek(page, START_MS + 20_000);
  await savePng(page, 'partition');
  await press('Compare designs');
  const table = page.locator('.designs[aria-busy=false]');
  await table.getByText(/fewer failed changes/).waitFor();
  await savePng(page, 'designs', { clip: await table.boundingBox() });
  await page.close();
}

async function rush(page) {
  const frames = [];
  let now = START_MS;
  await page
    .locator('dynamo-playground')
    .evaluate(({ playground }) => playground.command({ traffic: { requests_per_second: 280 } }));
  for (let nodes = 12; nodes <= 24; nodes += 3) {
    if (nodes > 12) await page.getByRole('button', { name: 'Add 3 nodes' }).click();
    for (const ms of [500, 500, 500, 2000]) {
      now += 3000;
      await seek(page, now);
      frames.push({ shot: await page.screenshot({ animations: 'disabled' }), ms });
    }
  }
  await saveGif(frames, 'rush');
  await page.close();
}

async function labelled(page) {
  await (await menuEntry(page, 'Kill E')).click();
  await seek(page, START_MS + 9000);
  await page.locator('.ring .hints').first().waitFor();
  await label(page, '.nrw', 'Settings', [150, 45]);
  await label(page, '.node.crashed', 'A node that\nis down', [50, 110]);
  await label(page, '.ring .hints', 'Hints for E', [-25, -55]);
  await label(page, '[data-node="8"]', 'A node. The dots\nare carts', [-60, 110]);
  await label(page, '.lanes .tracks', 'Timeline: drag to rewind', [60, 0]);
  await savePng(page, 'explore');
  await page.close();
}
