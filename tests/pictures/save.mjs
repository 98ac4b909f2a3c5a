// Labels a page, and writes pictures of it.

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

/**
 * Draws `text` at an offset from the first element that matches `selector`, with a line to it. A
 * selector that no longer matches fails the recording.
 */
export async function label(page, selector, text, [dx, dy]) {
  const box = await page.locator(selector).first().boundingBox();
  const centre = [box.x + box.width / 2, box.y + box.height / 2];
  // The line begins where it leaves the element's box.
  const inside = Math.min(box.width / 2 / Math.abs(dx), box.height / 2 / Math.abs(dy), 1);
  const from = [centre[0] + dx * inside, centre[1] + dy * inside];
  await page.evaluate(draw, { text, from, to: [centre[0] + dx, centre[1] + dy] });
}

function draw({ text, from, to }) {
  const add = ([left, top], style) => {
    const element = document.body.appendChild(document.createElement('div'));
    element.style.cssText = `position: fixed; z-index: 99; left: ${left}px; top: ${top}px;
      background: #fff3b0; ${style}`;
    return element;
  };
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const turn = `transform-origin: 0 50%; rotate: ${Math.atan2(dy, dx)}rad`;
  add(from, `width: ${Math.hypot(dx, dy)}px; height: 2px; ${turn}`);
  const plate = 'padding: 4px 8px; color: #111; font: bold 14px sans-serif; white-space: pre';
  add(to, `translate: -50% -50%; ${plate}`).textContent = text;
}
