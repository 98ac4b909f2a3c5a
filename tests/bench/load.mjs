// How long a first visit to the published site takes on a slow mobile link. Visits with and without
// the service worker take turns, so that a busy machine affects both alike.

import { setTimeout as sleep } from 'node:timers/promises';
import { launchChromium, VIEWPORT } from './site.mjs';
import { SlowLink } from './slow-link.mjs';
import { StaticHost } from './static-host.mjs';

const BITS_PER_SECOND = 1_600_000;
const ROUND_TRIP_MS = 150;
export const HOSTS = [
  { encoding: 'br', priorities: true },
  { encoding: 'gzip', priorities: false },
];
/** Without priorities, the engine takes half of the link from the scripts that draw the ring. */
const budgetOf = ({ priorities }) => ({ paint_ms: 1000, ring_ms: priorities ? 1500 : 2000 });
/** How many times as long these may take with the service worker as without. */
const RATIO_MAX = { engine_ms: 1.05, lesson_ms: 1.05 };

/** Returns two rows of medians for each host: with the service worker, and then without. */
export async function measure({ runs, site }) {
  const rows = [];
  for (const host of HOSTS) rows.push(...(await measureHost(host, runs, site)));
  return rows;
}

export function complaints(rows) {
  return rows.flatMap((row, i) => {
    if (!row.service_worker) return [];
    const relative = Object.entries(RATIO_MAX).map(([key, most]) => [key, most * rows[i + 1][key]]);
    return [...Object.entries(budgetOf(row)), ...relative]
      .filter(([key, most]) => row[key] > most)
      .map(
        ([key, most]) => `${key} with ${row.encoding}: ${row[key]}, at most ${Math.floor(most)}`,
      );
  });
}

/** Serves a built site over the slow link, and starts a browser that can visit it. */
export async function openSite(kind, site) {
  const host = await new StaticHost().start(kind.encoding, site);
  const link = new SlowLink(BITS_PER_SECOND, kind.priorities);
  host.admit = () => sleep(ROUND_TRIP_MS);
  host.send = link.send;
  const browser = await launchChromium([host.trustFlag]);
  /** Each visit has an empty cache. */
  const visit = async (serviceWorkers, act) => {
    const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers });
    link.bytes = 0;
    return act(page, host, link).finally(() => page.close());
  };
  return { visit, close: () => browser.close().finally(() => host.close()) };
}

async function measureHost(kind, runs, site) {
  const { visit, close } = await openSite(kind, site);
  const visits = { allow: [], block: [] };
  try {
    // This also warms up the browser.
    await visit('allow', checkOffline);
    for (let run = 0; run < runs; run++) {
      for (const mode of run % 2 ? ['allow', 'block'] : ['block', 'allow']) {
        visits[mode].push({ ...(await visit(mode, firstClick)), ...(await visit(mode, lesson)) });
      }
    }
  } finally {
    await close();
  }
  return Object.entries(visits).map(([mode, all]) => {
    const median = (key) => all.map((one) => one[key]).sort((a, b) => a - b)[runs >> 1];
    const medians = Object.keys(all[0]).map((key) => [key, Math.round(median(key))]);
    return { ...kind, service_worker: mode === 'allow', ...Object.fromEntries(medians) };
  });
}

/** Returns the time from the start of the navigation until an element appears. */
async function timeOf(page, selector) {
  const shown = (one) =>
    document.querySelector('dynamo-playground')?.shadowRoot?.querySelector(one) &&
    performance.now();
  return (await page.waitForFunction(shown, selector, { timeout: 90_000 })).jsonValue();
}

export async function firstClick(page, { url }, link) {
  await page.goto(url, { waitUntil: 'commit' });
  const ring_ms = await timeOf(page, '[aria-label^="Node A,"]');
  // The click comes before the engine has loaded, and must not be lost.
  await page.getByRole('button', { name: 'Add milk' }).click();
  const engine_ms = await timeOf(page, '.client:not(.is-idle)');
  const kib = link.bytes / 1024;
  const paint_ms = await page.evaluate(
    () => performance.getEntriesByName('first-contentful-paint')[0].startTime,
  );
  return { paint_ms, ring_ms, engine_ms, kib };
}

async function lesson(page, { url }) {
  await page.goto(`${url}?lesson=10&step=2`, { waitUntil: 'commit' });
  return { lesson_ms: await timeOf(page, '.step-figure[aria-busy=false] .drawing') };
}

/** Throws unless a visit to the first screen makes a lesson work without the host. */
async function checkOffline(page, host, link) {
  const { admit } = host;
  await firstClick(page, host, link);
  await page.waitForFunction(() => navigator.serviceWorker.controller, null, { timeout: 120_000 });
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  host.admit = () => false;
  await lesson(page, host);
  host.admit = admit;
}
