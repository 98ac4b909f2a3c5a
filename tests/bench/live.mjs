// The live ring's start, its cost at rest, and what an observer costs under load. Linux only.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { nodeProgram } from '../edge/support/members.mjs';
import { folder, Program, sleep } from '../edge/support/programs.mjs';
import { Client, freePort, SECRET } from '../edge/support/ring.mjs';
import { Load } from './ring.mjs';
import { withSite } from './site.mjs';

const STARTS = 5;
const SETTLE_MS = 8_000;
const IDLE_MS = 5_000;
const WARM_UP_SECONDS = 12;
const ROUNDS = 6;
const ROUND_SECONDS = 2;
const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

/** `baseline` is the node program of another release, as `bundleNode` writes it. */
export async function measureLive(baseline, log) {
  const ends = [];
  const t = { after: (end) => ends.push(end) };
  await withSite(async (browser, url) => {
    try {
      log(await start(browser, url));
      log(await throughput(t, browser, url, baseline));
      for (const end of ends.splice(0).reverse()) await end();
      for (const row of await inTab(browser, url)) log(row);
      for (const nodes of [6, 24]) log(await onWorkerd(t, nodes));
    } finally {
      for (const end of ends.reverse()) await end();
    }
  });
}

async function start(browser, url) {
  const times = { '': [], '?live': [] };
  for (let i = 0; i < STARTS; i++) {
    for (const [query, took] of Object.entries(times)) {
      const page = await browser.newPage();
      await page.goto(url + query, { waitUntil: 'commit' });
      const usable = await page.waitForFunction(() => {
        const button = document
          .querySelector('dynamo-playground')
          ?.shadowRoot?.querySelector('.go');
        return button?.textContent.includes('Add milk') && performance.now();
      });
      took.push(await usable.jsonValue());
      await page.close();
    }
  }
  const [simulatorMs, liveMs] = Object.values(times).map(median);
  return { what: 'start', simulatorMs, liveMs, ratio: liveMs / simulatorMs };
}

async function threeProcesses(t, program) {
  const [data, urls] = [folder(t), []];
  for (const name of ['A', 'B', 'C']) {
    const at = `127.0.0.1:${await freePort()}`;
    const flags = ['--ring', 'bench', '--name', name, '--listen', at, '--data', `${data}/${name}`];
    if (urls[0]) flags.push('--join', new URL(urls[0]).host);
    const env = { DYNAMO_SECRET: SECRET };
    await new Program(t, process.execPath, [program, ...flags], env).said(/Node \S+ at/);
    urls.push(`http://${at}/rings/bench`);
  }
  for (const url of urls) await new Client(url).whole(3);
  const places = urls.map((url) => `${url}/keys/`);
  return { load: new Load('', places, 16), socket: `${urls[0].replace('http', 'ws')}/socket` };
}

/** The observer is the real page, so its drawing competes with the nodes for the processors. */
async function throughput(t, browser, url, baseline) {
  const rings = {
    ...(baseline && { baseline: await threeProcesses(t, baseline) }),
    unobserved: await threeProcesses(t, await nodeProgram()),
    observed: await threeProcesses(t, await nodeProgram()),
  };
  for (const { load } of Object.values(rings)) await load.run(WARM_UP_SECONDS);
  const rates = Object.fromEntries(Object.keys(rings).map((name) => [name, []]));
  const page = await browser.newPage();
  for (let round = 0; round < ROUNDS; round++) {
    for (const [name, { load, socket }] of Object.entries(rings)) {
      if (name === 'observed') {
        await page.goto(`${url}?live#ring=bench.${SECRET}&via=${socket}`);
        await page.getByRole('button', { name: 'Add milk' }).waitFor();
      }
      load.forget();
      await load.run(ROUND_SECONDS);
      rates[name].push(load.took.length / ROUND_SECONDS);
      await page.goto('about:blank');
    }
  }
  await page.close();
  return { what: 'puts a second, by round', ...rates };
}

/** Returns the memory (PSS) and idle processor time of the descendants with this command line. */
async function atRest(what, pattern) {
  await sleep(SETTLE_MS);
  const childrenOf = (pid) =>
    execFileSync('sh', ['-c', `cat /proc/${pid}/task/*/children 2>/dev/null; true`])
      .toString()
      .split(' ')
      .filter(Boolean);
  const below = (pid) => childrenOf(pid).flatMap((child) => [child, ...below(child)]);
  const read = (pid, file) => {
    try {
      return readFileSync(`/proc/${pid}/${file}`, 'utf8');
    } catch {
      return '';
    }
  };
  const pids = below(process.pid).filter((pid) => pattern.test(read(pid, 'cmdline')));
  const sum = (of) => pids.reduce((total, pid) => total + (of(pid) || 0), 0);
  const ticks = (pid) => {
    const fields = read(pid, 'stat').split(') ')[1]?.split(' ') ?? [];
    return Number(fields[11]) + Number(fields[12]);
  };
  const before = sum(ticks);
  await sleep(IDLE_MS);
  const percentOfCore = (sum(ticks) - before) / (IDLE_MS / 1000);
  const mib = sum((pid) => Number(/Pss:\s+(\d+)/.exec(read(pid, 'smaps_rollup'))?.[1])) >> 10;
  return { what, mib, percentOfCore };
}

async function inTab(browser, url) {
  const page = await browser.newPage();
  await page.goto(`${url}?live`);
  await page.getByRole('button', { name: 'Add milk' }).waitFor();
  const rows = [await atRest('6 nodes in a tab', /--type=renderer/)];
  for (let i = 6; i < 24; i++) await page.getByRole('button', { name: 'Add a worker' }).click();
  await page.locator('[data-node="23"]').waitFor({ timeout: 120_000 });
  rows.push(await atRest('24 nodes in a tab', /--type=renderer/));
  await page.close();
  return rows;
}

async function onWorkerd(t, nodes) {
  const flags = ['--port', `${await freePort()}`, '--data', folder(t), '--nodes', `${nodes}`];
  const edge = new Program(t, process.execPath, [inRoot('tools/run.mjs'), 'edge', ...flags]);
  await edge.said(/Stop it with/, 300_000);
  const row = await atRest(`${nodes} nodes on workerd`, /bin\/workerd/);
  await edge.kill();
  return row;
}
