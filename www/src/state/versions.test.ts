import { expect, test } from 'vitest';
import type { KeyView, OpView, Version } from '../engine/types';
import { history, makerOf } from './versions';

const version = (value: string, clock: Record<string, number>): Version => ({
  id: value,
  value,
  clock,
});
const MILK = version('milk', { A: 1 });
const JAM = version('milk, jam', { A: 2 });
const TEA = version('milk, tea', { A: 1, B: 1 });

const put = (id: string, one: Version) =>
  ({ id, kind: 'put', key: 'cart', versions: [one] }) as OpView;

test('a version is known by the put that made it', () => {
  expect(makerOf(TEA, [put('p3', TEA), put('p1', MILK)])?.id).toBe('p3');
});

test('a put that timed out is known by its version, and not by its value and clock', () => {
  const twin = put('p3', { ...JAM, id: 'other' });
  const timedOut = { ...put('p2', JAM), versions: [], made: [JAM.id] };
  expect(makerOf(JAM, [twin, timedOut])?.id).toBe('p2');
});

test('the history keeps the newest superseded writes in their groups', () => {
  const view = { superseded: [['p1'], ['p2', 'p3']] } as KeyView;
  const ops = [put('p3', TEA), put('p2', JAM), put('p1', MILK)];
  const ids = (most: number) => history(view, ops, most).map((all) => all.map(({ op }) => op.id));
  expect(ids(3)).toEqual([['p1'], ['p2', 'p3']]);
  expect(ids(1)).toEqual([['p3']]);
});
