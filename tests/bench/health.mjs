// The time and the bytes of a health check of five Node processes, as their keys grow.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { pkg, wasmFile } from '../../tools/lib/paths.mjs';
import { ringOf } from '../edge/support/members.mjs';
import { load, observe } from '../edge/support/observer.mjs';
import { ring } from '../edge/support/operator.mjs';
import { SECRET } from '../edge/support/ring.mjs';

const SIZES = [5_000, 50_000];
const CHECKS = 9;
const MS_MAX = 2_000;

const { initSync, HealthCheck } = await import(pathToFileURL(`${pkg}/dynamo_peer.js`).href);
initSync({ module: readFileSync(wasmFile({ name: 'dynamo_peer' })) });
const { runCheck } = await load('www/shared/observer/health-check.ts');

/** Runs the node's check as an observer, which can count the probes and their responses. */
async function bytesOfCheck({ observer, node: gateway }) {
  const check = new HealthCheck(gateway, false);
  let bytes = 0;
  await runCheck(check, async (node, probe) => {
    const result = await observer.call(node, 'probe', { probe }, { gateway });
    bytes += probe.length + result.response.length;
    return result;
  });
  check.free();
  return bytes;
}

async function timeOfCheck(client) {
  const start = performance.now();
  const { text } = await client.ask('GET', '/health');
  if (JSON.parse(text).status !== 'healthy') throw new Error(`the ring is not healthy: ${text}`);
  return performance.now() - start;
}

export async function measure() {
  const ends = [];
  const t = { after: (end) => ends.push(end) };
  try {
    const [{ client }] = await ringOf(t, ['A', 'B', 'C', 'D', 'E']);
    const rows = [];
    for (const [i, keys] of SIZES.entries()) {
      const records = Array.from({ length: keys }, (_, key) =>
        JSON.stringify({ key: `key-${key}`, versions: [{ value: 'x'.repeat(100) }] }),
      );
      await ring(client, ['import'], { input: records.slice(SIZES[i - 1] ?? 0).join('\n') });
      await ring(client, ['health', '--wait', '120']);
      const times = [];
      while (times.length < CHECKS) times.push(await timeOfCheck(client));
      const socket = `${client.url.replace('http', 'ws')}/socket`;
      const bytes = await bytesOfCheck(await observe(t, socket, SECRET));
      rows.push({ keys, slowest_ms: Math.round(Math.max(...times)), bytes });
    }
    return rows;
  } finally {
    for (const end of ends.reverse()) await end();
  }
}

export function complaints([few, many]) {
  return [
    many.slowest_ms > MS_MAX && `a check took ${many.slowest_ms} ms, limit ${MS_MAX}`,
    many.bytes > few.bytes * 1.01 && `the bytes grew from ${few.bytes} to ${many.bytes}`,
  ].filter(Boolean);
}
