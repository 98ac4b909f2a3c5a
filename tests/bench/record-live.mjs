// Records the README's pictures of real rings: `node tests/bench/record-live.mjs`.

import sharp from 'sharp';
import { inRoot } from '../../tools/lib/paths.mjs';
import { withSite } from './site.mjs';

const BUTTONS = ['Add milk', 'Kill C', 'Add eggs', 'Restart C', 'Add a node'];
const FRAME_MS = 100;
const READING_MS = 2800;
const FRAMES_MAX = 170;

await withSite(async (browser, url) => {
  const page = await browser.newPage({ viewport: { width: 1040, height: 600 } });
  const button = (name) => page.locator('.narration').getByRole('button', { name });
  await page.goto(`${url}?live`);
  await button(BUTTONS[0]).waitFor();
  const frames = [];
  const delay = [];
  // Real nodes keep real time, so each frame lasts as long as it took to record.
  const capture = async (restMs = 0) => {
    if (frames.length === FRAMES_MAX) {
      throw new Error(
        `The first minute stopped at: ${await page.locator('.narration').innerText()}`,
      );
    }
    const began = Date.now();
    const [frame] = await Promise.all([page.screenshot(), page.waitForTimeout(FRAME_MS)]);
    frames.push(frame);
    delay.push(Date.now() - began + restMs);
  };
  for (const name of BUTTONS) {
    while (!(await button(name).isVisible())) await capture();
    await page.waitForTimeout(800);
    await capture(READING_MS);
    await button(name).dispatchEvent('click');
  }
  await sharp(frames, { join: { animated: true } })
    .gif({ delay, dither: 0, effort: 1, interFrameMaxError: 6 })
    .toFile(inRoot('www/pictures/live-ring.gif'));

  await page.setViewportSize({ width: 1280, height: 720 });
  await page.getByRole('button', { name: 'Stress test' }).click();
  for (const name of ['Run with last write wins', 'Try a strict quorum', 'Merge the siblings']) {
    await button(name).click({ timeout: 60_000 });
  }
  await page.getByRole('button', { name: 'the last write wins' }).click({ timeout: 60_000 });
  await page.mouse.move(0, 0);
  await sharp(await page.screenshot())
    .png({ palette: true })
    .toFile(inRoot('www/pictures/stress-test.png'));
});
