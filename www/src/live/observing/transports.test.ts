import { expect, test } from 'vitest';
import { channelsOf, Transports, transportTo } from './transports';

test('the counts of a node that has restarted begin again', () => {
  const transports = new Transports();
  transports.onReport(0, { node: {}, incarnation: 1, sent: { channel: 900, socket: 9 } });
  transports.onReport(0, { node: {}, incarnation: 2, sent: { channel: 0, socket: 0 } });
  expect(transports.rates()).toEqual({ channel: 0, socket: 0 });
});

const worker = (id: number, host: string, links: number[], sockets: number[]) => ({
  id,
  host,
  isLocal: host === 'this tab',
  observed: { report: { runtime: 'worker', links, sockets } },
});
const server = (id: number) => ({
  id,
  host: 'process',
  observed: { report: { runtime: 'process', links: [] } },
});

test('two members share a channel exactly if their reports name BroadcastChannel', () => {
  const members = [
    worker(1, 'this tab', [2, 5, 6], [5, 6]),
    worker(2, 'other tab', [1, 5, 6], [5, 6]),
    worker(3, 'other browser', [4, 5, 6], [5, 6]),
    worker(4, 'other browser', [3, 5, 6], [5, 6]),
    server(5),
    server(6),
  ];
  const channels = channelsOf(members);
  for (const [i, from] of members.entries()) {
    for (const [j, to] of members.entries()) {
      const isChannel = transportTo(from.observed.report, to.id) === 'BroadcastChannel';
      if (i !== j) expect(channels[i] === channels[j]).toBe(isChannel);
    }
  }
});

test('a ring with one transport has no channels to tell apart, even if a worker is silent', () => {
  const tab = [worker(1, 'this tab', [2], []), worker(2, 'this tab', [1], [])];
  const silent = { id: 3, host: null, observed: { report: null, runtime: 'worker' } };
  const rings = [tab, [...tab, silent], [server(5), server(6), worker(1, 'this tab', [5], [5])]];
  expect(rings.map(channelsOf)).toEqual([undefined, undefined, undefined]);
});
