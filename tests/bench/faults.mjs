// The processor time of a monitored run, as its script gains faults.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { pkg, wasmFile } from '../../tools/lib/paths.mjs';

const KILLS = [1_000, 10_000];
const GAP_MS = 3_000;
const GROWTH_MAX = 12;

const { initSync, Sim } = await import(pathToFileURL(`${pkg}/dynamo_playground.js`).href);
initSync({ module: readFileSync(wasmFile({ name: 'dynamo_playground' })) });

function processorMs(kills, isMonitored) {
  const script = Array.from({ length: kills }, (_, i) => {
    const [node, at_ms] = ['ABCDEF'[i % 6], (i + 1) * GAP_MS];
    return [
      { at_ms, crash: { node } },
      { at_ms: at_ms + GAP_MS / 2, restart: { node } },
    ];
  }).flat();
  const [until_ms, start] = [(kills + 1) * GAP_MS, process.cpuUsage()];
  const sim = new Sim(JSON.stringify({ version: 1, config: { nodes: 6 }, script, until_ms }));
  if (isMonitored) sim.monitorHealth();
  sim.advance(until_ms, 1e9);
  const { user } = process.cpuUsage(start);
  if (sim.glance().counters.crashes !== kills) throw new Error('the run has stopped early');
  sim.free();
  return Math.round(user / 1000);
}

export function measure() {
  // The optimising compiler's threads would otherwise count toward the first result.
  for (const isMonitored of [false, true, false, true]) processorMs(KILLS[1], isMonitored);
  return KILLS.map((kills) => ({
    kills,
    plain_ms: processorMs(kills, false),
    monitored_ms: processorMs(kills, true),
  }));
}

export function complaints([few, many]) {
  const growth = many.monitored_ms / few.monitored_ms;
  return growth > GROWTH_MAX
    ? [`ten times the faults cost ${growth.toFixed(1)} times as much, limit ${GROWTH_MAX}`]
    : [];
}
