/** The worked answer to a problem, and the scenario that shows it. */

import type { ConfigForm, EntryForm, Scenario } from '../generated/scenario.ts';
import type { Simulator } from '../lab/ring.ts';
import type { Token } from '../positions.ts';
import {
  configOf,
  notesOf,
  onwardText,
  replicasOf,
  type Stop,
  startText,
  textOf,
  walkOf,
} from './numbered-ring.ts';
import type { Key, Problem } from './problem.ts';
import type { Line } from './question.ts';
import { runTo } from './run.ts';
import { listed, plural } from './words.ts';

export interface KeyAnswer {
  /** For example "The key at 80". */
  subject: string;
  /** Contains only the owner if N is not given. */
  replicas: string[];
  /** Present if nodes join. */
  afterJoin?: string[];
  explanation: string[];
}

export interface Answer {
  keys: KeyAnswer[];
  /** What the joins move. Empty if no node joins. */
  join: string[];
  line: Line;
}

export const WRITE = { name: 'write', at_ms: 1000, done_ms: 1200 };
const JOIN_MS = 1500;

/** The engine gives a node at most this many tokens. */
const TOKENS_PER_NODE = 64;

/** Returns the engine's walk from each position, until it has `n` nodes. */
function walksFrom(
  simulator: Simulator,
  { ring, n }: Problem,
  tokens: readonly Token[],
  positions: readonly number[],
): Stop[][] {
  // A node with more tokens becomes several in one zone, which a preference list counts once.
  const nodes = [...new Set(tokens.map(({ node }) => node))].flatMap((node, zone) => {
    const own = tokens.flatMap((token) => (token.node === node ? token.position : []));
    return Array.from({ length: Math.ceil(own.length / TOKENS_PER_NODE) }, (_, part) => ({
      name: `${zone}.${part}`,
      zone: `${zone}`,
      tokens: own.slice(part * TOKENS_PER_NODE, (part + 1) * TOKENS_PER_NODE),
    }));
  });
  const config = { hash_space: [ring.low, ring.high], nodes, n, r: 1, w: 1 } as ConfigForm;
  const script = positions.map((key_at, i) => ({ at_ms: 0, get: { as: `${i}`, key_at } }));
  const byPosition = new Map(tokens.map((token) => [token.position, token]));
  return runTo(simulator, { version: 1, config, script, until_ms: 1 }, 1, (sim) => {
    const space = sim.ring();
    return positions.map((_, i) =>
      walkOf(sim, sim.op(`${i}`).key, n, space).map(({ position, place }) => ({
        ...(byPosition.get(position) as Token),
        place,
      })),
    );
  });
}

const allTokens = ({ ring, joining }: Problem): Token[] =>
  [...ring.tokens, ...joining].sort((a, b) => a.position - b.position);

const newcomers = ({ joining }: Problem): string[] => [...new Set(joining.map(({ node }) => node))];

const without = (all: readonly string[], some: readonly string[]): string[] =>
  all.filter((one) => !some.includes(one));

const keyText = ({ name, label }: Key): string => `${name || 'the key'} at ${label}`;

/** The number of replicas that the answer is about. Without a given N, that is the owner alone. */
const askedOf = ({ n, isNGiven }: Problem): number => (isNGiven ? n : 1);

const upTo = (walk: readonly Stop[], count: number): Stop[] =>
  walk.slice(0, walk.findIndex(({ place }) => place === count) + 1);

function answerFor(problem: Problem, key: Key, whole: Stop[], later?: Stop[]): KeyAnswer {
  const walk = upTo(whole, askedOf(problem));
  const replicas = replicasOf(walk);
  const subject = `${key.name || 'The key'} at ${key.label}`;
  const explanation = [startText(key, walk[0] as Stop), ...(walk[1] ? [onwardText(walk)] : [])];
  const verb = problem.isNGiven ? plural(replicas.length, 'stores', 'store') : 'owns';
  const result = `${listed(replicas)} ${verb} the key`;
  const afterJoin = later && replicasOf(upTo(later, askedOf(problem)));
  if (afterJoin) {
    const losers = without(replicas, afterJoin);
    const change = losers[0]
      ? `Afterwards it is on ${listed(afterJoin)}, so ${listed(losers)} \
${plural(losers.length, 'gives', 'give')} it up.`
      : 'The join does not move it.';
    explanation.push(`So ${result} before the join. ${change}`);
  } else explanation.push(`So ${result}.`);
  if (whole.length > walk.length) {
    const when = later ? ' before the join' : '';
    explanation.push(
      `With N = ${problem.n}, its replicas${when} would be ${listed(replicasOf(whole))}.`,
    );
  }
  return { subject, replicas, ...(afterJoin && { afterJoin }), explanation };
}

/** Says which ranges a new node stores. `walks` begin at each token. Adjacent ranges count as one. */
function shareOf(problem: Problem, node: string, walks: readonly Stop[][]): string {
  const tokens = allTokens(problem);
  const stores = walks.map((walk) => replicasOf(upTo(walk, askedOf(problem))).includes(node));
  const subject = problem.isNGiven ? `With N = ${problem.n}, ${node} stores` : `${node} owns`;
  if (stores.every(Boolean)) return `${subject} every position.`;
  const ranges = tokens.flatMap((end, i) => {
    if (!stores[i] || stores[(i + 1) % tokens.length]) return [];
    let before = i;
    while (stores.at(before)) before -= 1;
    return `after ${textOf(tokens.at(before) as Token)}, up to and including ${textOf(end)}`;
  });
  return `${subject} the positions ${ranges.join('; and ')}.`;
}

export function answerOf(simulator: Simulator, problem: Problem): Answer {
  const { ring, joining } = problem;
  const tokens = allTokens(problem);
  const positions = problem.keys.map(({ position }) => position);
  const before = walksFrom(simulator, problem, ring.tokens, positions);
  const starts = [...positions, ...tokens.map(({ position }) => position)];
  const after = joining[0] ? walksFrom(simulator, problem, tokens, starts) : [];
  const keys = problem.keys.map((key, i) => answerFor(problem, key, before[i] ?? [], after[i]));
  const join = newcomers(problem).map((node) => shareOf(problem, node, after.slice(keys.length)));
  const moved = problem.keys.filter((_, i) => {
    const { replicas = [], afterJoin = replicas } = keys[i] ?? {};
    return without(afterJoin, replicas).length > 0;
  });
  if (join.length > 0 && keys.length > 0) {
    const others = moved.length < keys.length ? ' No other key moves.' : '';
    join.push(moved[0] ? `That moves ${listed(moved.map(keyText))}.${others}` : 'No key moves.');
  }
  const [only] = keys.length === 1 && join.length === 0 ? before : [];
  const notes = only
    ? notesOf(upTo(only, askedOf(problem)))
    : Object.fromEntries(joining.map(({ position }) => [position, 'joins']));
  const nodes = [...ring.nodes, ...newcomers(problem)];
  return { keys, join, line: { ...ring, nodes, tokens, keys: positions, notes } };
}

/** Writes each key. The joins come just after the moment at which the ring opens. */
export function scenarioOfProblem(problem: Problem): Scenario {
  const { ring, joining, n, r, w } = problem;
  const positions = new Set(problem.keys.map(({ position }) => position));
  const puts = [...positions].map((key_at, i): EntryForm => {
    const as = i === 0 ? WRITE.name : `${WRITE.name} ${i + 1}`;
    return { at_ms: WRITE.at_ms, put: { as, key_at, value: 'milk' } };
  });
  const joins = newcomers(problem).map((name): EntryForm => {
    const tokens = joining.flatMap(({ node, position }) => (node === name ? position : []));
    return { at_ms: JOIN_MS, join: { name, via: ring.nodes[0], tokens } };
  });
  return {
    version: 1,
    title: 'My problem',
    note: `${joins[0] ? 'Press Play to see the join. ' : ''}Put or get a key at any position, kill \
a node, or add one. The View menu has the ring as a number line.`,
    seed: 'problem',
    config: { ...configOf(ring), n, r, w },
    ...(ring.labels && { position_labels: ring.labels }),
    script: [...puts, ...joins],
    until_ms: 3_600_000,
  };
}
