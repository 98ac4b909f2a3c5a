// Explore: a recovery, a partition, the table of designs, and a rush.

import { saveGif, savePng } from './save.mjs';

const START_MS = 3000;
/** The player drops time if the engine falls four frames behind, so the clock takes short steps. */
const TICK_MS = 50;
const FRAMES_MAX = 250;

export const pictures = {
  recovery: { query: '?explore', record: recovery, width: 1280, controlsClock: true },
  partition: { query: '?explore', record: partition, width: 1366, height: 768 },
  designs: { query: '?explore', record: designs, width: 1366 },
  rush: { query: '?explore', record: rush, width: 1280 },
};

const button = (page, name) => page.getByRole('button', { name, exact: true });

const seek = (page, ms) =>
  page.evaluate((to) => document.querySelector('dynamo-playground').playground.seek(to), ms);

async function pauseAtStart(page) {
  await page.getByTestId('status').waitFor();
  await button(page, 'Pause').click();
  await seek(page, START_MS);
}

/** A seek would end the slow motion, so the run plays, and the script advances the page's clock. */
async function recovery(page) {
  const frames = [];
  const capture = async (ms, shownMs = ms) => {
    if (frames.length === FRAMES_MAX) throw new Error('The ring did not recover.');
    for (let passed = 0; passed < ms; passed += TICK_MS) await page.clock.runFor(TICK_MS);
    frames.push({ shot: await page.screenshot({ animations: 'disabled' }), ms: shownMs });
  };
  let now = START_MS;
  // Exact times give the same run on every machine.
  const choose = async (name, at_ms) => {
    for (; now < at_ms; now += 250) await capture(250);
    await seek(page, at_ms);
    await page.locator('dynamo-playground').evaluate(({ playground }) => playground.run());
    await button(page, name).hover();
    await capture(0, 1500);
    await button(page, name).click();
    await page.mouse.move(0, 0);
  };
  await pauseAtStart(page);
  await page.clock.pauseAt(Date.now() + 5000);
  await button(page, 'Play').click();
  await choose('Kill E', 5000);
  await choose('Kill F too', 8000);
  await choose('Restart both', 14_250);
  while (!(await page.locator('.playback-note').isVisible())) await capture(100);
  while (!(await button(page, 'Watch it again').isVisible())) await capture(100);
  await capture(250, 4000);
  await saveGif(frames, 'recovery');
}

async function cutOffEast(page) {
  await pauseAtStart(page);
  await page.locator('summary', { hasText: 'East' }).click();
  await button(page, 'Cut off East').click();
  const east = page.getByRole('group', { name: 'seen from East' });
  await east.waitFor();
  await seek(page, START_MS + 20_000);
  await east.getByRole('button', { name: /stale read/ }).waitFor();
  // The two rings take a moment to move apart.
  await page.waitForTimeout(1000);
}

async function partition(page) {
  await cutOffEast(page);
  await savePng(page, 'partition');
}

async function designs(page) {
  await cutOffEast(page);
  await button(page, 'Compare designs').click();
  const table = page.locator('.designs[aria-busy=false]');
  await table.getByText(/fewer failed changes/).waitFor();
  await savePng(page, 'designs', { clip: await table.boundingBox() });
}

async function rush(page) {
  const frames = [];
  let now = START_MS;
  await pauseAtStart(page);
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
}
