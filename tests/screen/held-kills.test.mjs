// Kills each real node after each hop of a held request, and the same node in the simulator.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { initSync, Sim } from '../../www/pkg/dynamo_playground.js';
import { CART, FIRST_MINUTE } from '../../www/src/state/content/scenarios';
import { loadModule } from '../stack/world.mjs';
import { isTrueAccount } from './account-claims.mjs';
import { ALL, caption, finish, holdersOf, pauseAfter, withCart } from './held.mjs';

initSync({
  module: readFileSync(new URL('../../www/pkg/dynamo_playground_bg.wasm', import.meta.url)),
});
beforeAll(loadModule);

const [START_MS, LATENCY_MS, FLUSH_MS] = [3_000, 10, 2];
const REQUESTS = {
  put: { as: 'request', key: CART, value: 'milk', via: 'A' },
  get: { as: 'request', key: CART, via: 'A' },
};

/**
 * Between two hops, a real node has stored what it received, and its messages have not left. A
 * simulated node sends them in the instant that its flush ends, so a crash alone comes either too
 * early or too late. It is therefore made mute just before the hop arrives, and crashes just after.
 */
function simulate(kind, node, hops) {
  const flushMs = kind === 'put' ? FLUSH_MS : 0;
  const arrival = START_MS + hops * (flushMs + LATENCY_MS);
  const others = [...'ABCDEF'].filter((name) => name !== node);
  const script = [
    ...(kind === 'get' ? [{ at_ms: 1_000, put: { ...REQUESTS.put, as: 'earlier' } }] : []),
    { at_ms: START_MS, [kind]: REQUESTS[kind] },
    { at_ms: arrival - 0.5, cut: { from: [node], to: others, one_way: true } },
    { at_ms: arrival + flushMs + 0.5, crash: { node } },
  ].sort((a, b) => a.at_ms - b.at_ms);
  const config = {
    nodes: 6,
    partitioning: FIRST_MINUTE.config.partitioning,
    profile: 'production',
    disk_latency_ms: [FLUSH_MS, FLUSH_MS],
    network: { latency_ms: [LATENCY_MS, LATENCY_MS] },
  };
  const { version, seed } = FIRST_MINUTE;
  const sim = new Sim(JSON.stringify({ version, seed, config, script, until_ms: 60_000 }));
  sim.advance(START_MS + 5_000, 1e6);
  const { nodes, ops } = sim.state();
  sim.free();
  const holders = Object.entries(nodes).flatMap(([name, { keys, hints }]) => [
    ...(keys[CART]?.length ? [name] : []),
    ...hints.map((hint) => `${name} for ${hint.for}`),
  ]);
  return { outcome: ops.request.outcome, holders: holders.sort() };
}

const CASES = ['put', 'get'].flatMap((kind) =>
  [...'ABCDEF'].flatMap((node) => [0, 1, 2].map((hops) => [kind, node, hops])),
);
const SAMPLE = ['put,A,0', 'put,A,1', 'put,A,2', 'put,B,0', 'put,C,1', 'get,A,1', 'get,B,0'];

test.each(CASES.filter((one) => ALL || SAMPLE.includes(one.join())))(
  'a %s whose node %s is killed after %i hops',
  (kind, node, hops) =>
    withCart(async (one) => {
      if (kind === 'get') await one.press();
      const read = { do: 'read', command: { get: REQUESTS.get } };
      const op = await pauseAfter(one, hops, kind === 'get' ? read : undefined);
      expect(await one.run('kill', () => one.commands.fault(node, 'kill'))).toBeUndefined();
      expect(one.world.machine(node).isRunning).toBe(false);
      const phases = await finish(one);

      const real = { outcome: op.outcome, holders: holdersOf(one, 'milk') };
      expect(real).toEqual(simulate(kind, node, hops));
      const isUnanswered = node === 'A' && hops < 2;
      expect(op.outcome).toBe(isUnanswered ? 'timeout' : 'ok');
      expect(phases.some(({ is }) => is === 'skipping')).toBe(isUnanswered);
      const senders = phases.flatMap(({ flights = [] }) => flights.map(({ from }) => from));
      expect(senders).not.toContain(one.world.machine(node).id);

      // The account is true at once, because it has not waited for a replay.
      expect(one.narration().statement).toMatchObject({ is: 'account', facts: { request: op } });
      expect(isTrueAccount(one.truth(), op, caption(one)), caption(one)).toBe(true);
      expect(one.ring.run.snap.ops[0].outcome).toBe(op.outcome);
      await one.check();
    }),
);
