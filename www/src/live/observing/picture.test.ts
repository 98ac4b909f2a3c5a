import { expect, test } from 'vitest';
import { initSync } from '../../../pkg/dynamo_peer.js';
import wasm from '../../../pkg/dynamo_peer_bg.wasm?url&inline';
import { rangesOf } from '../../engine/ranges';
import type { NodeCopy, Ring } from '../../engine/types';
import type { Member } from './members';
import { Picture, type Sources } from './picture';

initSync({ module: await (await fetch(wasm)).arrayBuffer() });

const ringOf = (owners: number[]) =>
  ({ owners, partitions: owners.length, nodes: [{ id: 10 }, { id: 20 }, { id: 30 }] }) as Ring;

function copy(node: number, value: string, hint_for: number | null = null): NodeCopy {
  return { node, hint_for, versions: [{ id: '0', clock: {}, value }] };
}

const member = (id: number, state: Member['state']) => ({ id, name: `N${id}`, state }) as Member;

function snapshotOf(members: Member[], copies: NodeCopy[], more: Partial<Sources> = {}) {
  const unreported = members.flatMap(({ id, state }) => (state === 'unknown' ? id : []));
  const newest = copies.flatMap(({ versions }) => versions);
  const sources = {
    ring: ringOf([0, 1, 2]),
    members,
    formerMembers: [],
    placement: { angle: 0.1, replicas: [10, 20] },
    copies: { copies, newest, unreported, dots: {} },
    replay: { requests: [], handoff: null, news: null },
    names: new Map(),
    key: 'cart',
    actions: [],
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
  const { snap, drawn } = snapshotOf(
    [member(10, 'killed'), member(20, 'unknown'), member(30, 'up')],
    [copy(10, 'milk'), copy(30, 'eggs', 10), copy(40, 'a former member’s')],
  );
  expect(drawn).toEqual([
    [0, 'replica', 'milk'],
    [2, 'hint', 'eggs'],
  ]);
  expect(snap.key?.unreported).toEqual([1]);
  expect(snap.state.nodes).not.toHaveProperty('N20');
  expect(snap.state.nodes.N30?.hints).toEqual([{ for: 'N10', key: 'cart' }]);
});

test('typed text reaches the snapshot only through the mask', () => {
  const members = [member(10, 'up'), member(30, 'up')];
  const copies = [copy(10, 'milk'), copy(30, 'eggs', 10)];
  const { snap } = snapshotOf(members, copies, { mask: () => '•••' });
  expect(snap.key?.holders).toHaveLength(2);
  expect(JSON.stringify(snap)).not.toMatch(/milk|eggs|cart/);
});
