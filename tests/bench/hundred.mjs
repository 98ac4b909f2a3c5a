// How long the shop of 102 real nodes takes to start, and what it then costs, as ratios to the site
// of another release. `--nodes` chooses another size. Linux only.
// In a private window, which the benchmarks use, each read of a journal's file waits for the
// browser's process. Even a journal without keys is scrubbed every ten seconds, so workers wait.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { preview } from 'vite';
import { dist } from '../../tools/lib/paths.mjs';
import { Trouble } from '../../tools/lib/trouble.mjs';
import { sleep } from '../edge/support/programs.mjs';
import { chooseForEast } from './live-recovery.mjs';
import { healthy, newPage, storingScript } from './shop-page.mjs';
import { launchChromium } from './site.mjs';
import { usageOf } from './usage.mjs';

const SAMPLE_MS = 20_000;
/** Long enough for every node to suspect the whole data centre. */
const OUTAGE_MS = 10_000;
const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

async function secondsUntilHealthy(page, act) {
  const began = performance.now();
  await act();
  await healthy(page);
  return (performance.now() - began) / 1000;
}

async function coresInUse(ms = SAMPLE_MS) {
  const before = usageOf(/chrom/).seconds;
  await sleep(ms);
  return (1000 * (usageOf(/chrom/).seconds - before)) / ms;
}

/** Runs in the page. */
async function framesPerSecond(ms) {
  let frames = 0;
  for (const end = performance.now() + ms; performance.now() < end; frames++)
    await new Promise(requestAnimationFrame);
  return (1000 * frames) / ms;
}

async function visit(page, url, nodes) {
  await page.goto(url);
  await page.evaluate(storingScript({ nodes }));
  const first = await secondsUntilHealthy(page, () => page.goto(`${url}?live=shop`));
  const cores = await coresInUse();
  const frames = await page.evaluate(framesPerSecond, SAMPLE_MS / 4);
  await chooseForEast(page, 'Switch off');
  await page.getByTestId('status').getByText('Degraded').waitFor();
  const outageCores = await coresInUse(OUTAGE_MS);
  const zone = await secondsUntilHealthy(page, () => chooseForEast(page, 'Switch on'));
  const reload = await secondsUntilHealthy(page, () => page.reload());
  return {
    'a first start, s': first,
    'a reload, s': reload,
    'switching on a data centre, s': zone,
    'a running shop, cores': cores,
    'a running shop, frames a second': frames,
    'a data centre down, cores': outageCores,
  };
}

/** Each visit has a browser of its own. */
async function visitSite(outDir, nodes) {
  const server = await preview({ configFile: false, build: { outDir }, preview: { port: 0 } });
  const browser = await launchChromium();
  try {
    return await visit(await newPage(browser), server.resolvedUrls.local[0], nodes);
  } finally {
    await browser.close();
    await server.close();
  }
}

/** `baseline` is the other release's `dist` folder. The two sites take turns. */
export async function measure({ baseline, runs, nodes = 102, site = dist }) {
  if (!baseline || !existsSync(`${baseline}/index.html`)) {
    throw new Trouble('--baseline: give the dist folder of another release', 2);
  }
  const folders = [resolve(baseline), resolve(site)];
  const visits = [[], []];
  for (let run = 0; run < runs; run++) {
    for (const at of run % 2 ? [1, 0] : [0, 1]) {
      visits[at].push(await visitSite(folders[at], Number(nodes)));
      console.error(folders[at], visits[at].at(-1));
    }
  }
  return Object.keys(visits[0][0]).map((what) => {
    const [before, now] = visits.map((all) => all.map((one) => one[what]));
    const ratios = now.map((value, run) => value / before[run]);
    const [least, most] = [Math.min(...ratios), Math.max(...ratios)];
    return {
      what,
      baseline: median(before),
      current: median(now),
      ratio: median(ratios),
      least,
      most,
    };
  });
}
