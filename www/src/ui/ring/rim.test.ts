import { expect, test } from 'vitest';
import type { Ring } from '../../engine/types';
import { measure } from './geometry';
import { type RimFocus, rim } from './rim';

const owners = [0, 1, 2, 0, 1, 2];
const ring = { owners, nodes: [...'ABC'].map((name) => ({ name })) } as Ring;
const walk = [{ partition: 1 }, { partition: 2 }] as unknown as RimFocus['walk'];

/** Returns the ranges that stand out. */
function lit(focus: Partial<RimFocus>): number[] {
  const g = measure({ width: 700, height: 620, phone: false }, 3, owners.length);
  const none = { walk: [], node: -1, planned: new Set<number>(), pointed: -1, named: -1 };
  const drawn = JSON.stringify(rim(g, ring, { ...none, ...focus }));
  return [...drawn.matchAll(/"lift",(\d+)/g)].map(([, range]) => Number(range));
}

test('a node, or one of its ranges, lights all its ranges', () => {
  expect(lit({ pointed: 0 })).toEqual([0, 3]);
  expect(lit({ pointed: 0, named: 3 })).toEqual([0, 3]);
});

test('a key’s preference list stays lit while the pointer is on a range, but not on a node', () => {
  expect(lit({ walk, pointed: 0, named: 3 })).toEqual([1, 2]);
  expect(lit({ walk, pointed: 0 })).toEqual([0, 3]);
});
