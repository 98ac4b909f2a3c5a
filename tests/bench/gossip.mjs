// How long a heartbeat takes to reach every worker, as the picture of gossip says it.

import { Trouble } from '../../tools/lib/trouble.mjs';
import { newPage, openShop } from './shop-page.mjs';
import { withSite } from './site.mjs';

const HEARTBEATS = 51;
/** The median seconds of a model in which each node calls one random peer a second, and both learn. */
const MODEL = { 12: 1.9, 48: 3.3, 102: 4 };

async function secondsOf(page, nodes) {
  const sentence = page.getByTestId('sentence');
  const times = [];
  while (times.length < HEARTBEATS) {
    const text = await sentence.innerText();
    const [, seconds] = text.match(`^All ${nodes - 1} heard it within (\\S+) s`) ?? [];
    if (seconds) times.push(Number(seconds));
    await page.getByLabel('Next step').dispatchEvent('click');
    // Only a fault repeats a sentence.
    await sentence
      .filter({ hasNotText: text })
      .waitFor({ timeout: 5_000 })
      .catch(() => {});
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
