// What faults cost the shoppers of real nodes, with the simulator's production profile as the oracle.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { inRoot, pkg, wasmFile } from '../../tools/lib/paths.mjs';
import { sleep } from '../edge/support/programs.mjs';
import { countsOf, difference, healthy, newPage, openShop, startEdgeRing } from './shop-page.mjs';
import { withSite } from './site.mjs';

const [RUNS, SEEDS] = [3, 20];
const FAULT_MS = 30_000;
/** By then, nodes suspect each other, and the requests that were in flight have timed out. */
const DETECTED_MS = 6_000;
/** A lost write would make every later read of its cart stale. Each cart gets about seven reads. */
const LAST_READS_MS = 45_000;
/** In percentage points. */
const GAPS_MAX = { failed: 3, stale: 5 };

const kill = (names) => ({
  begin: [...names].map((node) => ({ crash: { node } })),
  end: [...names].map((node) => ({ restart: { node } })),
});
const cut = (names) => ({
  begin: [
    { cut: { from: [...names], to: [...'ABCDEFGHIJKL'].filter((it) => !names.includes(it)) } },
  ],
  end: [{ heal: {} }],
});
const FAULTS = { kill: kill('E'), isolation: cut('E'), outage: kill('CFIL'), cut: cut('CFIL') };

function meansOf(runs) {
  const mean = (of) => runs.reduce((sum, run) => sum + of(run), 0) / runs.length;
  return {
    failed: mean(({ failed, changes }) => (100 * failed) / changes),
    stale: mean(({ stale, reads }) => (100 * stale) / reads),
    changes: mean(({ changes }) => changes),
  };
}

async function simulated(quorum, { begin }) {
  const { initSync, Sim } = await import(pathToFileURL(`${pkg}/dynamo_playground.js`).href);
  initSync({ module: readFileSync(wasmFile({ name: 'dynamo_playground' })) });
  const shop = JSON.parse(readFileSync(inRoot('www/content/shop.json'), 'utf8'));
  const config = { ...shop.config, quorum, profile: 'production' };
  const script = [...shop.script, ...begin.map((command) => ({ at_ms: 10_000, ...command }))];
  const run = (_, seed) => {
    const sim = new Sim(JSON.stringify({ ...shop, seed: `${seed}`, config, script }));
    sim.monitorHealth();
    const [before, after] = [DETECTED_MS, FAULT_MS].map((ms) => {
      sim.advance(10_000 + ms, 2 ** 32 - 1);
      const { changes, reads } = sim.outcomesByHistory();
      const [{ failed, acknowledged }, stale] = [changes, reads.stale + reads.missing];
      return {
        failed,
        changes: failed + acknowledged,
        stale,
        reads: stale + reads.current + reads.siblings,
      };
    });
    sim.free();
    return difference(after, before);
  };
  return meansOf(Array.from({ length: SEEDS }, run));
}

async function countsDuring(page, ms) {
  const before = await countsOf(page);
  await sleep(ms);
  return difference(await countsOf(page), before);
}

async function real(page, { begin, end }) {
  const issue = (commands) =>
    page
      .locator('dynamo-playground')
      .evaluate(
        ({ playground }, all) => Promise.all(all.map((it) => playground.command(it))),
        commands,
      );
  const runs = [];
  while (runs.length < RUNS) {
    await page.locator('.live:not(.is-strained)').waitFor();
    await issue(begin);
    await sleep(DETECTED_MS);
    await page
      .locator('.incident')
      .getByText(/^[1-9]\d* of \d+ suspect [A-La]/)
      .first()
      .waitFor({ state: 'attached', timeout: 10_000 });
    runs.push(await countsDuring(page, FAULT_MS - DETECTED_MS));
    await issue(end);
    await healthy(page);
  }
  return meansOf(runs);
}

async function openOnWorkerd(t, page, quorum) {
  const flags = ['--nodes', '12', '--zones', 'West,Central,East', '--quorum', quorum];
  await page.goto(await startEdgeRing(t, flags));
  await page.locator('.shop-action', { hasText: 'Start the shoppers' }).click();
  await healthy(page);
}

export async function rowsOf(browser, url, hosts, quorum) {
  const [ends, rows] = [[], []];
  for (const [fault, how] of Object.entries(FAULTS)) {
    rows.push({ hosts, quorum, fault, simulated: await simulated(quorum, how) });
  }
  const page = await newPage(browser, { reducedMotion: 'reduce' });
  try {
    const settings = { n: 3, r: 2, w: 2, versioning: 'dotted', quorum, read_repair: true };
    if (hosts === 'workers') await openShop(page, url, { settings });
    else await openOnWorkerd({ after: (end) => ends.push(end) }, page, quorum);
    for (const row of rows) row.real = await real(page, FAULTS[row.fault]);
    const lastReads = await countsDuring(page, LAST_READS_MS);
    return rows.map((row) => ({ ...row, lastReads }));
  } finally {
    await page.close();
    for (const end of ends.reverse()) await end();
  }
}

export const measure = () =>
  withSite(async (browser, url) => {
    const rows = [];
    for (const hosts of ['workers', 'workerd']) {
      for (const quorum of ['sloppy', 'strict'])
        rows.push(...(await rowsOf(browser, url, hosts, quorum)));
    }
    return rows;
  });

const nameOf = ({ hosts, quorum, fault }) => `${hosts}, ${quorum}, ${fault}`;

export function tableOf(rows) {
  const pair = (row, name) => `${row.real[name].toFixed(1)} (${row.simulated[name].toFixed(1)})`;
  const line = (row) =>
    `${nameOf(row).padEnd(28)} failed % ${pair(row, 'failed')}, stale % ${pair(row, 'stale')}, changes ${pair(row, 'changes')}`;
  return ['real (simulated)', ...rows.map(line)].join('\n');
}

export function complaints(rows) {
  const all = rows.flatMap((row) => [
    ...Object.entries(GAPS_MAX)
      .filter(([name, max]) => !(Math.abs(row.real[name] - row.simulated[name]) <= max))
      .map(([name, max]) => `${nameOf(row)}: ${name} differs by over ${max} points`),
    ...(row.lastReads.stale > 0 ? [`${row.hosts}, ${row.quorum}: a write may be lost`] : []),
  ]);
  return [...new Set(all)];
}
