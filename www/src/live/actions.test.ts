/** What the observer makes of a live ring's reports, and where the ring's shoppers go. */

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { initSync, RingObserver } from '../../pkg/dynamo_peer.js';
import { connectVisit } from './acting/balancer';
import { observeMembers } from './observing/actions';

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

test('each member’s state, suspects and side reach the observer', () => {
  const observer = new RingObserver();
  const running = (suspects = []) => ({ incarnation: 0.5, node: { suspects } });
  const observe = (...reports) => {
    const all = reports.map((report, id) => ({
      id: 2 ** 31 + id,
      name: 'ABCDE'[id],
      state: report?.node ? 'up' : report ? 'killed' : 'unknown',
      observed: { report: report && { partitionSerial: 0, ...report }, isSilent: !report },
    }));
    return observeMembers(observer, performance.now(), all, () => true, true);
  };
  const process = { ...running(), runtime: 'process' };
  observe(running(), running(), running(), running(), process);
  expect(observe(running(), running(), running(), running(), process)).toBeNull();
  const partition = { sides: [[2 ** 31], [2 ** 31 + 4]] };
  const change = observe(
    { ...running([2 ** 31 + 1, 2 ** 31 + 3]), partition },
    { incarnation: 0, killed: {} },
    { incarnation: 0, killed: { isErasing: true } },
    null,
    { ...process, incarnation: 0.25 },
  );
  expect(change.victims).toEqual([...'BCD']);
  const told = observer.faultHistory().actions.map((it) => [it.kind, ...it.nodes, ...it.others]);
  expect(told.join(' ')).toBe('kill,B erase,C pause,D pause,E restart,E cut,A,E');
  const reach = [0, 1, 3, 4].map((to) => observer.reaches(2 ** 31, 2 ** 31 + to));
  expect(reach).toEqual([true, false, undefined, false]);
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
