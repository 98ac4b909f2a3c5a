/** Places keys on a ring of six nodes, before and after a seventh joins, and with more tokens. */

import type { KeyView, Ring } from '../../engine/types';
import type { RunTrial } from './trial';

export const NODES = 6;
export const NEWCOMER = 'G';
export const DEGREES = 360;

/** The lessons' ring is unusually even, so that its nodes are easy to draw. This one is not. */
const TYPICAL_SEED = 'tokens-15';

const KEYS = Array.from({ length: 120 }, (_, i) => ['key', `cart:${i + 1}`] as const);

export interface HashingSetup {
  key: string;
  /** Where the new node joins, in degrees; null while it has not. */
  joinsAt: number | null;
  /** Tokens per node on a ring of typical unevenness; null for the ring of the lessons. */
  tokens: number | null;
}

/** A range of the ring, in turns. The first begins before 0. */
export interface Range {
  from: number;
  to: number;
  node: number;
}

/** A key's owner before and after the join. */
export type Owners = readonly [before: number, after: number];

export interface Hashing {
  setup: HashingSetup;
  ranges: Range[];
  /** Null if the key is empty. */
  typed: { hash: string; angle: number; node: number } | null;
  /** In clockwise order. */
  keys: { angle: number; ring: Owners; modulo: Owners }[];
  /** Each node's fraction of the ring. */
  shares: number[];
}

function rangesOf({ ends, owners }: Ring): Range[] {
  const all = ends ?? [];
  return all.map((to, i) => ({
    from: i > 0 ? (all[i - 1] ?? 0) : (all.at(-1) ?? 1) - 1,
    to,
    node: owners[i] ?? 0,
  }));
}

const ownerOf = (key?: KeyView): number => key?.walk[0]?.node ?? 0;

const remainder = ({ position }: KeyView, nodes: number): number =>
  Number(BigInt(`0x${position}`) % BigInt(nodes));

/** Only a ring with given numbers lets a node choose its token, so the tokens are rounded to degrees. */
function joinScenario({ nodes }: Ring, ranges: readonly Range[], joinsAt: number | null) {
  const degreeOf = (node: number) =>
    Math.floor((ranges.find((range) => range.node === node)?.to ?? 0) * DEGREES);
  const taken = nodes.map((_, node) => degreeOf(node));
  const token = joinsAt !== null && taken.includes(joinsAt) ? (joinsAt + 1) % DEGREES : joinsAt;
  const join = { at_ms: 0, join: { name: NEWCOMER, via: 'A', tokens: [token] } };
  const given = nodes.map(({ name }, node) => ({ name, tokens: [taken[node]] }));
  const config = { hash_space: [0, DEGREES - 1], nodes: given };
  return { config, script: token === null ? [] : [join], until_ms: 100 };
}

export async function runHashing(trial: RunTrial, setup: HashingSetup): Promise<Hashing> {
  const { key, joinsAt, tokens } = setup;
  const config = { nodes: NODES, partitioning: { strategy: 1, tokens_per_node: tokens ?? 1 } };
  const seed = tokens ? { seed: TYPICAL_SEED } : {};
  const questions = [['ring'], ...(key ? [['key', key] as const] : [])] as const;
  const [ring, found] = await trial({ ...seed, config, until_ms: 1 }, questions);
  const typed = found ? { hash: found.position, angle: found.angle, node: ownerOf(found) } : null;
  const ranges = rangesOf(ring);
  const shares = ring.nodes.map((_, node) =>
    ranges.reduce((sum, one) => sum + (one.node === node ? one.to - one.from : 0), 0),
  );
  if (tokens) return { setup, ranges, typed, keys: [], shares };

  const before = await trial(joinScenario(ring, ranges, null), KEYS);
  const [joined, ...after] = await trial(joinScenario(ring, ranges, joinsAt), [['ring'], ...KEYS]);
  const keys = before.map((one, i) => ({
    angle: one.angle,
    ring: [ownerOf(one), ownerOf(after[i])] as const,
    modulo: [remainder(one, NODES), remainder(one, joined.nodes.length)] as const,
  }));
  keys.sort((one, other) => one.angle - other.angle);
  return { setup, ranges: joinsAt === null ? ranges : rangesOf(joined), typed, keys, shares };
}
