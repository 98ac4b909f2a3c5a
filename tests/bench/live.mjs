// The live ring's start, its cost at rest, and what an observer costs under load. Linux only.
// The load is 16 clients, in ten turns of five seconds. The ratios vary by about 5%.

import { runnerImport } from 'vite';
import { inRoot } from '../../tools/lib/paths.mjs';
import { nodeProgram } from '../edge/support/members.mjs';
import { folder, Program, sleep } from '../edge/support/programs.mjs';
import { Client, freePort, SECRET } from '../edge/support/ring.mjs';
import { startPeer } from '../wasm/support/load.mjs';
import { Load } from './ring.mjs';
import { withSite } from './site.mjs';
import { usageOf } from './usage.mjs';

const STARTS = 9;
const SETTLE_MS = 8_000;
const IDLE_MS = 10_000;
const IDLE_ROUNDS = 3;
const WARM_UP_SECONDS = 16;
const ROUNDS = 10;
/** As often as the page polls. */
const POLL_MS = 250;
/** Long enough for a health check and the pause after it. */
const ROUND_SECONDS = 5;
const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

/** Prints a line of JSON for each result. The flags name another release's program and site. */
export async function measure(flags) {
  const baseline = { program: flags.baseline, site: flags['baseline-site'] };
  const log = (row) => console.log(JSON.stringify(row));
  const ends = [];
  const t = { after: (end) => ends.push(end) };
  await withSite(async (browser, url) => {
    try {
      log(await start(browser, url));
      log(await throughput(t, browser, url, baseline));
      for (const end of ends.splice(0).reverse()) await end();
      log(await idleRatio(browser, url, baseline.site));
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
  await new Client(urls[0]).found();
  for (const url of urls) await new Client(url).whole(3);
  const places = urls.map((url) => `${url}/keys/`);
  const sockets = urls.map((url) => `${url.replace('http', 'ws')}/socket`);
  return { load: new Load('', places, 16), sockets };
}

/** Polls the nodes as the page does, but draws nothing. Returns a function that stops it. */
async function poll(sockets) {
  const load = async (path) => (await runnerImport(inRoot(path), { configFile: false })).module;
  const { Observer } = await load('www/shared/observer/observer.ts');
  const { dial } = await load('www/server/adapters/node/sockets.ts');
  const observer = new Observer({
    Peer: startPeer().Peer,
    secret: SECRET,
    connect: dial,
    onLink() {},
    onRefusal() {},
  });
  observer.links.want(sockets.map((address) => ({ name: '', address })));
  const cursors = new Map();
  let events = 0;
  const ask = async (id) => {
    const query = { keys: ['cart:ann'], ...cursors.get(id) };
    const { incarnation, node } = await observer.call(id, 'report', query);
    cursors.set(id, { incarnation, fromEvent: node.next_event, viewDigest: node.view_digest });
    events += node.events_ms.length;
  };
  const timer = setInterval(() => Promise.allSettled(observer.links.nodes().map(ask)), POLL_MS);
  while (cursors.size < sockets.length) await sleep(POLL_MS);
  return () => {
    clearInterval(timer);
    observer.close();
    if (events === 0) throw new Error('the nodes reported no events');
  };
}

async function openPage(browser, url, [socket]) {
  const page = await browser.newPage();
  await page.goto(`${url}?live#ring=bench.${SECRET}&via=${socket}`);
  await page.getByRole('button', { name: 'Add milk' }).waitFor();
  return () => page.close();
}

/** The page's drawing competes with the nodes for the processors, so it is measured apart. */
async function throughput(t, browser, url, baseline) {
  const program = await nodeProgram();
  const rings = {
    ...(baseline.program && { baseline: await threeProcesses(t, baseline.program) }),
    unobserved: await threeProcesses(t, program),
    polled: { ...(await threeProcesses(t, program)), observe: poll },
    drawn: { ...(await threeProcesses(t, program)), observe: (at) => openPage(browser, url, at) },
  };
  if (baseline.program && baseline.site) {
    const observe = (at) => openPage(browser, baseline.site, at);
    rings['baseline, drawn'] = { ...(await threeProcesses(t, baseline.program)), observe };
  }
  for (const { load } of Object.values(rings)) await load.run(WARM_UP_SECONDS);
  const rates = Object.fromEntries(Object.keys(rings).map((name) => [name, []]));
  for (let round = 0; round < ROUNDS; round++) {
    // Each ring takes each place in the order equally often.
    const all = Object.entries(rings);
    const first = round % all.length;
    for (const [name, { load, sockets, observe }] of [
      ...all.slice(first),
      ...all.slice(0, first),
    ]) {
      const stop = await observe?.(sockets);
      // A browser is busy for a moment after it has opened or closed a page.
      await sleep(500);
      load.forget();
      await load.run(ROUND_SECONDS);
      rates[name].push(load.took.length / ROUND_SECONDS);
      await stop?.();
    }
  }
  const [first] = Object.values(rates);
  const ratioOf = (all) => median(all.map((rate, round) => rate / first[round]));
  const rows = Object.entries(rates).map(([name, all]) => [
    name,
    { median: median(all), ratio: ratioOf(all) },
  ]);
  return { what: 'puts a second', ...Object.fromEntries(rows) };
}

/** Returns the memory (PSS) and idle processor time of the descendants with this command line. */
async function atRest(what, pattern) {
  await sleep(SETTLE_MS);
  const before = usageOf(pattern);
  await sleep(IDLE_MS);
  const { seconds, mib } = usageOf(pattern);
  return { what, mib, percentOfCore: (100 * (seconds - before.seconds)) / (IDLE_MS / 1000) };
}

async function openOwnRing(browser, url) {
  const page = await browser.newPage();
  await page.goto(`${url}?live`);
  await page.getByRole('button', { name: 'Add milk' }).waitFor();
  return page;
}

/** Compares six idle nodes in a tab with those of another release, in turns. */
async function idleRatio(browser, url, baselineUrl) {
  const what = 'processor time of 6 idle nodes, to the baseline';
  if (!baselineUrl) return { what, ratio: null };
  const idle = async (site) => {
    const page = await openOwnRing(browser, site);
    const { percentOfCore } = await atRest(what, /--type=renderer/);
    await page.close();
    return percentOfCore;
  };
  const pairs = [];
  for (let i = 0; i < IDLE_ROUNDS; i++) pairs.push([await idle(url), await idle(baselineUrl)]);
  return { what, pairs, ratio: median(pairs.map(([own, baseline]) => own / baseline)) };
}

async function inTab(browser, url) {
  const page = await openOwnRing(browser, url);
  const rows = [await atRest('6 nodes in a tab', /--type=renderer/)];
  for (let i = 6; i < 24; i++) await page.getByRole('button', { name: 'Add a node' }).click();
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
