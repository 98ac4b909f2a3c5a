// What the shop on real nodes costs a browser, with 12, 48 and 102 workers. Linux only.

import { sleep } from '../edge/support/programs.mjs';
import { countsOf, difference, newPage, openShop } from './shop-page.mjs';
import { withSite } from './site.mjs';
import { usageOf } from './usage.mjs';

const WARM_UP_MS = 30_000;
const FRAMES_MS = 5_000;
const SAMPLE_MS = 10_000;

/** Runs in the page. Returns the seconds since the node's module arrived. */
function sinceDownload() {
  const module = performance
    .getEntriesByType('resource')
    .find(({ name }) => name.endsWith('.wasm'));
  return (performance.now() - module.responseEnd) / 1000;
}

/** Runs in the page. Returns its frames, and its commands to the nodes, in each second. */
async function pace(ms) {
  const counts = { frames: 0, report: 0, probe: 0 };
  const { postMessage } = BroadcastChannel.prototype;
  BroadcastChannel.prototype.postMessage = function (bytes) {
    const [, type] = /"type":"(report|probe)"/.exec(new TextDecoder().decode(bytes)) ?? [];
    if (type) counts[type] += 1000 / ms;
    postMessage.call(this, bytes);
  };
  for (const end = performance.now() + ms; performance.now() < end; counts.frames += 1000 / ms) {
    await new Promise(requestAnimationFrame);
  }
  return counts;
}

export async function costOf(browser, url, nodes, minutes) {
  const page = await newPage(browser);
  await openShop(page, url, { nodes });
  const healthySeconds = await page.evaluate(sinceDownload);
  await sleep(WARM_UP_MS);
  const totals = async () => ({ ...(await countsOf(page)), ...usageOf(/chrom/), ms: Date.now() });
  const before = await totals();
  let [tabMib, browserMib] = [0, 0];
  while (Date.now() < before.ms + minutes * 60_000) {
    await sleep(SAMPLE_MS);
    // The other renderers are the browser's own toolbar, and a spare one.
    tabMib = Math.max(tabMib, usageOf(/--type=renderer/).largestMib);
    browserMib = Math.max(browserMib, usageOf(/chrom/).mib);
  }
  const { requests, failed, seconds, ms } = difference(await totals(), before);
  const { frames, report, probe } = await page.evaluate(pace, FRAMES_MS);
  const nodeMessages = Number(
    (await page.locator('[data-transport=channel] dd').innerText()).replace(',', ''),
  );
  await page.close();
  const rates = { requests: (1000 * requests) / ms, cores: (1000 * seconds) / ms, frames };
  // Each command has one result.
  const messages = { nodeMessages, observerMessages: 2 * (report + probe) };
  return { nodes, healthySeconds, ...rates, failed, tabMib, browserMib, ...messages };
}

/** `--minutes` is how long the twelve nodes run. */
export const measure = ({ minutes = 1 }) =>
  withSite(async (browser, url) => [
    await costOf(browser, url, 12, minutes),
    await costOf(browser, url, 48, 1),
    await costOf(browser, url, 102, 1),
  ]);

export function complaints([small, large, largest]) {
  const limits = {
    'the shop is healthy within 10 seconds': small.healthySeconds <= 10,
    'it serves about 30 requests a second': small.requests >= 29,
    'it draws 30 frames a second': small.frames >= 30,
    'the browser uses at most one core': small.cores <= 1,
    'the tab stays below 500 MiB': small.tabMib < 500,
    '48 nodes use at most four times the processor time': large.cores <= 4 * small.cores,
    '48 nodes use at most four times the memory': large.tabMib <= 4 * small.tabMib,
    '102 nodes are ready in at most ten times the time':
      largest.healthySeconds <= 10 * small.healthySeconds,
    '102 nodes serve about 30 requests a second': largest.requests >= 29,
    '102 nodes use at most 2.5 times the processor time': largest.cores <= 2.5 * small.cores,
  };
  return Object.keys(limits).flatMap((limit) => (limits[limit] ? [] : `not kept: ${limit}`));
}
