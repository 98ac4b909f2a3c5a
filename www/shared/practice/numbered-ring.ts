/** Random rings with given numbers, and the engine's walk along them. */

import type { Sim } from '../../pkg/dynamo_playground.js';
import type { ConfigForm } from '../generated/scenario.ts';
import { positionAt, positionText, type Token } from '../positions.ts';
import type { Rng } from '../rng.ts';
import type { Line } from './question.ts';
import { letters, listed, plural, range } from './words.ts';

export type NumberedRing = Pick<Line, 'low' | 'high' | 'nodes' | 'tokens' | 'labels'>;

/** A token that the walk from a key meets. `place` counts from 1. A skipped token has none. */
export interface Stop extends Token {
  place?: number;
}

const SPACES: readonly (readonly [number, number])[] = [
  [-8, 7],
  [0, 15],
  [-16, 15],
  [0, 31],
  [0, 63],
  [0, 99],
];

/** Tokens are at least a sixteenth of the ring apart, so that they can be told apart. */
export function drawRing(rng: Rng, count: number, tokensEach = 1): NumberedRing {
  const [low, high] = rng.pick(tokensEach > 1 ? SPACES.slice(2) : SPACES);
  const nodes = letters(count);
  const gap = Math.ceil((high - low + 1) / (tokensEach > 1 ? 32 : 16));
  const owners = nodes.flatMap((node) => Array<string>(tokensEach).fill(node));
  let free = range(low, high);
  const tokens = owners.map((node) => {
    const position = rng.pick(free);
    const distance = (other: number) => Math.abs(other - position);
    free = free.filter((at) => Math.min(distance(at), high - low + 1 - distance(at)) >= gap);
    return { position, node };
  });
  return { low, high, nodes, tokens: tokens.sort((a, b) => a.position - b.position) };
}

/** One key in four is exactly on a token. */
export const drawKey = (rng: Rng, { low, high, tokens }: NumberedRing): number =>
  rng.below(4) === 0 ? rng.pick(tokens).position : low + rng.below(high - low + 1);

export function configOf({ low, high, nodes, tokens }: NumberedRing): ConfigForm {
  const of = (name: string) => tokens.flatMap((one) => (one.node === name ? one.position : []));
  const list = nodes.map((name) => ({ name, tokens: of(name) }));
  return { hash_space: [low, high], nodes: list } as ConfigForm;
}

/** Returns the engine's walk from a key until it has met `count` nodes. */
export function walkOf(sim: Sim, key: string, count: number, ring = sim.ring()): Stop[] {
  const { hash_space, ends, nodes } = ring;
  if (!hash_space || !ends) throw new Error('The ring has no given numbers.');
  const { walk } = sim.key(key);
  const last = walk.findIndex(({ place }) => place === count);
  return walk.slice(0, last < 0 ? undefined : last + 1).map(({ partition, node, place }) => {
    const position = positionAt(hash_space, ends[partition] ?? 0);
    return { position, node: nodes[node]?.name ?? '', place };
  });
}

export const replicasOf = (walk: readonly Stop[]): string[] =>
  walk.flatMap(({ node, place }) => (place ? node : []));

const ordinal = (place: number): string => `${place}${['st', 'nd', 'rd'][place - 1] ?? 'th'}`;

/** Labels each token of a walk with its place in the preference list. */
export const notesOf = (walk: readonly Stop[]): Record<number, string> =>
  Object.fromEntries(
    walk.map(({ position, place }) => [position, place ? ordinal(place) : 'skip']),
  );

export const spaceText = ({ low, high }: NumberedRing): string =>
  `A ring has the positions ${positionText(low)} to ${positionText(high)}, and then wraps around.`;

export const RULE = 'A key belongs to the first token at or after it.';

export const textOf = ({ position, label }: Omit<Token, 'node'>): string =>
  label ?? positionText(position);

export const tokenText = (token: Token): string => `${token.node} at ${textOf(token)}`;

/** Says why the walk from a key starts at this token. */
export function startText(start: Omit<Token, 'node'>, first: Token): string {
  const [key, at, token] = [start.position, textOf(start), tokenText(first)];
  if (first.position === key) return `The key is exactly on the token of ${token}, which owns it.`;
  if (first.position > key) return `The first token after ${at} is that of ${token}.`;
  return `No token comes after ${at}, so the walk wraps around to ${token}.`;
}

/** Says where the walk goes after its first token. */
export function onwardText([, ...later]: readonly Stop[]): string {
  const taken = later.filter(({ place }) => place).map(tokenText);
  const skipped = later.filter(({ place }) => !place).map(tokenText);
  const onward = `Going on clockwise, the walk adds ${listed(taken)}.`;
  if (skipped.length === 0) return onward;
  const reason = plural(skipped.length, 'that node is', 'each is');
  return `${onward} It skips ${listed(skipped)}, because ${reason} already in the list.`;
}
