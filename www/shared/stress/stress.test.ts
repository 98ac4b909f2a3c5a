/** The stress test's own decisions, on made-up rings. tests/stack runs it on real nodes. */

import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ClientRequest } from '../observer/protocol';
import { failuresOf, fateOf, figuresOf, replacementOf } from './checker';
import { objectionTo, planFaults, runFaults } from './faults';
import { deleteKeys, finalRead } from './final-read';
import { type FaultPeriod, numbersIn, type Write } from './history';
import { keysUnder, ownKeys } from './keys';
import { type Member, StressRing } from './ring';
import { StressTest } from './stress-test';
import { runClients } from './workload';

const write = (number: number, fields: object = {}) =>
  ({
    number,
    key: 'k',
    outcome: 'acknowledged',
    parents: [],
    sentAt: 0,
    ...fields,
  }) as unknown as Write;

test('a write’s fate follows from its outcome and the final read', () => {
  const fates = (found: Set<number> | null) =>
    ['acknowledged', 'failed', 'unknown'].map((outcome) => fateOf(write(1, { outcome }), found));
  expect(fates(null)).toEqual(['acknowledged', 'failed', 'unknown']);
  expect(fates(new Set([1]))).toEqual(['kept', 'failed but present', 'unknown']);
  expect(fates(new Set([2]))).toEqual(['lost', 'failed', 'unknown']);
});

test('latencies count acknowledged writes, and availability those that were due', () => {
  const writes = Array.from({ length: 200 }, (_, i) =>
    write(i, { latencyMs: 1 + ((i * 7) % 200) }),
  );
  const others = ['failed', 'pending'].flatMap((outcome) =>
    Array(50).fill(write(300, { outcome, latencyMs: 999 })),
  );
  expect(figuresOf({ writes: [...writes, ...others], notSent: 150 }, null)).toMatchObject({
    availability: 0.5,
    latencyMs: { median: 100, p99: 198, max: 200 },
    lost: null,
  });
  expect(figuresOf({ writes: [], notSent: 0 }, null)).toMatchObject({
    availability: null,
    latencyMs: null,
  });
});

test('failures are counted by outcome and reason', () => {
  const killed = { outcome: 'failed', error: 'killed' };
  const given = [{ outcome: 'unknown', error: 'killed' }, killed, {}, killed];
  expect(failuresOf(given.map((fields, i) => write(i, fields)))).toEqual([
    { outcome: 'failed', reason: 'killed', count: 2 },
    { outcome: 'unknown', reason: 'killed', count: 1 },
  ]);
});

const at = (timestamp_ms: number, more = {}) => ({ receipt: { timestamp_ms }, ...more });

test.each([
  ['the next write', [at(1), at(3), at(2)], [0, 2]],
  [
    'after its readers',
    [at(1), at(3, { parents: [2] }), at(2, { parents: [9, 0] }), at(4)],
    [1, 3],
  ],
  ['no failed write', [at(1), at(2, { outcome: 'failed' }), at(3)], [0, 2]],
  ['no other key', [at(1), at(2, { key: 'other' }), at(3)], [0, 2]],
  ['no write without a receipt', [at(1), { sentAt: 2 }, at(3)], []],
  ['no tie with the next', [at(1), at(1), at(3)], []],
  ['no tie with the previous', [at(1), at(2), at(2, { parents: [0] }), at(3)], []],
  ['no last write', [at(2), at(1)], []],
])('a lost write is explained by %s', (_, given, expected) => {
  const writes = given.map((fields, number) => write(number, fields));
  const { last, by } = replacementOf(writes, writes[0] as Write) ?? {};
  expect(last && by ? [last.number, by.number] : []).toEqual(expected);
});

test('planned faults take turns, hit a minority, and fill the middle of equal cycles', async () => {
  const plans = [fc.integer({ min: 2, max: 9 }), fc.integer({ min: 1, max: 99 })] as const;
  await fc.assert(
    fc.property(...plans, fc.string(), (size, seconds, seed) => {
      const names = [...'ABCDEFGHI'].slice(0, size);
      const faults = planFaults(['kill', 'partition'], names, seconds * 1_000, seed);
      expect(faults).toHaveLength(seconds < 20 ? 2 : Math.floor(seconds / 10));
      const cycleMs = (seconds * 1_000) / faults.length;
      for (const [i, { kind, nodes, fromMs, toMs }] of faults.entries()) {
        const minority = [1, 1, 1, 2, 2, 3, 3, 4][size - 2];
        expect([kind, nodes.length]).toEqual(i % 2 ? ['partition', minority] : ['kill', 1]);
        expect(nodes).toEqual(names.filter((name) => nodes.includes(name)));
        expect(fromMs - i * cycleMs).toBeCloseTo(cycleMs / 4);
        expect(toMs - fromMs).toBeCloseTo(cycleMs / 2);
      }
    }),
    { seed: 1 },
  );
  expect(planFaults([], ['A'], 60_000, '')).toEqual([]);
});

test('every fault hits the key that is in use, and a partition has clients on both sides', () => {
  const numbers = [
    fc.integer({ min: 2, max: 9 }),
    fc.integer({ min: 1, max: 3 }),
    fc.nat(7),
  ] as const;
  const property = fc.property(...numbers, fc.string(), async (size, n, more, seed) => {
    const names = [...'ABCDEFGHI'].slice(0, size);
    const withClients = names.slice(0, 2 + more);
    const replicasOf = (key: string) => {
      const first = Number(key.split(':')[2]) % size;
      return [...names, ...names].slice(first, first + Math.min(n, size));
    };
    const faults = planFaults(['kill', 'partition'], names, 40_000, seed, withClients);
    let draws = 0;
    const placed = new Map<string, string[]>();
    const place = async (key: string) =>
      placed.set(key, replicasOf(`::${Math.floor(1e6 * Math.abs(Math.sin(++draws)))}`)).get(key);
    const keyOf = await keysUnder(faults, { replicasOf: place } as StressRing);
    for (const { kind, nodes, fromMs, toMs } of faults) {
      const sidesOf = (some: string[] = []) => new Set(some.map((name) => nodes.includes(name)));
      expect(keyOf(0, fromMs - 2_000)).toBe(keyOf(0, toMs + 2_000));
      const replicas = sidesOf(placed.get(keyOf(0, fromMs)));
      expect(replicas).toContain(true);
      if (kind === 'kill') continue;
      expect([sidesOf(withClients).size, replicas.size]).toEqual([2, Math.min(n, 2)]);
    }
  });
  return fc.assert(property, { seed: 1 });
});

test('only the test’s own sets are read, and each key takes a bounded number of writes', () => {
  expect(numbersIn('[3,10]')).toEqual([3, 10]);
  for (const value of ['[]', 'x', ['[1]']]) expect(() => numbersIn(value)).toThrow('did not write');
  const keys = [0, 1, 2].map(ownKeys(2));
  expect(keys.map((key) => key.replace(/:\w{4,}:/, ':'))).toEqual([
    'stress:0',
    'stress:0',
    'stress:1',
  ]);
  expect(ownKeys(2)(0, 0)).not.toBe(keys[0]);
});

const HEALTHY = { view_digest: 'v', suspects: [], hints: 0 };

/** A, B and C at rest, with changes to B's report. `respond` plays the coordinator. */
function ringWith(
  changes: object | null,
  respond: (request: ClientRequest) => object = () => ({}),
) {
  const healthy = { acceptsFaults: true, node: HEALTHY };
  const members = [healthy, changes && { ...healthy, ...changes }, healthy].map(
    (report, id) => ({ id, name: 'ABC'[id], report }) as unknown as Member,
  );
  return {
    members,
    coordinators: members.slice(1),
    view: { ring: { n: 5 } },
    survey: async () => members,
    request: async (_: Member, request: ClientRequest) => {
      return { outcome: 'ok', versions: [], ...respond(request) };
    },
  } as unknown as StressRing;
}

test.each([
  [{}, undefined],
  [null, 'B does not respond'],
  [{ killed: {} }, 'B has an injected fault already'],
  [{ partition: {} }, 'B has an injected fault already'],
])('with %j, the objection to faults is: %s', (changes, objection) => {
  expect(objectionTo(ringWith(changes).members)).toBe(objection);
});

const node = (fields: object) => ({ node: { ...HEALTHY, ...fields } });
const copies = (...hints: (number | null)[]) =>
  node({ hints: 1, named: [{ copies: hints.map((hint_for) => ({ hint_for })) }] });
const readOnce = (ring: StressRing) => finalRead(ring, ['k'], 0, new AbortController().signal);

test.each([
  [{ node: null }, 'B is not running'],
  [{ partition: {} }, 'B is still in a network partition'],
  [node({ is_refilling: true }), 'B is refilling its storage'],
  [node({ view_digest: 'w' }), 'B and A disagree about the members or their partitions'],
  [node({ suspects: [2] }), 'B still thinks C is down'],
])('with %j, there is no final read', async (changes, reason) => {
  expect(await readOnce(ringWith(changes))).toEqual({ found: null, reason });
});

test('only a hinted replica of the test’s own keys delays the final read', async () => {
  const results = [];
  for (const changes of [copies(null, 2), copies(null)]) {
    const ring = ringWith(changes);
    ring.members.splice(0, 3, ring.members[1] as Member);
    results.push(await readOnce(ring));
  }
  const reason = 'B has not handed off its hinted replica of k';
  expect(results).toEqual([{ found: null, reason }, { found: new Set() }]);
});

test('the final read asks every replica, and merges the siblings that are not deleted', async () => {
  const versions = [{ value: '[1,2]' }, { deleted: true }, { value: '[3]' }];
  const ring = ringWith({}, ({ r }) => (r === 3 ? { versions } : {}));
  expect(await readOnce(ring)).toEqual({ found: new Set([1, 2, 3]) });
  const failing = ringWith({}, () => ({ outcome: 'timeout', error: 'late' }));
  expect(await readOnce(failing)).toEqual({ found: null, reason: 'the read of k failed: late' });
});

test('keys are deleted with the context of the widest read, up to the first failure', async () => {
  const deleted: string[] = [];
  const ring = ringWith({}, ({ op, key, r, context }) => {
    if (op === 'delete') deleted.push(`${key} ${context}`);
    const fails = key === 'c' ? op === 'delete' : key === 'b' && r;
    return fails ? { outcome: 'refused' } : { context: r ? 'all' : 'quorum' };
  });
  expect(await deleteKeys(ring, [...'abcd'])).toEqual(['c', 'd']);
  expect(deleted).toEqual(['a all', 'b quorum', 'c all']);
});

/** Starts a virtual clock. `finish` runs it until the work is done. */
function virtualTime() {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const control = new AbortController();
  const finish = async <T>(work: Promise<T>) =>
    (await Promise.all([work, vi.runAllTimersAsync()]))[0];
  return { now: () => Date.now(), signal: control.signal, abort: () => control.abort(), finish };
}

const PLAN = { clients: 3, durationMs: 1_000, paceMs: 100, seed: 's', keyOf: () => 'k' };

test.each([0, 120])(
  'with a latency of %i ms, a client begins one write in each free interval',
  async (ms) => {
    const time = virtualTime();
    const ring = ringWith({});
    const puts: string[] = [];
    ring.request = async (_, { op, value = '' }) => {
      if (op === 'put') puts.push(value);
      if (ms) await new Promise((done) => setTimeout(done, ms));
      return {
        outcome: 'ok',
        versions: ['[70,71]', '[70,72]'].map((set) => ({ value: set })),
      } as never;
    };
    const writes: Write[] = [];
    const history = { writes, notSent: 0 };
    await time.finish(runClients(ring, PLAN, history, time));
    expect([writes.length + history.notSent, history.notSent > 0]).toEqual([30, ms > 0]);
    expect([puts[0], writes[0]?.parents]).toEqual(['[70,71,72,0]', [71, 72]]);
    for (const [client, node] of [...'BCB'].entries()) {
      let free = 0;
      for (const write of writes.filter((one) => one.client === client)) {
        expect(write).toMatchObject({
          node,
          slot: free,
          latencyMs: 2 * ms,
          outcome: 'acknowledged',
        });
        expect(Math.floor(write.startMs / 100)).toBe(free);
        free = Math.max(free + 1, Math.floor((write.startMs + 2 * ms) / 100));
      }
      expect(ms ? Math.min(free, 10) : free).toBe(10);
    }
  },
);

test('writes are due only until the test is stopped', async () => {
  const time = virtualTime();
  const ring = ringWith({});
  ring.request = () => new Promise((fail) => setTimeout(fail, 5_000, { outcome: 'timeout' }));
  const history = { writes: [], notSent: 0 };
  setTimeout(time.abort, 450);
  await time.finish(runClients(ring, PLAN, history, time));
  expect([history.writes.length, history.notSent]).toEqual([3, 9]);
});

test('a killed node’s refusals have one reason, although each has its countdown', async () => {
  const time = virtualTime();
  let seconds = 9;
  const ring = ringWith({}, () => ({
    outcome: 'refused',
    isKilled: true,
    error: `${seconds--} s`,
  }));
  const writes: Write[] = [];
  await time.finish(runClients(ring, { ...PLAN, durationMs: 100 }, { writes, notSent: 0 }, time));
  expect(failuresOf(writes)).toEqual([
    { outcome: 'failed', reason: 'the node was killed', count: 3 },
  ]);
});

test('a write whose read fails is not sent', async () => {
  const time = virtualTime();
  const ring = ringWith({}, ({ op }) => (op === 'get' ? { outcome: 'timeout' } : {}));
  const writes: Write[] = [];
  await time.finish(runClients(ring, { ...PLAN, durationMs: 100 }, { writes, notSent: 0 }, time));
  expect(writes).toMatchObject(Array(3).fill({ outcome: 'failed', parents: null }));
});

test.each([
  [Infinity, 900],
  [700, 700],
  [500, 400],
])('faults keep their times, and a stop at %d ms ends them', async (stopAt, endAt) => {
  const time = virtualTime();
  const calls: string[] = [];
  const note =
    (name: string) =>
    async (...args: unknown[]) =>
      calls.push(`${Date.now()} ${name} ${JSON.stringify(args)}`);
  const faults = Object.fromEntries(
    ['kill', 'restart', 'setPartition', 'update'].map((name) => [name, note(name)]),
  );
  const planned: FaultPeriod[] = [
    { kind: 'kill', nodes: ['B'], fromMs: 100, toMs: 400 },
    { kind: 'partition', nodes: ['C'], fromMs: 600, toMs: 900 },
  ];
  if (stopAt < Infinity) setTimeout(time.abort, stopAt);
  const applied: FaultPeriod[] = [];
  await time.finish(runFaults({ ...ringWith({}), faults } as never, planned, applied, time));
  const toAll = (ms: number) => [2, 0, 1].map((id) => `${ms} update [${id}]`);
  const partition = [
    '600 setPartition [{"sides":[[2],[0,1]],"isTotal":true,"endsAt":5900}]',
    ...toAll(600),
    `${endAt} setPartition [null]`,
    ...toAll(endAt),
  ];
  expect(calls).toEqual([
    '100 kill [1,"kill",5400]',
    '400 restart [1]',
    ...(stopAt < 600 ? [] : partition),
  ]);
  expect(applied.at(-1)?.toMs).toBe(endAt);
});

test.each([
  ['stopWriting', 5_250],
  ['abort', 250],
] as const)(
  'after %s at 250 ms, a ring that does not settle is given up at %i ms',
  async (how, ms) => {
    const time = virtualTime();
    const stress = new StressTest(ringWith(null), { ...PLAN, faults: [], settleMs: 5_000 });
    setTimeout(() => stress[how](), 250);
    await time.finish(stress.run());
    expect([stress.now(), stress.unsettled, stress.phase]).toEqual([
      ms,
      'B does not respond',
      'done',
    ]);
    // B may hold versions that the deletes have not superseded.
    expect(stress.leftovers).toEqual(['k']);
  },
);

test('a foreign value ends the writes at once, and the test fails after its clean-up', async () => {
  const time = virtualTime();
  let reads = 0;
  const ring = ringWith({}, () => ({ versions: reads++ ? [] : [{ value: 'x' }] }));
  const stress = new StressTest(ring, { ...PLAN, faults: [], settleMs: 5_000 });
  await expect(time.finish(stress.run())).rejects.toThrow('did not write');
  expect([stress.history.writes.length, stress.phase]).toEqual([1, 'done']);
});

test.each([
  ['', 'no member of the ring responds', 1_000],
  ['wrong secret', 'wrong secret', 100],
])('a ring that refuses with %j is reported as: %s', async (refusal, error, ms) => {
  const time = virtualTime();
  const ring = new StressRing({
    secret: '',
    Peer: { dialHandshake: vi.fn() },
    address: 'ws://a',
    connect: vi.fn(),
  });
  if (refusal) ring.links.turnedAway({ address: 'ws://a', name: '' }, refusal);
  await expect(time.finish(ring.connect(1_000))).rejects.toThrow(error);
  const response = await ring.request({ id: 1, name: 'A', report: null }, { op: 'get', key: 'k' });
  expect([time.now(), response.outcome]).toEqual([ms, 'refused']);
});
