// What a rush on 24 nodes costs: its frames, its table, its stories, and its memory.
// The memory is that after 90 virtual minutes, of which ten are a rush.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { inRoot, pkg, wasmFile } from '../../tools/lib/paths.mjs';
import { withSite } from './site.mjs';

export { complaints, tableOf } from './shop.mjs';

const MINUTE = 60_000;
const RUSH = { traffic: { requests_per_second: 280 } };

/** Returns the memory after 90 minutes with ten of rush, and after 30 and 60 more of rush. */
async function memoryOfLongRun() {
  const { initSync, Sim } = await import(pathToFileURL(`${pkg}/dynamo_playground.js`).href);
  const { memory } = initSync({ module: readFileSync(wasmFile({ name: 'dynamo_playground' })) });
  const sim = new Sim(readFileSync(inRoot('www/content/shop.json'), 'utf8'));
  sim.monitorHealth();
  let now = 0;
  const run = (minutes, ...commands) => {
    for (const command of commands) sim.command(JSON.stringify(command));
    for (const end = now + minutes * MINUTE; now < end; now += 1000) sim.advance(now, 2 ** 32 - 1);
    return memory.buffer.byteLength / 2 ** 20;
  };
  const joins = [...'MNOPQRSTUVWX'].map((name, i) => ({
    join: { name, via: 'A', zone: ['East', 'West', 'Central'][i % 3], tokens: [15 + 30 * i] },
  }));
  run(40);
  run(10, RUSH, ...joins);
  const sizes = [run(40, { traffic: { requests_per_second: 30 } }), run(30, RUSH), run(30)];
  sim.free();
  return sizes;
}

/** Runs in the page. Grows the ring every ten seconds of a rush, and then watches it. */
async function inPage(rush) {
  const { playground, shadowRoot } = document.querySelector('dynamo-playground');
  const until = async (selector, pattern = /./) => {
    const end = performance.now() + 60_000;
    while (!pattern.test(shadowRoot.querySelector(selector)?.textContent ?? '')) {
      if (performance.now() > end) throw new Error(`${selector} never showed ${pattern}`);
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    return shadowRoot.querySelector(selector);
  };
  const timed = async (button, ...result) => {
    const [element, start] = [await until(button), performance.now()];
    element.click();
    await until(...result);
    return (performance.now() - start) / 1000;
  };
  await playground.seek(10_000);
  await playground.command(rush);
  for (const ms of [20_000, 30_000, 40_000, 50_000]) {
    await playground.seek(ms);
    await until('.shop-caption', /serve/);
    await timed('.scaling button', '.shop-caption', /now has/);
  }
  shadowRoot.querySelector('.nextb').click();
  const start = performance.now();
  let drawn = 0;
  for (; performance.now() - start < 10_000; drawn++) await new Promise(requestAnimationFrame);
  const [played, took] = [(await playground.state()).now_ms - 50_000, performance.now() - start];
  await playground.pause();
  const stories = [];
  for (const opener of [
    '[data-figure=failed] button',
    '[data-figure=siblings] button',
    '.follow-news',
  ]) {
    stories.push(await timed(opener, '.story-next:focus, [data-testid=count]'));
    await timed('.story-exit', '.shop-caption');
  }
  const table = await timed('.to-designs', '.designs tbody', /^[^…]+$/);
  return { fps: (drawn * 1000) / took, speed: played / took, story: Math.max(...stories), table };
}

export async function measure() {
  const { fps, speed, story, table } = await withSite(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${url}?explore`);
    await page.getByRole('button', { name: 'Pause' }).click();
    return page.evaluate(inPage, RUSH);
  });
  const [lecture, later, latest] = await memoryOfLongRun();
  return [
    { what: 'frames a second', value: fps, least: 30 },
    { what: 'virtual time, relative to real time', value: speed, least: 0.98 },
    { what: 'table of designs, s', value: table, most: 5 },
    { what: 'slowest of three stories, s', value: story, most: 5 },
    { what: 'memory after 90 minutes with ten of rush, MiB', value: lecture, most: 200 },
    { what: 'after 30 more minutes of rush, MiB', value: later },
    { what: 'after 60, MiB', value: latest, most: 1.1 * later },
  ];
}
