/** What a live ring's reports mean as actions and incidents, and where its shoppers go. */

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { initSync } from '../../pkg/dynamo_peer.js';
import { connectVisit } from './acting/balancer';
import { ObservedActions } from './observing/actions';

beforeAll(() => {
  const module = readFileSync(new URL('../../pkg/dynamo_peer_bg.wasm', import.meta.url));
  initSync({ module });
});

/** One letter for each of A, B, C and so on: up, killed, erased, silent, or no member. */
function members(states: string, sides?: number[][]) {
  return [...states].flatMap((letter, id) => {
    const state = { u: 'up', k: 'killed', e: 'killed', s: 'unknown' }[letter];
    const report = {
      node: letter === 'u' ? { membership: 'member' } : undefined,
      killed: state === 'killed' ? { isDiskLost: letter === 'e' } : undefined,
      partition: sides && { sides },
      partitionSerial: 1,
    };
    return state ? { id, name: 'ABCDEF'[id], state, observed: { report, reportedAt: 0 } } : [];
  });
}

/** Observes each state in turn, a second apart. Returns the incident after each. */
function incidentsAfter(...states: (string | [string, number[][]])[]): string[] {
  const actions = new ObservedActions();
  return states.map((state, i) => {
    actions.onMembers(members(...[state].flat()), 1000 * (i + 1));
    const { from_ms = '', to_ms = '', causes = [] } = actions.incident ?? {};
    const times = `${from_ms}-${to_ms}`.replaceAll('000', '');
    return `${times} ${causes.map(({ kind, nodes }) => kind + nodes.join(''))}`.trim();
  });
}

test('a kill during a partition belongs to its incident, and a later one does not', () => {
  const cut = [[0], [1, 2]];
  expect(incidentsAfter('uuu', ['uuu', cut], ['uku', cut], 'uku', 'uuu', 'uuk')).toEqual([
    '-',
    '2- cutA',
    '2- cutA,killB',
    '2- cutA,killB',
    '2-5 cutA,killB',
    '6- killC',
  ]);
});

test('silence neither begins nor ends a fault, and a removal ends one', () => {
  expect(incidentsAfter('ksu', 'suu', 'euu', 'suu', 'euu', '-uu', '-uuu')).toEqual([
    ...Array(2).fill('1- killA'),
    ...Array(3).fill('1- killA,eraseA'),
    '1-6 killA,eraseA,leaveA',
    '7-7 joinD',
  ]);
  expect(incidentsAfter('uuu', 'kuu', 'euu').at(-1)).toBe('2- eraseA');
});

test('shoppers avoid dead and isolated nodes, and keep to their home zone', async () => {
  const visits = (ring, zones: string[]) => {
    const reports = {
      view: { ring: { nodes: ring.map(({ id }) => ({ id, zone: zones[id % zones.length] })) } },
      isLinked: () => true,
      call: async (id) => id,
    };
    return Promise.all(Array.from({ length: 1000 }, () => connectVisit(reports, ring, 1)({})));
  };
  const used = await visits(members('ukuuuu', [[4], [0, 1, 2, 3, 5]]), ['']);
  expect([...new Set(used)].sort()).toEqual([0, 2, 3, 5]);
  const atHome = (await visits(members('uuuuuu'), ['W', 'C', 'E'])).filter((id) => id % 3 === 1);
  expect(atHome.length).toSatisfy((count) => count > 840 && count < 960);
  await expect(visits(members('kk'), [''])).rejects.toThrow('No node is running.');
});
