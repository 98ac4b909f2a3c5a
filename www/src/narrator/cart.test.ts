/** The cart and the requests' statements, on made-up snapshots. */

import { expect, test } from 'vitest';
import type { Snapshot } from '../engine/protocol';
import type { OpView } from '../engine/types';
import { CART } from '../state/content/scenarios';
import type { RunView } from '../state/run-store';
import { Cart } from './cart';
import { progressOf } from './pending';

const version = (value: string, id = value) => ({ id, value, clock: {} });
const DELETED = { id: 'tombstone', deleted: true, clock: { A: 9 } };
const op = (client: string, kind: string, started_ms: number, value = '', more = {}) =>
  ({
    client,
    kind,
    started_ms,
    key: CART,
    outcome: 'ok',
    versions: [version(value)],
    ...more,
  }) as unknown as OpView;

/** A and B are the replicas, and B is down. `ops` are newest first. */
function cartWith(ops: OpView[], alive: object[] = [], more: object = {}) {
  const run = {
    spots: new Map([[CART, { list: [0, 1] }]]),
    nodeName: (node: number) => 'ABC'[node],
    nodeIndex: (name: string) => 'ABC'.indexOf(name),
  };
  const hints = [{ key: 'other', for: 'A' }];
  const nodes = {
    A: { state: 'up', hints: [] },
    B: { state: 'crashed', hints: [] },
    C: { state: 'up', hints },
  };
  const snap = {
    ops,
    now: 50,
    faults: [],
    actions: [],
    ring: { n: 2, r: 1, w: 2, nodes: [...'ABC'].map((name) => ({ name })) },
    state: { nodes, ops: {} },
    key: {
      key: CART,
      alive,
      holders: [],
      walk: [0, 1].map((node) => ({ node, place: node + 1 })),
      ...more,
    },
    ...(('faults' in more || 'actions' in more) && more),
  };
  return new Cart(run as unknown as RunView, snap as unknown as Snapshot);
}

const MILK = op('Ann', 'put', 10, 'milk');
const EGGS = op('Ann', 'put', 20, 'eggs');

test.each([
  ['nothing is left', [EGGS, MILK], [], true],
  ['only her earlier write is left', [EGGS, MILK], [version('milk')], true],
  [
    'only her earlier write of the same value is left',
    [EGGS, op('Ann', 'put', 10, '', { versions: [version('eggs', 'earlier')] })],
    [version('eggs', 'earlier')],
    true,
  ],
  ['it is stored', [EGGS, MILK], [version('eggs')], false],
  ['her later write failed', [{ ...EGGS, outcome: 'timeout' }, MILK], [version('milk')], false],
  ['Bob may have replaced it', [op('Bob', 'put', 30), EGGS, MILK], [version('milk')], false],
  ['Bob wrote before her', [EGGS, op('Bob', 'put', 15), MILK], [version('milk')], true],
  ['Bob has only read', [op('Bob', 'get', 30), EGGS, MILK], [version('milk')], true],
  ['a tombstone is left', [EGGS], [DELETED], false],
  ['she has written another key', [{ ...EGGS, key: 'other' }], [], false],
])('whether Ann’s write is missing if %s', (_, ops, alive, isMissing) => {
  expect(cartWith(ops as OpView[], alive).missingWrite).toBe(isMissing ? EGGS : undefined);
});

test('Ann has seen the same versions in any order, but not another with the same value', () => {
  const read = op('Ann', 'get', 1, '', { versions: [version('a'), version('b'), DELETED] });
  expect(cartWith([read], [version('b'), version('a')]).isSeen).toBe(true);
  expect(cartWith([read], [version('a'), version('b', 'other')]).isSeen).toBe(false);
});

test('a node is current with all newest versions as a replica, and available only while it is up', () => {
  const [one, two] = [version('a'), version('b')];
  const holders = [
    { node: 0, kind: 'replica', versions: [one] },
    { node: 1, kind: 'replica', versions: [one, two] },
    { node: 2, kind: 'hint', versions: [one, two] },
  ];
  expect([...'ABC'].filter(cartWith([], [one, two], { holders }).isCurrent)).toEqual(['B']);
  const cases = [holders[0], holders[1], { node: 0, versions: [] }];
  const available = cases.map((holder) => cartWith([], [], { holders: [holder] }).isAvailable);
  expect(available).toEqual([true, false, false]);
});

test('other keys do not count, and a replica is preferred as the coordinator', () => {
  const failed = { ...EGGS, outcome: 'timeout' } as OpView;
  const cart = cartWith([{ ...failed, key: 'other' }, MILK], [], { key: 'other' });
  expect([cart.view, cart.hints, cart.lastWrite]).toEqual([null, [], MILK]);
  expect(cartWith([failed, MILK]).lastWrite).toBe(failed);
  expect([cart.coordinator(['C', 'B']), cart.coordinator(['C'])]).toEqual(['B', 'C']);
});

test('the last fault is the latest start or end up to now', () => {
  const faultAt = (to_ms?: number) => cartWith([], [], { faults: [{ from_ms: 5, to_ms }] }).faultAt;
  expect([undefined, 50, 51].map(faultAt)).toEqual([5, 50, 5]);
});

test('a full cart gets numbered items that it does not have yet', () => {
  const full = op('Ann', 'put', 1, 'milk, eggs, jam, tea, rice, figs, item 8');
  expect(cartWith([full]).add('A')).toMatchObject({ item: 'item 9' });
});

test.each([
  [
    { kind: 'get', via: 'A' },
    { stage: 'sent', node: 'A', need: 1 },
  ],
  [
    { via: 'C', coordinator: 'A' },
    { stage: 'coordinating', node: 'A', need: 2 },
  ],
  [
    { via: 'C', need: 3 },
    { stage: 'forwarding', need: 3 },
  ],
  [
    { via: 'A', coordinator: 'B' },
    { stage: 'stopped', node: 'B' },
  ],
  [{ via: 'A', outcome: 'ok', answers: [{}] }, { is: 'replicating' }],
  [{ via: 'A', outcome: 'ok', answers: [{}, {}] }, {}],
  [{ via: 'A', outcome: 'timeout', answers: [{}] }, {}],
])('the work on a request with %j is %j', (fields, expected) => {
  const work = progressOf(cartWith([op('Ann', 'put', 1, '', { outcome: 'pending', ...fields })]));
  if (Object.keys(expected).length === 0) expect(work).toBeUndefined();
  else expect(work).toMatchObject(expected);
});

test.each([
  ['kill', 'A', 2, 'restarted'],
  ['erase', 'A', 2, 'restarted'],
  ['kill', 'A', 0, 'coordinating'],
  ['kill', 'C', 2, 'coordinating'],
  ['slow', 'A', 2, 'coordinating'],
])('after a %s of %s at %i ms, a request of 1 ms through A is %s', (kind, node, from_ms, stage) => {
  const pending = op('Ann', 'put', 1, '', { outcome: 'pending', via: 'A', coordinator: 'A' });
  const actions = [{ kind, nodes: [node], from_ms, to_ms: from_ms + 0.5 }];
  expect(progressOf(cartWith([pending], [], { actions }))).toMatchObject({ stage, node: 'A' });
});
