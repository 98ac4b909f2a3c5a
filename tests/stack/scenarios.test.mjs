// Chosen runs on the swarm's machinery. Each also passes all checks of a random run.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { Links } from '../../www/shared/links/links';
import { partitionOf } from '../../www/src/live/observing/members';
import { addItem, direct } from './clients.mjs';
import { checkBalance, converge, runCase, runSeed } from './run.mjs';
import { command, steps } from './steps.mjs';
import { loadModule, replace } from './world.mjs';

const HOSTS = ['worker', 'process', 'durable-object'];
const ring = (hosts, size, steps = []) => ({ seed: 1, hosts, size, quorum: [3, 2, 2], steps });
const write = { type: 'write', node: 0, key: 0, count: 6 };
const wait = (ms) => ({ type: 'wait', ms });

beforeAll(loadModule);

test('a seed replays exactly, message for message', async () => {
  const digests = async () => {
    const all = [];
    for (const seed of [3, 4, 5]) all.push((await runSeed(seed, false)).digest);
    return all;
  };
  const first = await digests();
  expect(await digests()).toEqual(first);
  expect(new Set(first).size).toBe(3);
});

test('a failure shrinks to a few steps', async () => {
  onTestFinished(replace([[Links.prototype, 'partition', () => {}]]));
  let result = {};
  // A small ring and brief steps keep the many runs short.
  const isBrief = ({ type }) => ['partition', 'heal', 'write', 'kill', 'restart'].includes(type);
  const small = steps.map((drawn) => ({ ...ring('process', 3), steps: drawn.filter(isBrief) }));
  for (let seed = 0; !result.error && seed < 20; seed++) result = await runSeed(seed, true, small);
  expect(result.error).toContain('across the partition');
  expect(result.smallest.steps.length).toBeLessThanOrEqual(3);
});

test('a ring serves, and is balanced, at every size from 6 to 24 and back to 3', () =>
  runCase(ring('worker', 6), async ({ world, oracle }) => {
    const { scheduler, machines } = world;
    const outcomes = [];
    const client = () => {
      const via = machines[outcomes.length % 3];
      outcomes.push(addItem(oracle, direct(via), `key-${outcomes.length % 200}`));
    };
    const traffic = scheduler.clock.setInterval(client, 200);
    const change = async (work) => {
      expect(await command(world, work)).toBe(true);
      world.closePage();
      checkBalance((await converge(world))[0].status());
    };
    while (machines.length < 24) await change((commands) => commands.addNode());
    for (const { name } of scheduler.rng.shuffled(machines.slice(3))) {
      await change((commands) => commands.remove(name));
    }
    scheduler.clock.clearInterval(traffic);
    const { value } = await scheduler.settle(Promise.all(outcomes));
    expect(value.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
  }));

test('a ring that 0.4.0 stored with every key on one node becomes balanced', async () => {
  const file = new URL('../fixtures/released/unbalanced-ring-5d2960c.json.gz', import.meta.url);
  const stored = Object.entries(JSON.parse(gunzipSync(readFileSync(file))));
  const journals = Object.fromEntries(
    stored.map(([name, text]) => [name, Buffer.from(text, 'base64')]),
  );
  await runCase({ ...ring('worker', 7), journals }, async ({ world }) => {
    const counts = world.machines.map((machine) => machine.status().keys);
    expect(counts.reduce((sum, count) => sum + count)).toBe(300);
    expect(Math.max(...counts)).toBeLessThan(65);
    const read = (_, i) => direct(world.machines[i % 7])({ kind: 'get', key: `stored-${i}` });
    const { value } = await world.scheduler.settle(Promise.all(Array.from({ length: 100 }, read)));
    expect(value.map(({ items }) => items.join())).toEqual(value.map((_, i) => `<${1000 + i}>`));
  });
});

test.each(HOSTS)('a node that joins during a partition is on one side of it: %s', (hosts) => {
  const steps = [
    { type: 'partition', node: 0, size: 3 },
    { type: 'addWorker' },
    wait(4_000),
    write,
  ];
  return runCase(ring(hosts, 6, steps), async ({ world }) => {
    const { members } = world.page;
    const names = (ids) =>
      members.flatMap(({ id, name }) => (ids.includes(id) ? name : [])).join('');
    expect(partitionOf(members).sides.map(names)).toEqual(['ABC', 'DEFG']);
  });
});

test.each(HOSTS)('the ring forms again after all disks are lost: %s', async (hosts) => {
  const steps = [{ type: 'addWorker' }, wait(4_000), write, wait(400), { type: 'loseAllDisks' }];
  const { counts } = await runCase(ring(hosts, 3, steps));
  expect(counts.excused).toBe(6);
});

test('a tab that is reloaded after the loss of all disks forms its ring again', async () => {
  const { counts } = await runCase(
    ring('worker', 4, [{ type: 'loseAllDisks' }, { type: 'crash', node: 0 }]),
  );
  expect(counts.acknowledged).toBe(4);
});

test.each(HOSTS)('faults last while the teacher talks: %s', (hosts) => {
  const steps = [
    { type: 'kill', node: 2 },
    { type: 'partition', node: 0, size: 2 },
    { type: 'talk' },
  ];
  return runCase(ring(hosts, 4, steps), async ({ world }) => {
    const { members } = await world.openPage();
    expect([members[2].state, partitionOf(members)?.sides[0].length]).toEqual(['killed', 2]);
    world.closePage();
    await world.scheduler.pass(120_000);
    expect(world.machines[2].isRunning).toBe(hosts !== 'worker');
  });
});

test('a fault on a worker whose reports are lost has no time limit either', () => {
  const lost = { type: 'drop', ms: 4_000, percent: 100, between: null };
  const steps = [{ type: 'kill', node: 2 }, lost, wait(4_000), { type: 'loseDisk', node: 2 }];
  return runCase(ring('worker', 4, steps), async ({ world }) => {
    // Longer than any time limit.
    await world.scheduler.pass(610_000);
    expect(world.machines[2].isRunning).toBe(false);
  });
});

test('a kill of a worker that has never reported has no time limit', () => {
  const lost = { type: 'drop', ms: 50, percent: 20, between: null };
  const steps = [lost, { type: 'kill', node: 0 }, { type: 'talk' }];
  return runCase({ ...ring('worker', 5, steps), seed: 297647913 });
});

test('the page says that a kill without a response may still take effect', () =>
  runCase(ring('worker', 3), async ({ world, take }) => {
    const page = await world.openPage();
    await take({ type: 'pause', node: 0, ms: 12_000 });
    const kill = page.run((commands) => commands.fault('A', 'kill'));
    const { error } = await world.scheduler.settle(kill);
    expect(error.message).toBe('A did not respond. The kill may still take effect.');
    await take(wait(12_000));
    expect(world.machines[0].isRunning).toBe(false);
  }));

test('a node that has founded its ring again joins an older one that does not list it', () => {
  const join = [{ type: 'addProcess', node: 0 }, wait(4_000)];
  return runCase(ring('durable-object', 3, join), async ({ world, take }) => {
    const survivor = world.machine('D');
    survivor.thread.end();
    expect(await command(world, (commands) => commands.remove('D'))).toBe(true);
    for (const step of join) await take(step);
    const others = world.machines.filter((machine) => machine !== survivor);
    for (const { name } of others) await command(world, (all) => all.fault(name, 'lose-disk'));
    for (const { name } of others) await command(world, (all) => all.restart(name));
    await take(wait(4_000));
    expect(world.machine('E').status().membership).toBe('member');
    survivor.start();
    expect(await converge(world)).toHaveLength(5);
  });
});

test('the page repeats a partition for nodes that have restarted without it', () => {
  const crashes = [0, 3].map((node) => ({ type: 'crash', node, ms: 50 }));
  const steps = [{ type: 'partition', node: 0, size: 2 }, ...crashes, wait(4_000), wait(12_000)];
  return runCase(ring('process', 4, steps), async ({ oracle, take }) => {
    expect(oracle.partition.enforcers.size).toBe(4);
    await take(wait(4_000));
  });
});

test('the page repeats a heal for a node that has missed it', () => {
  const lost = { type: 'drop', ms: 12_000, percent: 100, between: null };
  const steps = [{ type: 'partition', node: 0, size: 1 }, lost, { type: 'heal' }, wait(8_000)];
  return runCase(ring('worker', 3, steps), async ({ world }) => {
    const reports = world.page.members.map(({ observed }) => observed.report.partition);
    expect(reports).toEqual([null, null, null]);
  });
});

test('the page and HTTP both refuse to remove one of a key’s three dead replicas', () => {
  const steps = [0, 1, 2].map((node) => ({ type: 'kill', node }));
  return runCase(ring('worker', 7, steps), async ({ world }) => {
    const { scheduler, page, machines } = world;
    const { host, thread } = machines[3];
    const http = await scheduler.settle(
      thread.run(() => host.operator.remove(machines[0].id, false)),
    );
    expect(http.value.refusal).toContain('some keys have no other replica');
    const { error } = await scheduler.settle(page.run((commands) => commands.remove('A')));
    expect(error.message).toContain(http.value.refusal);
    expect(await command(world, (commands) => commands.remove('A', true))).toBe(true);
  });
});

test('a paused replica makes its links drop packets, not queue them', () =>
  runCase(ring('durable-object', 3, [{ type: 'congest' }]), async ({ world }) => {
    expect(world.machines[0].host.links.view().packets_dropped).toBeGreaterThan(0);
  }));

test('in a class, a node that a modified page removes joins again', () =>
  runCase({ ...ring('worker', 4), via: 'ws://swarm/rooms/123456/ring' }, async ({ world }) => {
    const [victim, { host, thread }] = world.machines;
    await world.scheduler.settle(thread.run(() => host.operator.remove(victim.id, true)));
    expect(host.memberNames()).not.toContain('A');
    expect(await converge(world)).toHaveLength(4);
  }));

test('the page draws the ring that is founded again, not the one that was lost', () => {
  const steps = [{ type: 'addWorker' }, wait(4_000), { type: 'loseAllDisks' }];
  return runCase(ring('worker', 4, steps), async ({ world, take }) => {
    for (const _ of world.machines) await take({ type: 'restart', node: 0 });
    await take(wait(4_000));
    expect(world.page.reports.view.ring.owners).toEqual(world.machines[0].host.view().owners);
  });
});

test('the page polls a quiet ring once a second, and a busy one four times', () =>
  runCase(ring('worker', 3), async ({ world, take }) => {
    const { reports } = await world.openPage();
    reports.key = 'key-0';
    reports.keepPolling('gossip', false);
    const pollsIn = async (ms) => {
      const times = new Set();
      const note = () => void times.add(reports.nodes.get(world.machines[0].id).reportedAt);
      await world.scheduler.until(note, ms);
      return times.size - 1;
    };
    await take(wait(12_000));
    expect(await pollsIn(4_000)).toBe(4);
    void direct(world.machines[0])({ kind: 'get', key: 'key-0' });
    await world.scheduler.pass(1_100);
    expect(await pollsIn(3_000)).toBe(12);
  }));
