/** Runs a thousand writes on a ring with one slow node, and measures how long each takes. */

import { nameOf } from './parts';
import type { RunTrial } from './trial';

export const NODES = 12;
export const SLOW = 'C';
export const WRITES = 1000;

export interface TailSetup {
  /** How many times slower than the others the slow node is. */
  factor: number;
  w: number;
}

export interface Percentiles {
  median_ms: number;
  p999_ms: number;
}

export interface Tail extends Percentiles {
  setup: TailSetup;
  /** In the order in which they were sent. */
  writes: { latency_ms: number; hasSlowReplica: boolean }[];
  /** The same ring with no slow node, and W = 2. */
  usual: Percentiles;
}

export const USUAL: TailSetup = { factor: 1, w: 2 };

const APART_MS = 20;
/** Most messages take about 2 ms, and a few much longer. */
const DELAY = [{ p: 1, pareto: { xm: 1.5, alpha: 2.2 } }];
const CONFIG = {
  nodes: NODES,
  partitioning: { strategy: 3, partitions: 96 },
  disk_latency_ms: [2, 6],
  network: { put_ms: DELAY, put_answer_ms: DELAY },
  // No fallback node replaces the slow one, and nobody comes to suspect it.
  replica_timeout_ms: 1000,
  request_timeout_ms: 2000,
  anti_entropy: false,
};
const KEYS = Array.from({ length: 200 }, (_, i) => `cart:${i + 1}`);

/** Returns the smallest latency that this fraction of the sorted latencies does not exceed. */
const percentile = (sorted: readonly number[], fraction: number): number =>
  sorted[Math.ceil(sorted.length * fraction) - 1] ?? 0;

export async function runTail(trial: RunTrial, setup: TailSetup, previous?: Tail): Promise<Tail> {
  const config = { ...CONFIG, w: setup.w };
  const questions = KEYS.map((key) => ['key', key] as const);
  const placed = await trial({ config, until_ms: 1 }, questions);
  const replicas = placed.map(({ walk }) =>
    walk.filter(({ place }) => place && place <= 3).map(({ node }) => nameOf(node)),
  );
  const puts = Array.from({ length: WRITES }, (_, i) => {
    // As in §5, the client picks a replica that responds quickly to coordinate the write.
    const via = replicas[i % KEYS.length]?.find((node) => node !== SLOW);
    const put = { as: `w${i}`, key: KEYS[i % KEYS.length], value: 'milk', via };
    return { at_ms: APART_MS * (i + 1), put };
  });
  const script = [{ at_ms: 0, slow: { node: SLOW, factor: setup.factor } }, ...puts];
  const until_ms = APART_MS * WRITES + CONFIG.request_timeout_ms;
  const [{ ops }] = await trial({ config, script, until_ms }, [['state']]);
  const writes = puts.map(({ put }, i) => ({
    latency_ms: ops[put.as]?.latency_ms ?? CONFIG.request_timeout_ms,
    hasSlowReplica: replicas[i % KEYS.length]?.includes(SLOW) ?? false,
  }));
  const sorted = writes.map(({ latency_ms }) => latency_ms).sort((a, b) => a - b);
  const percentiles = { median_ms: percentile(sorted, 0.5), p999_ms: percentile(sorted, 0.999) };
  const isUsual = setup.factor === USUAL.factor && setup.w === USUAL.w;
  const usual = isUsual ? percentiles : (previous ?? (await runTail(trial, USUAL))).usual;
  return { setup, writes, usual, ...percentiles };
}
