/** Runs the reads and writes of two clients on one cart, through the nodes that the reader chose. */

import type { Clock, Version } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import { valueText } from '../../state/text';
import type { RunTrial, Script } from './trial';

export const COORDINATORS = ['A', 'B', 'C'];
export const CLIENTS = ['Ann', 'Bob'] as const;
/** Each write adds the next of these. */
export const ITEMS = ['milk', 'eggs', 'jam', 'tea', 'rice', 'oil', 'ham'];

export type Client = (typeof CLIENTS)[number];

export interface Move {
  client: Client;
  /** The coordinator of a write; null for a read. */
  via: string | null;
}

/** What a client knows from its latest request. */
export interface Context {
  /** The names of its versions. */
  names: string[];
  clock: Clock;
  /** The union of their carts. */
  cart: string[];
}

export interface MadeVersion {
  name: string;
  client: Client;
  via: string;
  clock: Clock;
  cart: string[];
  context: Context;
  /** The indexes of the versions that it directly supersedes. */
  supersedes: number[];
  /** The stored versions that it superseded, although its client had not seen them. */
  lost: string[];
}

export interface Clocks {
  moves: readonly Move[];
  versions: MadeVersion[];
  contexts: Record<Client, Context>;
  /** The names of the versions that a read returns now. */
  latest: string[];
}

/** The paper says D1, but the lessons have a node D. */
export const versionName = (index: number): string => `V${index + 1}`;

const STEP_MS = 200;
const CONFIG = { nodes: 3, r: 3, w: 3 };

function contextOf(versions: readonly Version[]): Context {
  const carts = versions.map(({ value }) => valueText(value).split(','));
  const counters = COORDINATORS.map(
    (node) => [node, Math.max(0, ...versions.map(({ clock }) => clock[node] ?? 0))] as const,
  );
  return {
    names: carts.map((cart) => versionName(ITEMS.indexOf(cart.at(-1) ?? ''))).sort(),
    clock: Object.fromEntries(counters.filter(([, counter]) => counter > 0)),
    cart: ITEMS.filter((item) => carts.flat().includes(item)),
  };
}

/** A write's value depends on what its client has read, so each write takes one more run. */
export async function runClocks(trial: RunTrial, moves: readonly Move[]): Promise<Clocks> {
  const script: Script = [];
  const versions: MadeVersion[] = [];
  let stored = { op: undefined as string | undefined, context: contextOf([]) };
  const known = { Ann: stored, Bob: stored };
  for (const { client, via } of moves) {
    if (!via) {
      known[client] = stored;
      continue;
    }
    const { op, context } = known[client];
    const [name, at_ms] = [versionName(versions.length), STEP_MS * versions.length];
    const value = [...context.cart, ITEMS[versions.length]].join();
    script.push(
      { at_ms, put: { as: name, key: CART, value, via, context: op } },
      { at_ms: at_ms + STEP_MS / 2, get: { as: `after ${name}`, key: CART, via } },
    );
    const scenario = { config: CONFIG, script, until_ms: at_ms + STEP_MS };
    const [write, read, { made }] = await trial(scenario, [
      ['op', name],
      ['op', `after ${name}`],
      ['lineage', CART],
    ]);
    const [written, now] = [contextOf(write.versions), contextOf(read.versions)];
    const seen = context.cart.map((item) => versionName(ITEMS.indexOf(item)));
    const lost = stored.context.names.filter((one) => ![...now.names, ...seen].includes(one));
    const { clock, cart } = written;
    versions.push({
      name,
      client,
      via,
      clock,
      cart,
      context,
      lost,
      supersedes: made.at(-1)?.covers ?? [],
    });
    known[client] = { op: name, context: written };
    stored = { op: read.id, context: now };
  }
  const contexts = { Ann: known.Ann.context, Bob: known.Bob.context };
  return { moves, versions, contexts, latest: stored.context.names };
}
