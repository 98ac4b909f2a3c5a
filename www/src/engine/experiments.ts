/** The calls of the experiments' wasm module, for a worker or the page's thread. */

import init, {
  compared,
  compareRuns,
  Fork,
  gossip,
  gossipModel,
  hostileScenario,
  staleness,
  stalenessModel,
  staleRun,
  throughput,
  trySeed,
} from '../../pkg/dynamo_swarm.js';
import type { Asked, Reply, SwarmCalls, SwarmRequest } from './protocol';
import { once, replyTo } from './reply';
import { SEARCH_HANDLERS } from './search-calls';

const HANDLERS: { [K in keyof SwarmCalls]: (args: SwarmCalls[K]['in']) => SwarmCalls[K]['out'] } = {
  ...SEARCH_HANDLERS,
  trySeed: (a) => trySeed(a.scenario, a.seed),
  hostileScenario: (a) => hostileScenario(a.scenario, a.seed),
  throughput: (a) => throughput(a.machines),
  compareRuns: (a) => compareRuns(a.one, a.other, a.to_ms),
  futures: ({ first, count, ...asked }) => {
    const holds = forkOf(asked).holds(first, count);
    return Array.from(holds, (one) => one === 1);
  },
  staleness: (a) => staleness(a.network, a.n, a.r, a.w, a.puts, a.seed),
  stalenessModel: (a) => stalenessModel(a.network, a.n, a.r, a.w, a.trials),
  staleRun: (a) => staleRun(a.network, a.n, a.r, a.w, a.after_ms),
  gossip: (a) => [...gossip(a.nodes, a.news, a.seed)],
  compared: (a) => compared(a.name, a.part),
  gossipModel: (a) => gossipModel(a.nodes),
};

/** The run that was played last up to where its futures begin: seldom is another asked for. */
let fork: { of: string; at: Fork } | null = null;

function forkOf({ scenario, ask, from_ms, at_ms }: Asked): Fork {
  const of = JSON.stringify([scenario, ask, from_ms, at_ms]);
  if (fork?.of !== of) {
    fork?.at.free();
    fork = null;
    fork = { of, at: new Fork(scenario, ask, from_ms, at_ms) };
  }
  return fork.at;
}

const start = once(init);

export function answer({ id, call, args }: SwarmRequest): Promise<Reply> {
  // The request's type ties its arguments to its handler.
  const handle = HANDLERS[call] as (args: SwarmRequest['args']) => unknown;
  return replyTo(id, start, () => handle(args));
}
