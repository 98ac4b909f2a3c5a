// How long a heartbeat takes to reach every worker, as the picture of gossip says it.

import { Trouble } from '../../tools/lib/trouble.mjs';
import { newPage, openShop } from './shop-page.mjs';
import { withSite } from './site.mjs';

const HEARTBEATS = 51;
/** The median seconds of a model in which each node calls one random peer a second, and both learn. */
const MODEL = { 12: 1.9, 48: 3.3, 102: 4 };

/** Runs in the page. Steps to the next frame that looks different, and returns its sentence. */
async function nextSentence() {
  const root = document.querySelector('dynamo-playground').shadowRoot;
  const text = (id) => root.querySelector(`[data-testid=${id}]`)?.textContent.trim();
  const shown = () => `${text('count')} ${text('sentence')}`;
  const before = shown();
  for (let waitedMs = 0; shown() === before; waitedMs += 50) {
    if (waitedMs === 60_000) throw new Error(`The picture stays at: ${before}`);
    if (waitedMs % 5_000 === 0) root.querySelector('[aria-label="Next step"]').click();
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  return text('sentence');
}

async function secondsOf(page, nodes) {
  await page.getByLabel('Next step').waitFor();
  const times = [];
  while (times.length < HEARTBEATS) {
    const text = await page.evaluate(nextSentence);
    const [, who, seconds] = text.match(/^(All \d+|\d+ of \d+) heard it within (\S+)\ss/) ?? [];
    if (!who) continue;
    times.push(who === `All ${nodes - 1}` ? Number(seconds) : Infinity);
    console.error(`Heartbeat ${times.length} of ${HEARTBEATS}: ${text}`);
  }
  return times.sort((a, b) => a - b);
}

/** `--nodes` selects one size. */
export function measure({ nodes: only }) {
  const sizes = Object.keys(MODEL);
  if (only && !sizes.includes(only))
    throw new Trouble(`--nodes: found ${only}, allowed ${sizes.join(', ')}`, 2);
  return withSite(async (browser, url) => {
    const rows = [];
    for (const nodes of (only ? [only] : sizes).map(Number)) {
      const page = await newPage(browser);
      await openShop(page, url, { nodes });
      await page.getByRole('button', { name: 'Follow gossip' }).click();
      const times = await secondsOf(page, nodes);
      rows.push({
        nodes,
        median: times[HEARTBEATS >> 1],
        longest: times.at(-1),
        model: MODEL[nodes],
      });
      await page.close();
    }
    return rows;
  });
}

export const complaints = (rows) =>
  rows.flatMap(({ nodes, median, model }) =>
    Math.abs(median / model - 1) <= 0.25
      ? []
      : `${nodes} nodes differ from the model by over a quarter`,
  );
