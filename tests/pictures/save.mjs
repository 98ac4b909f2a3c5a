// Writes pictures of a page.

import sharp from 'sharp';
import { inRoot } from '../../tools/lib/paths.mjs';

export async function savePng(page, name, { folder = 'docs/pictures', clip } = {}) {
  await page.mouse.move(0, 0);
  const shot = await page.screenshot({ animations: 'disabled', clip });
  await write(sharp(shot).png({ palette: true }), `${folder}/${name}.png`);
}

/** `frames` has a screenshot and a duration in milliseconds for each frame. */
export async function saveGif(frames, name) {
  const joined = sharp(
    frames.map(({ shot }) => shot),
    { join: { animated: true } },
  );
  const delay = frames.map(({ ms }) => ms);
  const gif = joined.gif({ delay, dither: 0, effort: 3, interFrameMaxError: 6 });
  await write(gif, `docs/pictures/${name}.gif`);
}

async function write(image, path) {
  await image.toFile(inRoot(path));
  console.log(`✓ ${path}`);
}
