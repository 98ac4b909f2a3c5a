// The live ring: a data centre's window, gossip, and the stress test.

import sharp from 'sharp';
import { saveGif, savePng } from './save.mjs';

const FRAME_MS = 400;
const FRAMES_MAX = 120;
const READING_MS = 3000;

export async function record(browser, url) {
  for (const [viewport, draw, query = 'live'] of [
    [{ width: 1200, height: 720 }, closedWindow, 'live=shop'],
    [{ width: 1200, height: 720 }, heartbeat, 'live=shop'],
    [{ width: 1280, height: 720 }, stressTest],
  ]) {
    const page = await browser.newPage({ colorScheme: 'dark', viewport });
    page.setDefaultTimeout(60_000);
    await page.goto(`${url}?${query}`);
    await page.locator('.go[aria-disabled=false]').waitFor();
    await draw(page);
    await page.close();
  }
}

const narrated = (page, name) => page.locator('.narration').getByRole('button', { name });

/** Records until `isOver(ms)`. Real nodes keep real time, so a frame lasts as long as it took. */
async function film(page, isOver, shoot = () => page.screenshot()) {
  const frames = [];
  await page.mouse.move(0, 0);
  for (let [start, isLast] = [Date.now(), false]; !isLast; ) {
    if (frames.length === FRAMES_MAX) throw new Error('The recorded scene did not end.');
    const began = Date.now();
    isLast = await isOver(began - start);
    const [shot] = await Promise.all([shoot(), page.waitForTimeout(FRAME_MS)]);
    frames.push({ shot, ms: Date.now() - began });
  }
  return frames;
}

/** A headless browser has no desktop, so this lays the second window over the first. */
async function withWindow(page, popup) {
  const [back, front] = await Promise.all([page.screenshot(), popup.screenshot()]);
  const frame = { top: 14, left: 3, right: 3, bottom: 3, background: '#c9d1d9' };
  const input = await sharp(front).resize({ width: 290 }).extend(frame).toBuffer();
  return sharp(back)
    .composite([{ input, left: 6, top: 334 }])
    .toBuffer();
}

async function closedWindow(page) {
  const press = (name) => page.getByRole('button', { name }).last().click();
  await page.locator('.zone-card summary', { hasText: 'East' }).click();
  const [popup] = await Promise.all([page.waitForEvent('popup'), press('Move to its own window')]);
  await popup.setViewportSize({ width: 380, height: 370 });
  await page.waitForTimeout(8000);
  const frames = await film(
    page,
    (ms) => ms > READING_MS,
    () => withWindow(page, popup),
  );
  await press('Close East’s window');
  frames.push(...(await film(page, (ms) => ms > 7000)));
  await savePng(page, 'live-shop');
  await press('Restart East');
  frames.push(
    ...(await film(page, () => page.getByTestId('status').getByText('Recovered').isVisible())),
  );
  frames.at(-1).ms += READING_MS;
  await saveGif(frames, 'live-shop');
}

async function heartbeat(page) {
  const heard = (count) => page.getByTestId('count').getByText(`${count} of 11`);
  await page.getByRole('button', { name: 'Follow gossip' }).click();
  await heard(0).waitFor();
  const frames = await film(page, () => heard(7).isVisible());
  await savePng(page, 'gossip');
  frames.push(
    ...(await film(page, () =>
      page.locator('.story-caption').getByText('All 11 heard').isVisible(),
    )),
  );
  frames.at(-1).ms += READING_MS;
  await saveGif(frames, 'gossip');
}

async function stressTest(page) {
  await page.getByRole('button', { name: 'Stress test' }).click();
  for (const name of ['Run with last write wins', 'Try a strict quorum', 'Merge the siblings']) {
    await narrated(page, name).click();
  }
  await page.getByRole('button', { name: 'the last write wins' }).click();
  await savePng(page, 'stress-test');
}
