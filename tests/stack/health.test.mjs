// The health check in the cases where equal Merkle roots, or unequal ones, would mislead it.

import { beforeAll, describe, expect, test } from 'vitest';
import { HealthCheck } from '../../www/pkg/dynamo_peer.js';
import { runCheck } from '../../www/shared/observer/health-check';
import { addItem, direct } from './clients.mjs';
import { askHealth } from './health.mjs';
import { runCase } from './run.mjs';
import { command } from './steps.mjs';
import { loadModule } from './world.mjs';

beforeAll(loadModule);

/** Runs a script on a new ring of Node processes, with helpers that ask its first node. */
function onRing(size, script, more) {
  const given = { seed: 1, hosts: 'process', size, quorum: [3, 2, 2], steps: [], ...more };
  return runCase(given, (run) => {
    const { world, oracle } = run;
    const [a] = world.machines;
    const settled = async (promise, ms) => (await world.scheduler.settle(promise, ms)).value;
    const ask = () => settled(askHealth(run, a));
    const write = (count, prefix = 'key') => {
      const keys = Array.from({ length: count }, (_, i) => `${prefix}-${i}`);
      return settled(Promise.all(keys.map((key) => addItem(oracle, direct(a), key))));
    };
    /** Returns every answer up to the first healthy one. */
    const untilHealthy = async () => {
      const answers = [await ask()];
      while (answers.at(-1)?.status !== 'healthy') {
        expect(answers.length).toBeLessThan(600);
        await world.scheduler.pass(100);
        answers.push(await ask());
      }
      return answers;
    };
    /** Runs a check outside the nodes. `before` is awaited before each probe is delivered. */
    const checkWith = async (before, listsKeys = false) => {
      const [check, rounds, bytes] = [new HealthCheck(a.id, listsKeys), new Map(), { all: 0 }];
      const send = async (id, probe) => {
        const machine = world.machines.find((one) => one.id === id);
        rounds.set(id, (rounds.get(id) ?? 0) + 1);
        await before(machine, rounds.get(id) - Number(machine === a));
        const response = await machine.thread.run(() =>
          machine.host.operator.checks.respond(probe),
        );
        bytes.all += probe.length + response.length;
        return { response, isPartitioned: false };
      };
      await settled(
        a.thread.run(() => runCheck(check, send)),
        200_000,
      );
      const result = { ...check.result(), bytes: bytes.all };
      check.free();
      return result;
    };
    return script({ ...run, settled, ask, write, untilHealthy, checkWith });
  });
}

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const named = ({ nodes }, wanted) => nodes.find(({ name }) => name === wanted);

describe.each([3, 5])('on %i nodes', (size) => {
  test('an answer counts keys and members, and its bytes do not grow with the keys', () =>
    onRing(size, async ({ world, ask, write, checkWith }) => {
      expect(await ask()).toMatchObject({
        status: 'healthy',
        members: size,
        keys: { replicated: 0 },
      });
      const bytes = [];
      for (const prefix of ['a', 'b', 'c']) {
        await write(900, prefix);
        await world.scheduler.pass(3_000);
        bytes.push((await checkWith(() => {})).bytes);
      }
      expect(await ask()).toMatchObject({ status: 'healthy', keys: { replicated: 2_700 } });
      expect(bytes[2]).toBeLessThan(bytes[1] * 1.01);
    }));

  test('a silent node makes it unknown, then degraded, and its hints are counted', () =>
    onRing(size, async ({ world, oracle, ask, write, untilHealthy }) => {
      const c = world.machine('C');
      await write(40);
      await world.scheduler.pass(500);
      const own = c.status().keys;
      oracle.stop(c);
      expect(await ask()).toMatchObject({
        status: 'unknown',
        problem: expect.stringContaining('C'),
      });
      await write(20);
      await world.scheduler.pass(12_000);
      const hints = world.machines.reduce((sum, one) => sum + (one.status()?.hints ?? 0), 0);
      expect(hints > 0).toBe(size > 3);
      expect(await ask()).toMatchObject({
        status: 'degraded',
        outstanding: { down: ['C'] },
        keys: { replicated: 40 - own, hinted: hints, under_replicated: own - hints },
        hints,
      });
      c.start();
      const answers = await untilHealthy();
      expect(answers.some((one) => one.status === 'recovering' && named(one, 'C').lacks)).toBe(
        true,
      );
      expect(answers.at(-1)).toMatchObject({ keys: { replicated: 40 }, hints: 0 });
    }));

  test('it is not healthy while a member suspects another, although the replicas agree', () =>
    onRing(size, async ({ world, ask, untilHealthy }) => {
      const others = world.machines.slice(1).map(({ name }) => name);
      await command(world, (commands) => commands.partition(['A'], others));
      expect(await ask()).toMatchObject({
        status: 'degraded',
        outstanding: { is_partitioned: true },
      });
      await world.scheduler.pass(15_000);
      await command(world, (commands) => commands.heal());
      const [first] = await untilHealthy();
      expect(first.status).toBe('recovering');
      expect(first.nodes.some(({ suspects }) => suspects.length > 0)).toBe(true);
      const members = world.machines.flatMap((machine) => machine.status().members);
      expect(members.filter(({ is_up }) => !is_up)).toEqual([]);
    }));

  test('a write that a replica has only in memory does not count', () =>
    onRing(size, async ({ world, ask, write, untilHealthy }) => {
      const { disk } = world.machine('C');
      disk.stall();
      await write(10);
      expect(named(await ask(), 'C').state).not.toBe('up');
      await world.scheduler.pass(6_000);
      const answer = await ask();
      expect(answer.status).toBe('degraded');
      expect(named(answer, 'C').problem).toMatch(/disk has not completed a write/);
      disk.resume();
      await untilHealthy();
    }));

  test('a node that restarts during a check makes its result void', () =>
    onRing(size, async ({ world, oracle, checkWith }) => {
      const c = world.machine('C');
      const result = await checkWith(async (machine, round) => {
        if (machine !== c || round !== 3) return;
        oracle.stop(c);
        await c.start();
        await wait(2_000);
      });
      expect(result).toMatchObject({
        status: 'unknown',
        problem: expect.stringContaining('restart'),
      });
    }));

  test('a key that is written between any two probes does not keep it from being healthy', () =>
    onRing(size, async ({ world, oracle, checkWith }) => {
      let previous = Promise.resolve();
      const result = await checkWith(() => {
        previous = previous
          .then(() => wait(1))
          .then(() => addItem(oracle, direct(world.machines[0]), 'hot'));
        return previous;
      });
      expect(result).toMatchObject({ status: 'healthy', keys: { replicated: 1 } });
    }));

  test('a deleted key is counted apart, however long a check takes', () =>
    onRing(size, async ({ world, settled, checkWith }) => {
      const send = direct(world.machines[0]);
      const { context } = await settled(send({ kind: 'put', key: 'gone', value: 'v' }));
      await settled(send({ kind: 'delete', key: 'gone', context }));
      await world.scheduler.pass(500);
      const early = world.machines.find((machine) => machine.status().deleted_keys > 0);
      const result = await checkWith(async (machine, round) => {
        if (round === 3 && machine !== early) await wait(70_000);
      }, true);
      expect(result).toMatchObject({ status: 'healthy', keys: { replicated: 0 }, deleted_keys: 1 });
      expect(result.nodes.map(({ keys }) => keys)).toEqual(Array(size).fill(0));
    }));

  test('deleted keys are counted apart, whether the check lists them or compares only hashes', () =>
    onRing(size, async ({ world, settled, write, checkWith }) => {
      const send = direct(world.machines[0]);
      await write(30);
      for (let i = 0; i < 7; i++) {
        const { context } = await settled(send({ kind: 'put', key: `gone-${i}`, value: 'v' }));
        await settled(send({ kind: 'delete', key: `gone-${i}`, context }));
      }
      await world.scheduler.pass(500);
      for (const listsKeys of [false, true]) {
        const result = await checkWith(() => {}, listsKeys);
        expect(result).toMatchObject({ keys: { replicated: 30 }, deleted_keys: 7 });
      }
    }));

  test('a node that has lost many keys is estimated, and counted when it has them again', () =>
    onRing(
      size,
      async ({ world, write, untilHealthy }) => {
        for (const prefix of 'ab') await write(500, prefix);
        await command(world, (commands) => commands.fault('C', 'lose-disk'));
        // A fast link could refill C between two checks.
        world.network.mbit = 0.5;
        await command(world, (commands) => commands.restart('C'));
        const answers = await untilHealthy();
        const estimate = answers.find((one) => !one.is_exact && named(one, 'C').lacks > 100);
        expect(estimate).toMatchObject({ status: 'recovering' });
        expect(answers.at(-1)).toMatchObject({ is_exact: true, keys: { replicated: 1_000 } });
      },
      { hosts: 'durable-object', deployment: { partitioning: { strategy: 3, partitions: 5 } } },
    ));

  test('a full replica and a refused key are named', () =>
    onRing(
      size,
      async ({ world, take, ask }) => {
        const { disk } = world.machine('C');
        disk.capacity = disk.bytes.length + 900;
        await world.scheduler.pass(3_000);
        expect(await ask()).toMatchObject({ status: 'degraded', outstanding: { full: ['C'] } });
        disk.capacity = Infinity;
        await world.scheduler.pass(3_000);
        await take({ type: 'pile', key: 1, count: 2 });
        await world.scheduler.pass(30_000);
        expect(await ask()).toMatchObject({
          status: 'degraded',
          outstanding: { refused: ['key-1'] },
        });
      },
      { limits: { siblings: 2 } },
    ));

  test('a removed node does not count, unless too few members remain', () =>
    onRing(size, async ({ world, oracle, ask, write }) => {
      await write(20);
      await command(world, (commands) => commands.remove('C'));
      await world.scheduler.pass(30_000);
      oracle.stop(world.machine('C'));
      await world.scheduler.pass(15_000);
      expect(await ask()).toMatchObject({
        status: size > 3 ? 'healthy' : 'degraded',
        members: size - 1,
        outstanding: { down: [], missing_members: size > 3 ? 0 : 1 },
      });
    }));

  test.each([
    [{ hinted_handoff: false }, 'healthy'],
    [{ hinted_handoff: false, anti_entropy: false }, 'degraded'],
  ])('with %o, missed writes leave it %s', (deployment, status) =>
    onRing(
      size,
      async ({ world, ask, write }) => {
        await command(world, (commands) => commands.fault('C', 'kill'));
        await write(20);
        await command(world, (commands) => commands.restart('C'));
        await world.scheduler.pass(60_000);
        const { hints, outstanding, ...answer } = await ask();
        expect([answer.status, hints > 0]).toEqual([status, size > 3]);
        const stuck = size > 3 ? outstanding.need_handoff : outstanding.need_anti_entropy;
        expect(stuck).toBe(named(answer, 'C').lacks);
      },
      // Without `safe_recovery`, a restart starts no comparison either.
      {
        hosts: 'durable-object',
        deployment: { ...deployment, safe_recovery: false },
        modes: { read_repair: false },
      },
    ),
  );
});

test('an outage and its end are logged once by each other node', () =>
  onRing(3, async ({ world, oracle }) => {
    const c = world.machine('C');
    oracle.stop(c);
    await world.scheduler.pass(25_000);
    c.start();
    await world.scheduler.pass(8_000);
    expect(
      world.lines
        .join()
        .match(/\w: \w is \w*reachable/g)
        .sort(),
    ).toEqual([
      'A: C is reachable',
      'A: C is unreachable',
      'B: C is reachable',
      'B: C is unreachable',
    ]);
  }));

test('a ring with a node 600 ms away is healthy while its keys are written again and again', () =>
  onRing(4, async ({ world, ask }) => {
    const { scheduler, machines } = world;
    for (const socket of machines[3].thread.endpoints) {
      const [emit, { thread }] = [socket.emit.bind(socket), socket];
      socket.emit = (...event) => thread.after(600, () => emit(...event));
    }
    let turn = 0;
    const update = async () => {
      const [send, key] = [direct(machines[turn % 3]), `cart-${turn++ % 10}`];
      const { context } = await send({ kind: 'get', key });
      await send({ kind: 'put', key, value: `${turn}`, context });
    };
    const client = scheduler.clock.setInterval(update, 75);
    await scheduler.pass(6_000);
    const statuses = [await ask(), await ask(), await ask()].map(({ status }) => status);
    scheduler.clock.clearInterval(client);
    for (const socket of machines[3].thread.endpoints) socket.close();
    expect(statuses).toContain('healthy');
  }));
