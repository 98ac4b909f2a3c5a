import { expect, test } from 'vitest';
import { initSync } from '../../../pkg/dynamo_peer.js';
import wasm from '../../../pkg/dynamo_peer_bg.wasm?url&inline';
import { rangesOf } from '../../engine/ranges';
import type { ReportedCopy, Ring } from '../../engine/types';
import type { Member } from './members';
import { Picture, type Sources } from './picture';

initSync({ module: await (await fetch(wasm)).arrayBuffer() });

const ringOf = (owners: number[]) =>
  ({ owners, partitions: owners.length, nodes: [{ id: 10 }, { id: 20 }, { id: 30 }] }) as Ring;

function copy(value: string, hint_for: number | null = null): ReportedCopy {
  return { hint_for, omitted: 0, versions: [{ stamp: value, version: { clock: {}, value } }] };
}

function member(id: number, state: Member['state'], copies: ReportedCopy[], more = {}): Member {
  const key = { key: 'cart', angle: 0.1, partition: 0, replicas: [10, 20], copies };
  const observed = { key, report: null, ...more } as Member['observed'];
  return { id, name: `N${id}`, state, host: null, observed };
}

function snapshotOf(members: Member[], more: Partial<Sources> = {}) {
  const idle = { requests: [], handoff: null, news: null };
  const replay = { ...idle, copiesBefore: () => undefined, isYetToLearn: () => false };
  const sources = {
    ring: ringOf([0, 1, 2]),
    members,
    leavingCopies: [],
    replay,
    names: new Map(),
    key: 'cart',
    faultAt: 0,
    tints: [],
  };
  const snap = new Picture({ ...sources, mask: (text) => text, ...more }).snapshot();
  const drawn = snap.key?.holders.map(({ node, kind, versions }) => [
    node,
    kind,
    versions[0]?.value,
  ]);
  return { snap, drawn };
}

test('neighbouring partitions of one owner form one range, also across zero', () => {
  expect(rangesOf(ringOf([0, 1, 1, 0]))).toEqual([
    { owner: 0, end: 0.25 },
    { owner: 1, end: 0.75 },
  ]);
  expect(rangesOf(ringOf([2, 2]))).toEqual([{ owner: 2, end: 1 }]);
});

test('a killed node keeps its last value, but a silent one is not guessed', () => {
  const { snap, drawn } = snapshotOf([
    member(10, 'killed', [copy('milk')]),
    member(20, 'unknown', [copy('milk')]),
    member(30, 'up', [copy('eggs', 10)]),
  ]);
  expect(drawn).toEqual([
    [0, 'replica', 'milk'],
    [2, 'hint', 'eggs'],
  ]);
  expect(snap.live?.unreported).toEqual([1]);
  expect(snap.state.nodes).not.toHaveProperty('N20');
  expect(snap.state.nodes.N30?.hints).toEqual([{ for: 'N10', key: 'cart' }]);
});

test('a node that has lost its disk is drawn empty', () => {
  const report = { killed: { isDiskLost: true } };
  const { snap, drawn } = snapshotOf([member(10, 'killed', [copy('milk')], { report })]);
  expect([drawn, snap.live?.unreported]).toEqual([[], []]);
});

test('typed text reaches the snapshot only through the mask', () => {
  const members = [member(10, 'up', [copy('milk')]), member(30, 'up', [copy('eggs', 10)])];
  const { snap } = snapshotOf(members, { mask: () => '•••' });
  expect(snap.key?.holders).toHaveLength(2);
  expect(JSON.stringify(snap)).not.toMatch(/milk|eggs|cart/);
});
