// The stress test on the swarm's rings. Its verdicts are compared with what the nodes store.

import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { fateOf, replacementOf } from '../../www/shared/stress/checker';
import { planFaults } from '../../www/shared/stress/faults';
import { ownKeys } from '../../www/shared/stress/keys';
import { StressRing } from '../../www/shared/stress/ring';
import { StressTest } from '../../www/shared/stress/stress-test';
import { Channels } from '../../www/src/engine/peer/channels';
import { dial } from '../../www/src/engine/peer/socket';
import { direct } from './clients.mjs';
import { addressOf, RING } from './machines.mjs';
import { converge } from './run.mjs';
import { Thread } from './scheduler.mjs';
import { loadModule, replace, World } from './world.mjs';

const HOSTS = ['worker', 'process', 'durable-object'];
const NAMES = [...'ABCDE'];
const LAST_WRITE_WINS = { versioning: 'last-write-wins' };

beforeAll(loadModule);

async function founded(given) {
  const world = new World({ seed: 1, hosts: 'process', size: 5, quorum: [3, 2, 2], ...given });
  const restore = replace(world.globals());
  onTestFinished(async () => {
    world.end();
    await world.scheduler.clock.tickAsync(0);
    restore();
  });
  world.found();
  await converge(world);
  return world;
}

/** Starts a test. `sent` has the set of every put, and `stored` the numbers in any journal. */
async function begin(world, { kinds = [], seed = '1', ...plan } = {}) {
  const { scheduler, hosts } = world;
  const thread = new Thread(scheduler, 'stress');
  const [sent, stored] = [new Map(), new Set()];
  const { value: ring } = await scheduler.settle(
    thread.run(async () => {
      const address = hosts === 'worker' ? undefined : addressOf('A');
      const ring = new StressRing({ Peer, secret: RING.secret, connect: dial, address });
      if (!address) new Channels(RING, 'observer', ring.links);
      await ring.connect(5_000);
      return ring;
    }),
  );
  const request = ring.request.bind(ring);
  ring.request = (member, one) => {
    if (one.op === 'put') sent.set(JSON.parse(one.value).at(-1), JSON.parse(one.value));
    if (one.op === 'delete') for (const number of storedIn(world, one.key)) stored.add(number);
    return request(member, one);
  };
  const stress = new StressTest(ring, {
    clients: 5,
    durationMs: 8_000,
    paceMs: 200,
    settleMs: 20_000,
    seed,
    keyOf: ownKeys(120),
    faults: planFaults(kinds, NAMES, 8_000, seed),
    ...plan,
  });
  const running = thread.run(() => stress.run());
  running.catch(() => {});
  return { stress, sent, stored, end: () => scheduler.settle(running, 120_000) };
}

async function run(world, plan) {
  const begun = await begin(world, plan);
  expect(await begun.end()).toEqual({ value: undefined });
  return begun;
}

/** Returns the numbers that the nodes' journals hold for a key, once only the newest are left. */
function storedIn(world, key) {
  const holders = world.machines.flatMap(({ name, disk }) => {
    const peer = new Peer(JSON.stringify({ ...RING, name, config: world.config }), disk.bytes);
    const versions = peer.state().keys[key];
    peer.free();
    return versions ? [versions.flatMap(({ value }) => JSON.parse(value ?? '[]'))] : [];
  });
  // One replica may still await its read repair.
  const agreed = holders.find((one) => holders.filter((other) => `${other}` === `${one}`)[1]);
  return world.config.versioning ? agreed : holders.flat();
}

const seeds = HOSTS.flatMap((hosts) => [1, 2, 3].map((seed) => [hosts, seed]));

test.each(seeds)('with siblings, %s nodes lose nothing (seed %i)', async (hosts, seed) => {
  const world = await founded({ hosts, seed });
  const { stress, stored } = await run(world, { kinds: ['kill', 'partition'], seed: `${seed}` });
  expect(stress.found).toEqual(stored);
  const { acknowledged, failed, unknown, ...figures } = stress.figures;
  expect(figures).toMatchObject({ lost: 0, failedButPresent: 0 });
  expect(Math.min(acknowledged, failed)).toBeGreaterThan(0);
  expect(acknowledged + failed + unknown).toBe(stress.history.writes.length);
  expect(figures.availability).toBe(acknowledged / 200);
  expect(stress.history.faults.map(({ kind }) => kind)).toEqual(['kill', 'partition']);
});

test.each(seeds)('with last write wins, %s nodes lose writes (seed %i)', async (hosts, seed) => {
  const quorum = seed === 3 ? 'strict' : 'sloppy';
  const world = await founded({ hosts, seed, modes: { ...LAST_WRITE_WINS, quorum } });
  const { stress, sent, stored } = await run(world, { kinds: ['partition'], seed: `${seed}` });
  const acknowledged = stress.history.writes.filter(({ outcome }) => outcome === 'acknowledged');
  const lost = acknowledged.filter(({ number }) => !stored.has(number));
  expect(lost.length).toBeGreaterThan(0);
  expect(stress.figures.lost).toBe(lost.length);
  expect(acknowledged.filter((one) => fateOf(one, stress.found) === 'lost')).toEqual(lost);

  const timeOf = ({ receipt }) => receipt.timestamp_ms;
  const explained = lost.filter((write) => {
    expect(new Set(write.receipt.nodes).size).toBe(2);
    const { last, by } = replacementOf(stress.history.writes, write) ?? {};
    if (!by) return false;
    const later = acknowledged.filter((one) => one.key === by.key && timeOf(one) > timeOf(last));
    expect(sent.get(last.number)).toContain(write.number);
    expect(later.flatMap(({ number }) => sent.get(number))).not.toContain(write.number);
    expect(timeOf(by)).toBe(Math.min(...later.map(timeOf)));
    return true;
  });
  expect(explained.length).toBeGreaterThan(lost.length / 2);
});

/** Changes the replies that nodes give. `change` gets each reply, and returns it or another. */
function plantInReplies(change) {
  const { pump } = Peer.prototype;
  function planted() {
    const pumped = pump.call(this);
    return { ...pumped, replies: change(pumped.replies, this) };
  }
  onTestFinished(replace([[Peer.prototype, 'pump', planted]]));
}

test('a node that acknowledges a write before it stores it is reported', async () => {
  const world = await founded();
  const { put } = Peer.prototype;
  const early = new Map();
  let request = 1e6;
  function acknowledgeEarly(...args) {
    setTimeout(() => this.__wbg_ptr && put.apply(this, args), 400);
    early.set(this, [...(early.get(this) ?? []), { request: ++request, outcome: 'put' }]);
    return request;
  }
  onTestFinished(replace([[Peer.prototype, 'put', acknowledgeEarly]]));
  plantInReplies((replies, peer) => [...replies, ...(early.get(peer)?.splice(0) ?? [])]);
  const { stress } = await run(world, { kinds: ['kill'] });
  const [{ nodes }] = stress.history.faults;
  const lost = stress.history.writes.filter((one) => fateOf(one, stress.found) === 'lost');
  // The final read may also miss the last writes, which no node has stored yet.
  const earlier = lost.filter(({ startMs }) => startMs < 7_000);
  expect(new Set(earlier.map(({ node }) => node))).toEqual(new Set(nodes));
});

test('a definite failure that takes effect is reported, and an indefinite one is not', async () => {
  const world = await founded();
  const planted = { true: 0, false: 0 };
  plantInReplies((replies) =>
    replies.map((reply) => {
      if (reply.outcome !== 'put' || planted.true + planted.false === 7) return reply;
      const definite = planted.true < 3;
      planted[definite] += 1;
      return { request: reply.request, outcome: 'failed', definite };
    }),
  );
  const { stress } = await run(world, { durationMs: 1_000 });
  expect(stress.figures).toMatchObject({ lost: 0, failed: 3, failedButPresent: 3, unknown: 4 });
});

test('there is no verdict while a node that may hold writes is down', async () => {
  const world = await founded();
  const { stress, end } = await begin(world, { durationMs: 2_000, settleMs: 5_000 });
  await world.scheduler.pass(1_000);
  world.machine('D').thread.end();
  await end();
  expect([stress.unsettled, stress.figures.lost]).toEqual(['D does not respond', null]);
});

test('a ring that freezes for half of a run is about half available', async () => {
  const world = await founded();
  const { stress, end } = await begin(world);
  await world.scheduler.pass(2_000);
  for (const { thread } of world.machines) thread.pause();
  await world.scheduler.pass(4_000);
  for (const { thread } of world.machines) thread.resume();
  await end();
  expect(stress.figures.availability).toBeCloseTo(0.5, 1);
});

test('there is no verdict while a hint waits', async () => {
  const world = await founded({ modes: { hinted_handoff: false } });
  const { stress } = await run(world, { kinds: ['partition'], settleMs: 15_000 });
  expect(stress.unsettled).toMatch(/^\w has not handed off its hinted replica of stress:/);
});

test.each(['kill', 'partition'])('an interrupted test ends its %s and cleans up', async (kind) => {
  const world = await founded();
  const [first] = world.machines;
  const send = async (one) => (await world.scheduler.settle(direct(first)(one))).value;
  await send({ kind: 'put', key: 'other', value: '<1234>' });
  for (const { disk } of world.machines) disk.onErase = () => world.scheduler.fail('erased');
  const { stress, end } = await begin(world, { kinds: [kind] });
  await world.scheduler.pass(3_000);
  expect(stress.history.faults).toMatchObject([{ kind, toMs: Infinity }]);
  stress.stopWriting();
  await end();
  // The fault was planned until 6 s, and would have ended by itself at 11 s.
  expect(stress.now()).toBeLessThan(11_000);
  expect([stress.figures.lost, stress.leftovers]).toEqual([0, []]);
  expect((await send({ kind: 'get', key: 'other' })).items).toEqual(['<1234>']);
  const after = await send({ kind: 'get', key: stress.history.writes[0].key, r: 3 });
  expect(after.values.join('')).toBe('');
});

test('no fault is injected unless every node allows it', async () => {
  const world = await founded();
  world.addServer({ runtime: 'process', seeds: ['A'], allowsFaults: false });
  await converge(world);
  const { stress, end } = await begin(world, { kinds: ['kill'] });
  expect((await end()).error.message).toBe(
    'F does not accept faults: start it with --allow-faults',
  );
  expect(stress.history).toEqual({ writes: [], notSent: 0, faults: [] });
});

test.each([
  ['blocking', true],
  [true, false],
])(
  'with read repair %s, a stale replica is repaired at the reply: %s',
  async (mode, isRepaired) => {
    const modes = { read_repair: mode, anti_entropy: false };
    const world = await founded({ size: 3, modes });
    const { scheduler, network, machines } = world;
    network.loss = { percent: 100, names: ['A', 'C'] };
    await scheduler.settle(direct(machines[0])({ kind: 'put', key: 'k', value: '<1234>' }));
    await scheduler.pass(5_000);
    const hasValue = () => machines[2].disk.bytes.includes('<1234>');
    expect(hasValue()).toBe(false);
    const read = direct(machines[1])({ kind: 'get', key: 'k', r: 3 }).then(hasValue);
    expect((await scheduler.settle(read)).value).toBe(isRepaired);
  },
);
