/** Runs a write and a read whose quorums the reader has picked, by delaying the other messages. */

import { CART } from '../../state/content/scenarios';
import { valueText } from '../../state/text';
import { nameOf, upTo } from './parts';
import type { RunTrial } from './trial';

export const FAILED = 'C';
export const FALLBACK = 'D';
export const OLD = 'milk';
export const NEW = 'milk, eggs';

export interface OverlapSetup {
  n: number;
  /** The W nodes that acknowledge the write, and the R that answer the read. */
  writers: readonly string[];
  readers: readonly string[];
  /** Whether C is down during the write. It is back for the read. This needs N = 3. */
  hasFailure: boolean;
}

export interface Overlap extends OverlapSetup {
  /** What each node stores at the time of the read. */
  stored: Record<string, string>;
  value: string;
  isStale: boolean;
}

export const replicasOf = (n: number): string[] => upTo(n).map(nameOf);

/** The first N healthy nodes of the preference list. */
export const writeTargets = ({ n, hasFailure }: OverlapSetup): string[] =>
  replicasOf(n).map((node) => (hasFailure && node === FAILED ? FALLBACK : node));

/** By this time every node suspects a node that crashed at the start. */
const SUSPECTED_MS = 15_000;

function scenarioOf({ n, writers, readers, hasFailure }: OverlapSetup) {
  const nodes = hasFailure ? n + 1 : n;
  const write_ms = hasFailure ? SUSPECTED_MS : 200;
  const read_ms = write_ms + 40;
  const [writer] = writers.toSorted();
  // A node that has just restarted may still be suspected, but it always asks itself.
  const reader = readers.includes(FAILED) ? FAILED : readers[0];
  const delay = (at_ms: number, from: unknown, quorum: readonly string[], kinds: string[]) =>
    replicasOf(nodes)
      .filter((to) => !quorum.includes(to))
      .flatMap((to) => kinds.map((kind) => ({ at_ms, message: { from, to, kind, do: 'hold' } })));
  const outage = [
    { at_ms: 200, crash: { node: FAILED } },
    { at_ms: write_ms + 20, restart: { node: FAILED } },
  ];
  return {
    config: {
      nodes,
      n,
      partitioning: { strategy: 1, tokens_per_node: 1 },
      w: writers.length,
      r: readers.length,
      forward_puts: false,
      read_repair: false,
      hinted_handoff: false,
      anti_entropy: false,
      network: { latency_ms: [5, 5] },
    },
    script: [
      { at_ms: 100, put: { as: 'old', key: CART, value: OLD, via: 'A' } },
      ...(hasFailure ? outage : []),
      { at_ms: write_ms, put: { as: 'new', key: CART, value: NEW, context: 'old', via: writer } },
      ...delay(write_ms + 2, writer, writers, ['put', 'hint']),
      { at_ms: read_ms, get: { as: 'read', key: CART, via: reader } },
      ...delay(read_ms + 2, reader, readers, ['get']),
    ],
    // The run ends before a coordinator gives up on a delayed message.
    until_ms: read_ms + 40,
  };
}

export async function runOverlap(trial: RunTrial, setup: OverlapSetup): Promise<Overlap> {
  const [write, read, { holders }, { nodes }] = await trial(scenarioOf(setup), [
    ['op', 'new'],
    ['op', 'read'],
    ['key', CART],
    ['ring'],
  ]);
  const [writers = [], readers = []] = [write, read].map(({ answers }) =>
    answers.map(({ node }) => node).sort(),
  );
  const stored = holders.map(({ node, versions }) => [
    nodes[node]?.name,
    valueText(versions[0]?.value),
  ]);
  const isStale = read.stale ?? false;
  const value = valueText(read.versions[0]?.value);
  return { ...setup, writers, readers, stored: Object.fromEntries(stored), value, isStale };
}
