/** Runs ten thousand writes on three replicas, of which one is slow, and measures each write. */

import { upTo } from './parts';
import type { RunTrial } from './trial';

export const SLOW = 'C';
export const WRITES = 10_000;

export interface TailSetup {
  /** How many times slower than the others the slow node is. */
  factor: number;
  w: number;
}

export interface Latencies {
  /** In the order in which the writes were sent. */
  all_ms: number[];
  median_ms: number;
  mean_ms: number;
  p999_ms: number;
}

export interface Tail extends Latencies {
  setup: TailSetup;
  /** The same writes with no slow node, and W = 2. */
  usual: Latencies;
}

export const USUAL: TailSetup = { factor: 1, w: 2 };

/** With some seeds, the 99.9th percentile is the same at two positions of the slider. */
const SEED = 'tail-2';
const APART_MS = 20;
const NEVER_MS = 3_600_000;
/** Most acknowledgements take about 2 ms, and one in eight is held up. */
const DELAY = [
  { p: 0.875, pareto: { xm: 1.5, alpha: 3 } },
  { p: 0.125, exponential: { lambda: 0.02 } },
];
/**
 * Nothing else is random, so a write draws the same delays in every setup. Sampling noise
 * therefore cannot make a slower node or a larger W look faster.
 */
const CONFIG = {
  nodes: 3,
  partitioning: { strategy: 1, tokens_per_node: 1 },
  disk_latency_ms: [2, 2],
  network: { latency_ms: [1, 1], put_answer_ms: DELAY },
  gossip_interval_ms: NEVER_MS,
  anti_entropy: false,
  // Nobody gives up on the slow node.
  failure_detection: 'local',
  replica_timeout_ms: 10_000,
  request_timeout_ms: 20_000,
};

/** A run is long enough to notice, and the controls have few positions. */
const measured = new Map<string, Latencies>();

/** Returns the smallest latency that this fraction of the sorted latencies does not exceed. */
const percentile = (sorted: readonly number[], fraction: number): number =>
  sorted[Math.ceil(sorted.length * fraction) - 1] ?? 0;

async function measure(trial: RunTrial, { factor, w }: TailSetup): Promise<Latencies> {
  const known = measured.get(`${factor} ${w}`);
  if (known) return known;
  const puts = upTo(WRITES).map((i) => ({
    at_ms: APART_MS * (i + 1),
    put: { as: `w${i}`, key: `cart:${i % 200}`, value: 'milk', via: 'A' },
  }));
  const script = [{ at_ms: 0, slow: { node: SLOW, factor } }, ...puts];
  const until_ms = APART_MS * WRITES + CONFIG.request_timeout_ms;
  const scenario = { seed: SEED, config: { ...CONFIG, w }, script, until_ms };
  const [{ ops }] = await trial(scenario, [['state']], { isReplay: true });
  const all_ms = puts.map(({ put }) => ops[put.as]?.latency_ms ?? CONFIG.request_timeout_ms);
  const sorted = all_ms.toSorted((a, b) => a - b);
  const latencies = {
    all_ms,
    median_ms: percentile(sorted, 0.5),
    mean_ms: all_ms.reduce((sum, ms) => sum + ms) / WRITES,
    p999_ms: percentile(sorted, 0.999),
  };
  measured.set(`${factor} ${w}`, latencies);
  return latencies;
}

export async function runTail(trial: RunTrial, setup: TailSetup): Promise<Tail> {
  return { setup, usual: await measure(trial, USUAL), ...(await measure(trial, setup)) };
}
