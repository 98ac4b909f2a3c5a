/** Plays experiments, one after another, in a module of their own. */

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
import { isTrap, trapText, unstartedText } from './trap';

const started = init();
let panic = '';

// The panic hook writes to the console; the sentence is what broke.
const consoleError = console.error.bind(console);
console.error = (...args: unknown[]) => {
  panic = String(args[0]);
  consoleError(...args);
};

const send = (reply: Reply): void => self.postMessage(reply);

const HANDLERS: { [K in keyof SwarmCalls]: (args: SwarmCalls[K]['in']) => SwarmCalls[K]['out'] } = {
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

self.onmessage = async ({ data: { id, call, args } }: MessageEvent<SwarmRequest>) => {
  try {
    await started;
  } catch (thrown) {
    send({ id, fatal: { started: false, message: unstartedText(thrown) } });
    self.close();
    return;
  }
  // One handler per call; the request's type ties its arguments to it.
  const play = HANDLERS[call] as (args: SwarmRequest['args']) => unknown;
  try {
    send({ id, ok: true, value: play(args) });
  } catch (thrown) {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    if (!isTrap(error)) return send({ id, ok: false, error: error.message });
    send({ id, fatal: { started: true, message: trapText(error, panic) } });
    self.close();
  }
};
