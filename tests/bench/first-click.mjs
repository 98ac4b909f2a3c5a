// The time to the first click on a slow mobile link, as a ratio to the site of another release.
// `--baseline` names the other clone's `dist/`.

import { existsSync } from 'node:fs';
import { Trouble } from '../../tools/lib/trouble.mjs';
import { firstClick, HOSTS, openSite } from './load.mjs';

const RATIO_MAX = 1.05;
const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

/** `baseline` is the other release's `dist` folder. */
export async function measure({ baseline, runs }) {
  if (!baseline || !existsSync(`${baseline}/index.html`)) {
    throw new Trouble('--baseline: give the dist folder of another release', 2);
  }
  const rows = [];
  for (const host of HOSTS) {
    const sites = [];
    try {
      sites.push(await openSite(host, baseline));
      sites.push(await openSite(host));
      for (const mode of ['allow', 'block']) {
        const times = await compare(sites, mode, runs);
        rows.push({ ...host, service_worker: mode === 'allow', ...times });
      }
    } finally {
      for (const { close } of sites) await close();
    }
  }
  return rows;
}

export function complaints(rows) {
  return rows
    .filter(({ ratio }) => ratio > RATIO_MAX)
    .map(({ encoding, ratio }) => `ratio with ${encoding}: ${ratio}, at most ${RATIO_MAX}`);
}

/** Visits the two sites in turns, so that a busy machine affects both alike. */
async function compare(sites, serviceWorkers, runs) {
  const times = sites.map(() => []);
  for (let run = 0; run < runs; run++) {
    for (const at of run % 2 ? [1, 0] : [0, 1]) {
      times[at].push((await sites[at].visit(serviceWorkers, firstClick)).engine_ms);
    }
  }
  const [baseline_ms, current_ms] = times.map((all) => Math.round(median(all)));
  return { baseline_ms, current_ms, ratio: Number((current_ms / baseline_ms).toFixed(3)) };
}
