import { expect, test } from 'vitest';
import type { KeyView, Ring } from '../../engine/types';
import { whyNot } from './whynot';

const zones = ['x', 'x', 'y', 'y', 'z'];
const nodes = zones.map((zone, index) => ({ name: 'ABCDE'[index], index, zone, weight: 1 }));
const ring = { n: 2, nodes, owners: [0, 1, 2, 3] } as unknown as Ring;
const key = {
  walk: [
    { partition: 0, node: 0, place: 1 },
    { partition: 1, node: 1, skip_reason: 'same-zone' },
    { partition: 2, node: 2, place: 2 },
  ],
} as unknown as KeyView;
const said = (node: number) => whyNot(node, key, ring).replace(/\s+/g, ' ');

test('the rule that left a node out is told', () => {
  expect(said(1)).toContain('its zone x already has a replica');
  expect(said(3)).toBe(
    'A and C come before D, clockwise from the key, and only the first N = 2 nodes are replicas.',
  );
  expect(said(4)).toContain('E is not a member');
});
