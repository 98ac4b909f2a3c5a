import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FAULT_MS, FAULT_MS_MAX } from './fault-time';
import { type FaultState, Faults } from './faults';
import type { Fault, Report } from './protocol';
import { RingFaults } from './ring-faults';

const sides: [number[], number[]] = [[1], [2]];

beforeEach(() => void vi.useFakeTimers({ now: 1_000 }));
afterEach(() => vi.useRealTimers());

function nodeWith(stored?: FaultState) {
  const calls: string[] = [];
  const note = (call: string) => () => void calls.push(call);
  const target = {
    kill: note('kill'),
    erase: note('erase'),
    restart: note('restart'),
    partition: (one: object | null) => void calls.push(one ? 'partition' : 'heal'),
    store: vi.fn(),
    log: vi.fn(),
  };
  return { faults: new Faults(target, stored), calls, target };
}

test('a node is killed and restarted once, and its disk stays lost until then', async () => {
  const { faults, calls } = nodeWith();
  const lost = [];
  for (const kind of ['restart', 'kill', 'lose-disk', 'kill', 'restart', 'kill'] as const) {
    lost.push(await faults.apply({ kind }).then(() => faults.status().killed?.isDiskLost));
  }
  expect(calls).toEqual(['kill', 'erase', 'restart', 'kill']);
  expect(lost).toEqual([undefined, false, true, true, undefined, false]);
});

test('a node says that its disk is being erased, until that has succeeded or failed', async () => {
  const { faults, target } = nodeWith();
  const seen = [];
  target.erase = () => {
    seen.push(faults.status().killed);
    if (seen.length === 1) throw new Error('the disk is busy');
  };
  await expect(faults.apply({ kind: 'lose-disk' })).rejects.toThrow('busy');
  seen.push(faults.status().killed);
  await faults.apply({ kind: 'lose-disk' });
  seen.push(faults.status().killed);
  expect(seen.map((it) => `${it.isErasing} ${it.isDiskLost}`)).toEqual([
    'true false',
    'undefined false',
    'true false',
    'undefined true',
  ]);
});

test.each([
  [300, 500, ['restart', 'heal']],
  [500, 300, ['heal', 'restart']],
])('a kill of %i ms and a partition of %i ms each end on time', async (kill, cut, order) => {
  const { faults, calls } = nodeWith();
  await faults.apply({ kind: 'kill', forMs: kill });
  await faults.apply({ kind: 'partition', sides, forMs: cut, serial: 4 });
  await vi.advanceTimersByTimeAsync(299);
  expect(faults.status()).toMatchObject({
    killed: { leftMs: kill - 299 },
    partition: { leftMs: cut - 299 },
  });
  await vi.advanceTimersByTimeAsync(200);
  expect(calls.slice(2)).toEqual(order.slice(0, 1));
  await vi.advanceTimersByTimeAsync(1);
  expect(calls.slice(2)).toEqual(order);
  expect(faults.status()).toEqual({ killed: null, partition: null, partitionSerial: 4 });
});

test('a fault without a limit sets no timer, and a stopped host applies no fault', async () => {
  const { faults, calls } = nodeWith();
  await faults.apply({ kind: 'kill', forMs: null });
  expect([faults.status().killed?.leftMs, vi.getTimerCount()]).toEqual([null, 0]);
  await faults.apply({ kind: 'partition', sides });
  faults.stop();
  await faults.apply({ kind: 'restart' });
  expect([calls, vi.getTimerCount()]).toEqual([['kill', 'partition'], 0]);
});

test('a new host continues the stored faults that have time left', async () => {
  const { faults, target } = nodeWith();
  await faults.apply({ kind: 'kill', forMs: 100 });
  await faults.apply({ kind: 'partition', sides, forMs: 200 });
  faults.stop();
  vi.advanceTimersByTime(100);
  const next = nodeWith(target.store.mock.lastCall?.[0]);
  expect([next.faults.isKilled, next.calls]).toEqual([false, ['partition']]);
  await vi.advanceTimersByTimeAsync(100);
  expect(next.calls).toEqual(['partition', 'heal']);
});

test('a heal without a serial follows all earlier partitions', async () => {
  const { faults } = nodeWith();
  const serials = [];
  for (const serial of [undefined, 5_000, undefined]) {
    await faults.apply({ kind: 'heal', serial });
    serials.push(faults.status().partitionSerial);
  }
  expect(serials).toEqual([1_000, 5_000, 5_001]);
});

/** Node 1 is a worker of this browser. */
function observer() {
  const sent: Fault[] = [];
  const send = async (_: number, fault: Fault) => sent.push(fault);
  const faults = new RingFaults({ send, isLocal: (node) => node === 1 });
  const report = (node: number, fields: object) =>
    faults.onReport(node, { partition: null, acceptsFaults: true, ...fields } as Report);
  return { faults, sent, report };
}

test('only a fault on workers of this browser has no time limit', () => {
  const { faults, sent } = observer();
  vi.advanceTimersByTime(50);
  for (const nodes of [[1], [1, 2]]) faults.kill(1, 'kill', faults.endOfNew(nodes));
  for (const endsAt of [Infinity, 0]) faults.kill(2, 'kill', endsAt);
  expect(sent).toEqual([null, FAULT_MS, FAULT_MS_MAX, 1].map((forMs) => ({ kind: 'kill', forMs })));
});

test('an observer passes the latest partition on to a node that lacks it, once', () => {
  const { sent, report } = observer();
  report(2, { partition: { sides, leftMs: 500 }, partitionSerial: 7 });
  vi.advanceTimersByTime(100);
  report(3, { partitionSerial: 7 });
  report(3, { partitionSerial: 6, acceptsFaults: false });
  expect(sent).toEqual([]);
  report(3, { partitionSerial: 6 });
  report(3, { partitionSerial: 6 });
  expect(sent).toEqual([{ kind: 'partition', sides, forMs: 400, serial: 7 }]);
});

test('an observer heals a node that keeps a partition for a second too long', async () => {
  const { sent, report } = observer();
  const partitioned = { partition: { sides, leftMs: 500 }, partitionSerial: 7 };
  report(2, partitioned);
  vi.advanceTimersByTime(1_500);
  report(2, partitioned);
  vi.advanceTimersByTime(1);
  report(3, { partitionSerial: 7 });
  expect(sent).toEqual([]);
  for (const _ of [1, 2]) {
    report(2, partitioned);
    await vi.advanceTimersByTimeAsync(0);
  }
  expect(sent).toEqual(Array(2).fill({ kind: 'heal', serial: 7 }));
});

test('an observer’s next partition outranks one from a clock that is ahead', () => {
  const { faults, sent, report } = observer();
  for (const partitionSerial of [0, 9_000.999]) {
    report(2, { partitionSerial, acceptsFaults: false });
    faults.setPartition(null);
    faults.update(2);
  }
  expect(sent.map((one) => 'serial' in one && Math.floor(one.serial ?? 0))).toEqual([1_000, 9_001]);
});

test.each([0, 1, 3])(
  'a node gets the latest partition after %i failed updates',
  async (failures) => {
    for (const partition of [{ sides, isTotal: false, endsAt: Infinity }, null]) {
      const node = nodeWith().faults;
      await node.apply({ kind: 'partition', sides: [[3], [4]], serial: 1 });
      let attempts = 0;
      const send = (_: number, fault: Fault) =>
        attempts++ < failures ? Promise.reject(new Error('no response')) : node.apply(fault);
      const faults = new RingFaults({ send, isLocal: () => true });
      faults.setPartition(partition);
      for (let i = 0; i <= failures; i++) {
        faults.onReport(1, { ...node.status(), acceptsFaults: true } as Report);
        await vi.advanceTimersByTimeAsync(0);
      }
      expect(node.status().partition?.sides).toEqual(partition?.sides);
    }
  },
);
