/**
 * Lets two replicas diverge, and builds a binary Merkle tree over what each stores (§4.7). The
 * nodes' own trees have sixteen children on each level, which is too many to follow by eye.
 */

import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Version } from '../../engine/types';
import { upTo } from './parts';
import type { RunTrial } from './trial';

export const REPLICAS = ['A', 'B'] as const;

/** A write that the other replica misses. */
export interface MissedWrite {
  leaf: number;
  via: (typeof REPLICAS)[number];
}

export interface Replica {
  /** By leaf. */
  versions: Version[][];
  /** By branch: 1 is the root, and the children of i are 2i and 2i + 1. */
  hashes: string[];
}

export interface Replicas {
  leaves: number;
  sides: readonly [Replica, Replica];
  /** What both store after anti-entropy, by leaf. */
  repaired: Version[][];
}

const ITEMS = ['milk', 'eggs', 'rice', 'oil', 'salt', 'figs', 'nuts', 'ham'];
const NEW_ITEMS = { A: 'jam', B: 'tea' };
const [CUT_MS, HEAL_MS, END_MS] = [200, 2000, 8000];
const CONFIG = {
  nodes: 2,
  n: 2,
  r: 1,
  w: 1,
  partitioning: { strategy: 1, tokens_per_node: 1 },
  hinted_handoff: false,
  anti_entropy_interval_ms: 1000,
};

export const keyOf = (leaf: number): string => `cart:${leaf + 1}`;
export const depthOf = (branch: number): number => 31 - Math.clz32(branch);

/** The leaves below a branch. */
export function leavesOf(branch: number, leaves: number): { first: number; size: number } {
  const size = leaves >> depthOf(branch);
  return { first: branch * size - leaves, size };
}

export const differs = ({ sides: [one, other] }: Replicas, branch: number): boolean =>
  one.hashes[branch] !== other.hashes[branch];

const hash = (text: string): string => bytesToHex(md5(utf8ToBytes(text)));

function replicaOf(versions: Version[][]): Replica {
  const leaves = versions.map((one, leaf) => hash(JSON.stringify([keyOf(leaf), one])));
  const hashes = [...leaves.map(() => ''), ...leaves];
  for (let i = leaves.length - 1; i > 0; i--)
    hashes[i] = hash(`${hashes[2 * i]}${hashes[2 * i + 1]}`);
  return { versions, hashes };
}

export async function runReplicas(
  trial: RunTrial,
  leaves: number,
  missed: readonly MissedWrite[],
): Promise<Replicas> {
  const keys = upTo(leaves).map(keyOf);
  const script = [
    ...keys.map((key, i) => ({
      at_ms: i,
      put: { as: key, key, value: ITEMS[i % ITEMS.length], via: 'A' },
    })),
    { at_ms: CUT_MS, cut: { from: ['A'], to: ['B'] } },
    ...missed.map(({ leaf, via }) => ({
      at_ms: CUT_MS + 1,
      put: { key: keyOf(leaf), value: NEW_ITEMS[via], context: keyOf(leaf), via },
    })),
    { at_ms: HEAL_MS, heal: {} },
  ];
  const [, apart, , after] = await trial({ config: CONFIG, script, until_ms: END_MS }, [
    ['seek', HEAL_MS - 1],
    ['state'],
    ['seek', END_MS],
    ['state'],
  ]);
  const stored = ({ nodes }: typeof apart, node: string) =>
    keys.map((key) => nodes[node]?.keys[key] ?? []);
  const sides = [replicaOf(stored(apart, 'A')), replicaOf(stored(apart, 'B'))] as const;
  return { leaves, sides, repaired: stored(after, 'B') };
}
