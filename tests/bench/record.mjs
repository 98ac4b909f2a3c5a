// Records the README's animation of a recovery, and the picture for link previews:
// `node tests/bench/record.mjs`.

import sharp from 'sharp';
import { inRoot } from '../../tools/lib/paths.mjs';
import { withSite } from './site.mjs';

const FRAME_MS = 250;
const FRAMES_MAX = 200;

await withSite(async (browser, url) => {
  const page = await browser.newPage({ viewport: { width: 1200, height: 640 } });
  await page.goto(`${url}?explore`);
  const status = page.getByTestId('status');
  await status.waitFor();
  await page.getByRole('button', { name: 'Pause' }).click();
  const frames = [];
  const delay = [];
  let now = 3000;
  // The script advances the run, so a slow machine drops no frames.
  const capture = async (shown = FRAME_MS) => {
    if (frames.length === FRAMES_MAX) throw new Error('The ring did not recover.');
    await page.evaluate(
      (ms) => document.querySelector('dynamo-playground').playground.seek(ms),
      now,
    );
    frames.push(await page.screenshot({ animations: 'disabled' }));
    delay.push(shown);
  };
  const pass = async (ms) => {
    for (const end = now + ms; now < end; ) {
      now += FRAME_MS;
      await capture();
    }
  };
  const choose = async (action) => {
    await page.getByRole('button', { name: /^Node E,/ }).click();
    const entry = page.locator('.node-menu').getByRole('button', { name: action });
    await entry.hover();
    await capture(1300);
    await entry.click();
  };
  await pass(1000);
  await choose('Lose the disk');
  await pass(6000);
  await choose('Restart E');
  while ((await status.innerText()) !== 'Recovered') await pass(FRAME_MS);
  await capture(4000);
  await sharp(frames, { join: { animated: true } })
    .gif({ delay, dither: 0, effort: 3, interFrameMaxError: 6 })
    .toFile(inRoot('www/pictures/recovery.gif'));

  const preview = await browser.newPage({ viewport: { width: 1200, height: 630 } });
  await preview.goto(url);
  for (const name of ['Add milk', 'Kill C', 'Add eggs']) {
    await preview.getByRole('button', { name }).click();
  }
  await preview.getByRole('button', { name: 'Restart C' }).waitFor();
  await sharp(await preview.screenshot())
    .png({ palette: true })
    .toFile(inRoot('www/public/preview.png'));
});
