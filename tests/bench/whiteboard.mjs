// How long Undo, Redo and opening take on a whiteboard of 50 and of 500 actions.

import { newPage } from './shop-page.mjs';
import { withSite } from './site.mjs';

const REPEATS = 5;
const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

/** Runs in the page. Of ten actions, six are puts, two gets, one a kill and one a restart. */
async function fill({ playground }, actions) {
  await playground.pause();
  for (let i = 0; i < actions; i++) {
    const request = { client: 'Ann', key: `key-${i % 7}`, via: 'A' };
    const others = { 2: { crash: { node: 'E' } }, 7: { restart: { node: 'E' } } };
    const usual = i % 5 === 4 ? { get: request } : { put: { ...request, value: `value ${i}` } };
    await playground.command(others[i % 10] ?? usual);
    await playground.seek((await playground.state()).now_ms + 3000);
  }
}

/** Runs in the page. Presses a button, and returns the milliseconds until the page shows a text. */
export async function timePress({ shadowRoot }, [label, text]) {
  const buttons = [...shadowRoot.querySelectorAll('button')];
  const began = performance.now();
  buttons.find((one) => one.textContent.trim().startsWith(label)).click();
  while (!shadowRoot.querySelector('.app').textContent.includes(text))
    await new Promise((resolve) => setTimeout(resolve, 1));
  return performance.now() - began;
}

async function timesOf(browser, url, actions) {
  const page = await newPage(browser);
  const element = page.locator('dynamo-playground');
  const open = async () => {
    await page.goto(`${url}?whiteboard`);
    await page.getByRole('button', { name: 'Undo' }).waitFor();
  };
  await open();
  await element.evaluate(fill, actions);
  const times = { undo: [], redo: [], opening: [] };
  for (let i = 0; i < REPEATS; i++) {
    times.undo.push(await element.evaluate(timePress, ['Undo', 'You undid']));
    times.redo.push(await element.evaluate(timePress, ['Redo', 'You redid']));
  }
  for (let i = 0; i < REPEATS; i++) {
    await page.goto('about:blank');
    await open();
    await page.getByRole('button', { name: /^Continue/ }).waitFor();
    await page.waitForTimeout(500);
    times.opening.push(await element.evaluate(timePress, ['Continue', 'key-6']));
  }
  await page.close();
  const medians = Object.entries(times).map(([name, all]) => [`${name}Ms`, median(all)]);
  return { actions, ...Object.fromEntries(medians) };
}

export const measure = () =>
  withSite(async (browser, url) => [
    await timesOf(browser, url, 50),
    await timesOf(browser, url, 500),
  ]);

export const complaints = ([small, large]) =>
  ['undoMs', 'redoMs', 'openingMs'].flatMap((what) => [
    ...(small[what] > 100 ? [`not kept: ${what} of 50 actions is at most 100`] : []),
    ...(large[what] > 1500 ? [`not kept: ${what} of 500 actions is at most 1,500`] : []),
  ]);
