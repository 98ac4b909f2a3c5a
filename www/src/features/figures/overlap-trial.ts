/** Runs a write and a read whose quorums the reader has picked, by delaying the other messages. */

import { CART } from '../../state/content/scenarios';
import { valueText } from '../../state/text';
import type { RunTrial } from './trial';

export const REPLICAS = ['A', 'B', 'C'];
export const FAILED = 'C';
export const FALLBACK = 'D';
export const OLD = 'milk';
export const NEW = 'milk, eggs';

export interface OverlapSetup {
  /** The W nodes that acknowledge the write, and the R that answer the read. */
  writers: readonly string[];
  readers: readonly string[];
  /** Whether C is down during the write. It is back for the read. */
  hasFailure: boolean;
}

export interface Overlap extends OverlapSetup {
  /** What each node stores at the time of the read. */
  stored: Record<string, string>;
  value: string;
  isStale: boolean;
  /** For each setup that has been run, whether its read was stale. */
  tried: ReadonlyMap<string, boolean>;
}

/** The first N healthy nodes of the preference list. */
export const writeTargets = (hasFailure: boolean): string[] =>
  REPLICAS.map((node) => (hasFailure && node === FAILED ? FALLBACK : node));

/** Setups that differ only in their picks have the same kind. */
export const kindOf = ({ writers, readers, hasFailure }: OverlapSetup): string =>
  `${writers.length} ${readers.length} ${hasFailure}:`;

/** By this time every node suspects a node that crashed at the start. */
const WRITE_MS = 15_000;
const READ_MS = WRITE_MS + 40;
/** The run ends before a coordinator gives up on a delayed message. */
const END_MS = READ_MS + 40;

function scenarioOf({ writers, readers, hasFailure }: OverlapSetup) {
  const [writer] = writers.toSorted();
  // A node that has just restarted may still be suspected, but it always asks itself.
  const reader = readers.includes(FAILED) ? FAILED : readers[0];
  const delay = (at_ms: number, from: unknown, quorum: readonly string[], kinds: string[]) =>
    [...REPLICAS, FALLBACK]
      .filter((to) => !quorum.includes(to))
      .flatMap((to) => kinds.map((kind) => ({ at_ms, message: { from, to, kind, do: 'hold' } })));
  const outage = [
    { at_ms: 200, crash: { node: FAILED } },
    { at_ms: WRITE_MS + 20, restart: { node: FAILED } },
  ];
  return {
    config: {
      nodes: 4,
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
      { at_ms: WRITE_MS, put: { as: 'new', key: CART, value: NEW, context: 'old', via: writer } },
      ...delay(WRITE_MS + 2, writer, writers, ['put', 'hint']),
      { at_ms: READ_MS, get: { as: 'read', key: CART, via: reader } },
      ...delay(READ_MS + 2, reader, readers, ['get']),
    ],
    until_ms: END_MS,
  };
}

export async function runOverlap(
  trial: RunTrial,
  setup: OverlapSetup,
  previous?: Overlap,
): Promise<Overlap> {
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
  const tried = new Map(previous?.tried).set(`${kindOf(setup)}${writers} ${readers}`, isStale);
  const value = valueText(read.versions[0]?.value);
  return { ...setup, writers, readers, stored: Object.fromEntries(stored), value, isStale, tried };
}
