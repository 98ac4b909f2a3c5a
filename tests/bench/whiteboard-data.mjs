// The simulated whiteboard at its largest: twelve nodes with 64 tokens each, and 1,200 keys.

import { newPage } from './shop-page.mjs';
import { withSite } from './site.mjs';
import { timePress } from './whiteboard.mjs';

/** Runs in the page. */
async function framesPerSecond(ms) {
  const began = performance.now();
  let frames = 0;
  for (; performance.now() - began < ms; frames++) await new Promise(requestAnimationFrame);
  return (1000 * frames) / (performance.now() - began);
}

async function timesOf(browser, url) {
  const page = await newPage(browser, { viewport: { width: 1280, height: 720 } });
  const press = (label, text) =>
    page.locator('dynamo-playground').evaluate(timePress, [label, text]);
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.goto(`${url}?whiteboard`);
  await click('Start over');
  await page.getByRole('combobox', { name: 'Nodes' }).selectOption('12');
  await click('Start a new board');
  await page.getByRole('button', { name: /^Node L,/ }).waitFor();
  const fills = [];
  for (let last = 120; last <= 1200; last += 120) {
    fills.push(await press('Add 120 keys', `stores cart:${last - 119} to cart:${last}.`));
    if (last === 120) await press('64', 'With 64 tokens');
  }
  await press('8', 'With 8 tokens');
  const replayMs = await press('64', 'With 64 tokens');
  await press('Make it hot', 'A client sends 600 reads');
  const fps = await page.evaluate(framesPerSecond, 8000);
  await page.getByTestId('caption').getByText('Half of the 600 reads').waitFor();
  const undoMs = await press('Undo', 'You undid');
  await page.close();
  return { fps, fillMs: Math.max(...fills.slice(1)), replayMs, undoMs };
}

export const measure = () => withSite(async (browser, url) => [await timesOf(browser, url)]);

export const complaints = ([{ fps, ...times }]) => [
  ...(fps < 50 ? ['not kept: at least 50 frames a second during the reads'] : []),
  ...Object.entries(times).flatMap(([what, ms]) =>
    ms > 1000 ? `not kept: ${what} is at most 1,000` : [],
  ),
];
