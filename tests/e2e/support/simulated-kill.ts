/** What the simulator's production profile predicts for a kill during a request. */

import { readFileSync } from 'node:fs';
import { initSync, Sim } from '../../../www/pkg/dynamo_playground.js';

const file = (path: string) => readFileSync(new URL(`../../../www/${path}`, import.meta.url));
initSync({ module: file('pkg/dynamo_playground_bg.wasm') });

export interface Kill {
  kind: 'put' | 'get';
  node: string;
  hops: number;
}

const FIRST_MINUTE = JSON.parse(String(file('content/first-minute.json')));
const NODES = [...'ABCDEF'];
const CART = 'cart:ann';
const START_MS = 3_000;
const LATENCY_MS = 10;
const FLUSH_MS = 2;

export const REQUESTS = {
  put: { key: CART, value: 'milk', via: 'A' },
  get: { key: CART, via: 'A' },
};

export const KILLS: Kill[] = (['put', 'get'] as const).flatMap((kind) =>
  NODES.flatMap((node) => [0, 1, 2].map((hops) => ({ kind, node, hops }))),
);

/**
 * Returns what the client hears, and who stores the cart, such as `A` or `D for B`.
 *
 * The kill comes when the messages of hop number `hops` are in mid-air. Before the first hop, a real
 * coordinator has stored the write, and its messages have not left. A simulated node sends them in
 * the instant that its flush ends, so it is made mute just before the request, and crashes just after.
 */
export function simulate({ kind, node, hops }: Kill): { outcome?: string; holders: string[] } {
  const flushMs = kind === 'put' ? FLUSH_MS : 0;
  const crashMs = hops > 0 ? hops * (flushMs + LATENCY_MS) - LATENCY_MS / 2 : flushMs + 0.5;
  const others = NODES.filter((name) => name !== node);
  const script = [
    ...(kind === 'get' ? [{ at_ms: 1_000, put: REQUESTS.put }] : []),
    { at_ms: START_MS, [kind]: { ...REQUESTS[kind], as: 'request' } },
    ...(hops > 0
      ? []
      : [{ at_ms: START_MS - 0.5, cut: { from: [node], to: others, one_way: true } }]),
    { at_ms: START_MS + crashMs, crash: { node } },
  ].sort((a, b) => a.at_ms - b.at_ms);
  const config = {
    nodes: NODES.length,
    partitioning: FIRST_MINUTE.config.partitioning,
    profile: 'production',
    disk_latency_ms: [FLUSH_MS, FLUSH_MS],
    network: { latency_ms: [LATENCY_MS, LATENCY_MS] },
  };
  const { version, seed } = FIRST_MINUTE;
  const sim = new Sim(JSON.stringify({ version, seed, config, script, until_ms: 60_000 }));
  sim.advance(START_MS + 5_000, 1e6);
  const { nodes, ops } = sim.state();
  sim.free();
  const holders = Object.entries(nodes).flatMap(([name, { keys, hints }]) => [
    ...(keys[CART]?.length ? [name] : []),
    ...hints.map((hint) => `${name} for ${hint.for}`),
  ]);
  return { outcome: ops.request?.outcome, holders: holders.sort() };
}
