// The live ring: its first minute, its shop, gossip, and the stress test.

import { saveGif, savePng } from './save.mjs';

const BUTTONS = ['Add milk', 'Kill C', 'Add eggs', 'Restart C', 'Add a node'];
const FRAME_MS = 100;
const READING_MS = 2800;
const FRAMES_MAX = 170;

export async function record(browser, url) {
  for (const [viewport, draw, query = 'live'] of [
    [{ width: 1040, height: 600 }, firstMinute],
    [{ width: 1366, height: 720 }, closedWindow, 'live=shop'],
    [{ width: 1366, height: 720 }, heartbeat, 'live=shop'],
    [{ width: 1280, height: 720 }, stressTest],
  ]) {
    const page = await browser.newPage({ viewport });
    page.setDefaultTimeout(60_000);
    await page.goto(`${url}?${query}`);
    await page.locator('.go[aria-disabled=false]').waitFor();
    await draw(page);
    await page.close();
  }
}

const narrated = (page, name) => page.locator('.narration').getByRole('button', { name });

async function firstMinute(page) {
  const frames = [];
  // Real nodes keep real time, so each frame lasts as long as it took to record.
  const capture = async (restMs = 0) => {
    if (frames.length === FRAMES_MAX) {
      const caption = await page.locator('.narration').innerText();
      throw new Error(`The first minute stopped at: ${caption}`);
    }
    const began = Date.now();
    const [shot] = await Promise.all([page.screenshot(), page.waitForTimeout(FRAME_MS)]);
    frames.push({ shot, ms: Date.now() - began + restMs });
  };
  for (const name of BUTTONS) {
    while (!(await narrated(page, name).isVisible())) await capture();
    await page.waitForTimeout(800);
    await capture(READING_MS);
    await narrated(page, name).dispatchEvent('click');
  }
  await saveGif(frames, 'live-ring');
}

async function closedWindow(page) {
  await page.locator('.zone-card summary', { hasText: 'East' }).click();
  for (const name of ['Move to its own window', 'Close East’s window']) {
    await page.getByRole('button', { name }).click();
    await page.waitForTimeout(8000);
  }
  await savePng(page, 'live-shop');
}

async function heartbeat(page) {
  await page.getByRole('button', { name: 'Follow gossip' }).click();
  await page.getByTestId('count').getByText('7 of 11').waitFor();
  await page.waitForTimeout(500);
  await savePng(page, 'gossip');
}

async function stressTest(page) {
  await page.getByRole('button', { name: 'Stress test' }).click();
  for (const name of ['Run with last write wins', 'Try a strict quorum', 'Merge the siblings']) {
    await narrated(page, name).click();
  }
  await page.getByRole('button', { name: 'the last write wins' }).click();
  await savePng(page, 'stress-test');
}
