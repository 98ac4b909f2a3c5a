/** For unit tests: boards that are played on the real simulator, and drafts of their lessons. */

import { Sim } from '../../../pkg/dynamo_playground.js';
import type { Rng } from '../../../shared/rng.ts';
import { type Command, ROUNDING_MS } from '../../engine/actions';
import type { Engine } from '../../engine/client';
import type { SimRequest } from '../../engine/protocol';
import { answer, nothing } from '../../engine/world';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { Connect } from '../../state/session';
import '../../state/test-engine';
import { NEW_WHITEBOARD } from '../../state/whiteboard-runs';
import { AskDraft } from './ask-draft';

/** Answers without a timer between two calls, which hundreds of boards would wait for. */
const connect: Connect = () => {
  const own = nothing();
  const call = async (call: string, args: object): Promise<unknown> => {
    const reply = await answer({ id: 0, call, args } as SimRequest, own);
    if ('value' in reply) return reply.value;
    throw new Error('error' in reply ? reply.error : reply.fatal.message);
  };
  return { call: call as Engine['call'], stop: () => own.sim?.free() };
};

export class PlayedBoard {
  readonly sim: Sim;

  constructor(changes: Partial<ScenarioJson> = {}) {
    const config = { ...NEW_WHITEBOARD.config, ...changes.config };
    this.sim = new Sim(JSON.stringify({ ...NEW_WHITEBOARD, ...changes, config }));
    this.sim.seek(500);
  }

  /** Issues commands as the whiteboard does, and then waits. Returns the name of a request. */
  act(commands: Command | Command[], wait_ms = 3000): string {
    const { sim } = this;
    sim.seek(sim.now() + ROUNDING_MS);
    const id = sim.commands([commands].flat().map((command) => JSON.stringify(command)));
    sim.seek(sim.now() + wait_ms);
    return id;
  }

  draft(): Promise<AskDraft> {
    return AskDraft.of(JSON.parse(this.sim.scenario()), this.sim.now(), connect);
  }
}

/** Row 1 of the whiteboard. */
export function staleRead(key = 'cart:ann', older = 'milk', newer = 'milk, eggs'): PlayedBoard {
  const board = new PlayedBoard();
  const put = { key, client: 'Ann', via: 'A', w: 1 };
  const context = board.act({ put: { ...put, value: older } });
  board.act({ cut: { from: ['C'], to: ['A', 'B', 'D', 'E', 'F'] } });
  board.act({ put: { ...put, value: newer, context } });
  board.act({ get: { key, client: 'Bob', via: 'C', r: 1 } });
  return board;
}

const KEYS = ['cart:ann', 'cart:ann', 'cart:ann', 'apple', 'a [[replica]] <b>of. Mine</b>'];
const VALUES = ['milk', 'jam', 'milk, eggs', '', '[[hint]]', 'a b '.repeat(60), 'a  b '.repeat(60)];
/** A teacher acts while the board is paused, in the middle of a request, and at leisure. */
const WAITS_MS = [0, 20, 70, 300, 1000, 2500, 2500, 2500, 6000];

export function randomBoard(rng: Rng, gestures: number): PlayedBoard {
  const n = rng.pick([2, 3, 3, 3, 4]);
  const versioning = rng.pick(['dotted', 'dotted', 'vector-clock', 'last-write-wins']);
  const config = { n, versioning, quorum: rng.pick(['sloppy', 'sloppy', 'strict']) };
  const board = new PlayedBoard({ seed: `board-${rng.below(1e6)}`, config });
  const nodes = ['A', 'B', 'C', 'D', 'E', 'F'];
  const request = (kind: 'put' | 'get' | 'delete'): Command => {
    const key = rng.pick(KEYS);
    const client = rng.pick(['Ann', 'Bob']);
    const common = { key, client, via: rng.pick(nodes) };
    const quorum = 1 + rng.below(n);
    if (kind === 'get') return { get: { ...common, r: quorum } };
    const seen = board.sim.ops().filter((op) => op.key === key && op.outcome === 'ok');
    const context = seen.find((op) => kind === 'delete' || op.client === client)?.id;
    const write = { ...common, w: quorum, context };
    if (kind === 'delete' && context) return { delete: write };
    return { put: { ...write, value: rng.pick(VALUES) } };
  };
  const join = (): Command => {
    const name = String.fromCharCode(65 + nodes.length);
    const via = rng.pick(nodes);
    nodes.push(name);
    return { join: { name, via } };
  };
  const cut = (): Command => {
    const order = rng.shuffled(nodes);
    const size = 1 + rng.below(3);
    return { cut: { from: order.slice(0, size), to: order.slice(size) } };
  };
  const crash = (node: string): Command => ({ crash: { node, disk: rng.pick(['keep', 'lose']) } });
  const kinds = ['put', 'put', 'put', 'get', 'get', 'get', 'delete', 'delete'] as const;
  const others: (() => Command | Command[])[] = [
    () =>
      rng
        .shuffled(nodes)
        .slice(0, 1 + rng.below(2))
        .map(crash),
    cut,
    () => ({ heal: {} }),
    () => (nodes.length < 9 ? join() : { heal: {} }),
  ];
  const moves = [...kinds.map((kind) => () => request(kind)), ...others];
  for (let i = 1; i < gestures; i++) board.act(rng.pick(moves)(), rng.pick(WAITS_MS));
  board.act(request(rng.pick([...kinds, 'get', 'get'])), rng.pick(WAITS_MS));
  return board;
}
