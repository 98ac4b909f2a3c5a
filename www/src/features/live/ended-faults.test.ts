import { expect, test, vi } from 'vitest';
import type { Member } from '../../live/observing/members';
import { endedFaults, storeEndedFaults, withoutLastingPartition } from './ended-faults';

const items = new Map<string, string>();
vi.stubGlobal('sessionStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
const CUT = { report: { partitionSerial: 1, partition: { sides: [[0], [1, 2]] } } };

test.each([
  ['AB', 'ABC', false, 'the outage of A and B.'],
  ['', 'ABC', true, 'the network partition.'],
  ['A', 'ABC', true, 'the outage of A, and the network partition.'],
  ['AB', 'BC', true, 'the outage of B.'],
  ['', 'ABC', false, ''],
])(
  'with "%s" killed, "%s" in the tab and a partition %s, leaving ends %s',
  (killed, local, isCut, ended) => {
    const members = [...'ABC'].map((name, id) => {
      const state = killed.includes(name) ? 'killed' : 'up';
      return { id, name, state, isLocal: local.includes(name), observed: isCut ? CUT : undefined };
    });
    storeEndedFaults('shop', members as Member[]);
    expect(endedFaults('shop').replace(/^This tab.* That ended /, '')).toBe(ended);
    expect(endedFaults('other')).toBe('');
  },
);

test('the nodes of a large data centre are counted, and not listed', () => {
  const killed = (_: unknown, i: number) => ({ name: `N${i}`, state: 'killed', isLocal: true });
  storeEndedFaults('shop', Array.from({ length: 34 }, killed) as Member[]);
  expect(endedFaults('shop')).toContain('the outage of 34 nodes.');
});

test.each([
  [true, 'A,B', true],
  [true, '', false],
  [undefined, 'A,B', false],
])(
  'discarded: %s, with the nodes "%s", advises once to pin the tab: %s',
  async (wasDiscarded, names, advises) => {
    vi.resetModules();
    vi.stubGlobal('document', { wasDiscarded });
    items.set('dynamo.me.shop', names);
    const { discardNotice } = await import('./ended-faults');
    expect([/Pin the tab/.test(discardNotice('shop')), discardNotice('shop')]).toEqual([
      advises,
      '',
    ]);
  },
);

test.each([
  ['', ''],
  ['A', 'the outage of A.'],
])('with "%s" killed, a partition that is back is not said to have ended', (killed, ended) => {
  const ring = (observed?: object) =>
    [...'ABC'].map((name, id) => {
      const state = killed.includes(name) ? 'killed' : 'up';
      return { id, name, state, isLocal: true, observed } as Member;
    });
  storeEndedFaults('shop', ring(CUT));
  const notice = endedFaults('shop');
  expect(withoutLastingPartition(notice, ring())).toBe(notice);
  expect(withoutLastingPartition(notice, ring(CUT)).replace(/^This.* ended /, '')).toBe(ended);
});
