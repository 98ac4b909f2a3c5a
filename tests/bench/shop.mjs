// What Explore's shop costs: its frames, its health, the table of designs, stories, and a run of 90 minutes.
// The table replays about a minute under six designs. The long run is the page's module under Node,
// with a kill every five virtual minutes.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { inRoot, pkg, wasmFile } from '../../tools/lib/paths.mjs';
import { withSite } from './site.mjs';

const SHOP = JSON.parse(readFileSync(inRoot('www/content/shop.json'), 'utf8'));
const MINUTE = 60_000;
const ALL = 2 ** 32 - 1;
const FRAME_MS = 1000 / 60;
const WATCHED_MS = 10_000;

const { initSync, Sim } = await import(pathToFileURL(`${pkg}/dynamo_playground.js`).href);
const { memory } = initSync({ module: readFileSync(wasmFile({ name: 'dynamo_playground' })) });

function timed(action) {
  const start = performance.now();
  action();
  return performance.now() - start;
}

function monitored(scenario) {
  const sim = new Sim(JSON.stringify(scenario));
  sim.monitorHealth();
  return sim;
}

/** Advances a second at a time, with a kill and a restart every five minutes. */
function longRun() {
  const sim = monitored(SHOP);
  const mib = {};
  for (let ms = 1000; ms <= 90 * MINUTE; ms += 1000) {
    sim.advance(ms, ALL);
    if (ms % (5 * MINUTE) === MINUTE) sim.command('{"crash":{"node":"E"}}');
    if (ms % (5 * MINUTE) === MINUTE + 20_000) sim.command('{"restart":{"node":"E"}}');
    mib[ms] = memory.buffer.byteLength / 2 ** 20;
  }
  const rewinds = [1, 2, 3, 4, 5].map((i) => timed(() => sim.seek(90 * MINUTE - i * 5000)));
  const link = monitored(JSON.parse(sim.scenario()));
  sim.free();
  const replay = timed(() => link.seek(90 * MINUTE));
  link.free();
  return { early: mib[10 * MINUTE], late: mib[90 * MINUTE], rewind: Math.max(...rewinds), replay };
}

/** Returns the 95th percentile of the page's query, over a kill and its recovery in a large ring. */
function largeRing() {
  const script = [
    { at_ms: 0, shop: { carts: 10_000, requests_per_second: 300 } },
    { at_ms: 12_000, crash: { node: 'E', disk: 'lose' } },
    { at_ms: 22_000, restart: { node: 'E' } },
  ];
  const sim = monitored({ ...SHOP, config: { nodes: 100, versioning: 'dotted' }, script });
  const queries = [];
  for (let ms = 11_050; ms < 40_000; ms += 100) {
    sim.advance(ms, ALL);
    queries.push(timed(() => sim.healthReport()));
  }
  sim.free();
  return queries.sort((a, b) => a - b)[Math.floor(queries.length * 0.95)];
}

/** Watches the shop in Chromium while a node is down. */
const frames = () =>
  withSite(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${url}?explore`);
    await page.getByTestId('status').waitFor();
    return page.evaluate(async (watched) => {
      const { playground } = document.querySelector('dynamo-playground');
      await playground.command({ crash: { node: 'E' } });
      const [from, start] = [(await playground.state()).now_ms, performance.now()];
      let drawn = 0;
      for (; performance.now() - start < watched; drawn++) await new Promise(requestAnimationFrame);
      const [to, took] = [(await playground.state()).now_ms, performance.now() - start];
      return { fps: (drawn * 1000) / took, speed: (to - from) / took };
    }, WATCHED_MS);
  });

/** Returns the times from the click until the table is full, and until it has its sentence. */
const designs = () =>
  withSite(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${url}?explore`);
    await page.getByRole('button', { name: 'Pause' }).click();
    return page.evaluate(async () => {
      const { playground, shadowRoot } = document.querySelector('dynamo-playground');
      await playground.seek(10_000);
      await playground.command({ cut: { from: [...'ABCDEF'], to: [...'GHIJKL'] } });
      await playground.seek(60_000);
      const start = performance.now();
      const until = async (selector, pattern) => {
        while (!pattern.test(shadowRoot.querySelector(selector)?.textContent ?? '')) {
          await new Promise((resolve) => setTimeout(resolve, 10));
        }
        return performance.now() - start;
      };
      shadowRoot.querySelector('.to-designs').click();
      return [await until('.designs tbody', /^[^…]+$/), await until('.trade-off', /Compared/)];
    });
  });

/**
 * Returns the times from a click to a story's first step, after a partition in a given minute, and
 * the longest time to a what-if's first step, relative to that. Its fault makes the request time out.
 */
const stories = (minute) =>
  withSite(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${url}?explore`);
    await page.getByRole('button', { name: 'Pause' }).click();
    return page.evaluate(async (end) => {
      const { playground, shadowRoot } = document.querySelector('dynamo-playground');
      const until = async (selector) => {
        while (!shadowRoot.querySelector(selector)) await new Promise((it) => setTimeout(it, 5));
        return shadowRoot.querySelector(selector);
      };
      await playground.seek(end - 55_000);
      await playground.command({ cut: { from: [...'ABCDEF'], to: [...'GHIJKL'] } });
      await playground.seek(end - 35_000);
      await playground.command({ heal: {} });
      await playground.seek(end);
      const counts = ['current', 'siblings', 'stale', 'missing'];
      const others = ['[data-figure=returned]'];
      const [times, ratios] = [[], []];
      for (const opener of [...counts.map((it) => `[data-outcome=${it}]`), ...others]) {
        const [button, start] = [await until(`${opener} button`), performance.now()];
        button.click();
        await until('.story-next:focus');
        times.push(performance.now() - start);
        const text = (selector) => shadowRoot.querySelector(selector).textContent;
        const contacted = () => /read arrives at (\w+)/.exec(text('.story-caption p'))?.[1];
        while (!contacted() && text('.story-next') !== 'Done') {
          const before = text('.story-count');
          shadowRoot.querySelector('.story-next').click();
          while (text('.story-count') === before) await new Promise((it) => setTimeout(it, 5));
        }
        const node = (contacted() ?? 'E').charCodeAt(0) - 'A'.charCodeAt(0);
        const disc = shadowRoot.querySelector(`[data-node="${node}"]`);
        disc.dispatchEvent(new MouseEvent('click', { bubbles: true }));
        const [kill, killed] = [await until('.node-menu button'), performance.now()];
        const step = text('.story-count').split(' ')[0];
        kill.click();
        while (text('.story-count').split(' ')[0] === step)
          await new Promise((it) => setTimeout(it, 5));
        ratios.push((performance.now() - killed) / times.at(-1));
        shadowRoot.querySelector('.story-exit').click();
        await until('.shop-caption');
      }
      return { slowest: Math.max(...times), whatIf: Math.max(...ratios) };
    }, minute * MINUTE);
  });

export async function measure() {
  const { early, late, rewind, replay } = longRun();
  const health = largeRing();
  const { fps, speed } = await frames();
  const [table, sentence] = await designs();
  const [first, last] = [await stories(1), await stories(90)];
  return [
    { what: 'frames a second', value: fps, least: 30 },
    { what: 'virtual time, relative to real time', value: speed, least: 0.98 },
    { what: 'health of 100 nodes and 10,000 keys, ms', value: health, most: FRAME_MS / 5 },
    { what: 'table of designs, s', value: table / 1000, most: 2 },
    { what: 'with its sentence, s', value: sentence / 1000 },
    { what: 'slowest of five stories in minute 1, s', value: first.slowest / 1000, most: 1 },
    { what: 'slowest of five stories in minute 90, s', value: last.slowest / 1000, most: 1 },
    { what: 'a what-if there, relative to its story', value: last.whatIf, most: 2 },
    { what: 'memory after 10 minutes, MiB', value: early },
    { what: 'memory after 90 minutes, MiB', value: late, most: Math.min(160, 2 * early) },
    { what: 'slowest of five rewinds of 5 s, ms', value: rewind, most: 200 },
    { what: 'replay of a link to minute 90, s', value: replay / 1000 },
  ];
}

export const tableOf = (rows) =>
  [
    '| | measured |',
    '|---|---|',
    ...rows.map((it) => `| ${it.what} | ${it.value.toPrecision(3)} |`),
  ].join('\n');

export const complaints = (rows) =>
  rows
    .filter(({ value, least = 0, most = Infinity }) => value < least || value > most)
    .map(
      ({ what, value, least, most }) => `${what}: ${value.toPrecision(3)}, limit ${least ?? most}`,
    );
