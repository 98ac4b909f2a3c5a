// The calls of `dynamo-playground/sim`.

import { pathToFileURL } from 'node:url';
import { inRoot } from '../../../tools/lib/paths.mjs';
import { overwrite, PREDICATES, put, ROUNDS, scenarioOf, times, whileDown } from './scenarios.mjs';

const SIZE = 500;
const OPEN_ENDED = { version: 1, seed: 1, until_ms: 36_000_000 };

async function processorSeconds(work) {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

/** Calls that a program may make after each of its puts. */
const AFTER_EACH_PUT = {
  step: (sim) => ['event', 'message'].forEach((kind) => void sim.step(kind)),
  seek: (sim) => sim.seek(sim.now + 100),
  runUntil: (sim) => sim.runUntil({ converged: {} }, sim.now + 1000),
  key: (sim, i) => sim.key(`k${i}`),
  health: (sim) => sim.health(),
  outcomes: (sim) => sim.outcomes(),
};

/** Calls whose result, or work, is as large as the run. */
const AT_THE_END = {
  state: (sim) => sim.state(),
  scenario: (sim) => sim.scenario(),
  events: (sim) => sim.events(),
  'seek back': (sim) => sim.seek(sim.now / 2),
  'command in the past': (sim) => {
    sim.seek(sim.now / 2);
    sim.command({ get: { key: 'k0' } });
  },
  'the first outcomes': (sim) => sim.outcomes(),
};

export async function simulatorCases() {
  const { run, simulate } = await import(pathToFileURL(inRoot('lib/sim.mjs')).href);

  const running = (name, unit, scenario, size = SIZE) => ({
    name: `run(), ${name}`,
    size,
    unit,
    seconds(size) {
      const text = JSON.stringify(scenario(size));
      return processorSeconds(() => run(text));
    },
  });

  const stepping = (name, round, end = () => {}) => ({
    name: `sim.${name}`,
    size: SIZE,
    unit: 'rounds',
    async seconds(size) {
      const sim = await simulate(OPEN_ENDED);
      const seconds = await processorSeconds(() => {
        for (let i = 0; i < size; i++) round(sim, i);
        end(sim);
      });
      sim.dispose();
      return seconds;
    },
  });
  const issue = (sim, command) => {
    const op = sim.command(command);
    if (op) sim.wait(op);
    else sim.seek(sim.now + 50);
  };
  const write = (sim, i) => issue(sim, put(i));
  const withPut = (call) => (sim, i) => {
    write(sim, i);
    call(sim, i);
  };
  const atOnce = (script) => ({ version: 1, seed: 1, script, until_ms: 5000 });
  const expecting = (predicate) => (i) => [put(i), { expect: predicate(i) }];
  const oneKey = (size) =>
    scenarioOf(size, (i) => [overwrite(i), { expect: { linearizable: { key: 'k', is: true } } }]);
  const each = (table, make) => Object.entries(table).map(([name, value]) => make(name, value));

  // The first calls of a module run before it is optimised.
  for (let i = 0; i < 4; i++) {
    await running('', '', (size) => scenarioOf(size, ROUNDS.puts)).seconds(2 * SIZE);
    await stepping('', write).seconds(SIZE);
  }
  return [
    ...each(ROUNDS, (name, round) => running(name, 'rounds', (size) => scenarioOf(size, round))),
    ...each(PREDICATES, (name, predicate) =>
      running(`expect ${name}`, 'puts', (size) => scenarioOf(size, expecting(predicate))),
    ),
    ...['hints', 'converged', 'status', 'kept', 'invariants'].map((name) => {
      // Either answer will do.
      const asking = (i) => ({ any: [PREDICATES[name](i), PREDICATES.keys()] });
      const scenario = (size) => scenarioOf(size, whileDown(expecting(asking)));
      return running(`expect ${name} while a node is down`, 'puts', scenario);
    }),
    running('one status while a node is down', 'puts', (size) => {
      const last = (i) => (i === size - 1 ? [{ expect: { status: 'degraded' } }] : [put(i)]);
      return scenarioOf(size, whileDown(last));
    }),
    { ...running('expect linearizable of one key', 'puts', oneKey, 200), isKnownQuadratic: true },
    running('failed expectations', 'puts', (size) =>
      scenarioOf(size, (i) => [put(i), { expect: { not: PREDICATES.outcome(i) } }]),
    ),
    running('puts at one instant', 'puts', (size) =>
      atOnce(times(size, (i) => ({ at_ms: 0, ...put(i) }))),
    ),
    running(
      'one large all',
      'predicates',
      (size) => atOnce([{ at_ms: 0, expect: { all: times(size, PREDICATES.counter) } }]),
      10 * SIZE,
    ),
    running(
      'a workload',
      'keys',
      (keys) => ({
        ...atOnce([
          { at_ms: 0, workload: { clients: 10, keys, ops_per_second: 1000, for_ms: 2 * keys } },
        ]),
        until_ms: 2 * keys,
      }),
      4 * SIZE,
    ),
    ...each(ROUNDS, (name, round) =>
      stepping(`command(), ${name}`, (sim, i) => round(i).forEach((it) => void issue(sim, it))),
    ),
    ...each(PREDICATES, (name, predicate) =>
      stepping(
        `holds(), ${name}`,
        withPut((sim, i) => sim.holds(predicate(i))),
      ),
    ),
    ...each(AFTER_EACH_PUT, (name, call) => stepping(`${name}() after each put`, withPut(call))),
    stepping('health() while a node is down', (sim, i) => {
      if (i === 0) sim.command({ crash: { node: 'C' } });
      write(sim, i);
      sim.health();
    }),
    ...each(AT_THE_END, (name, call) => stepping(`command(), then ${name}`, write, call)),
  ];
}
