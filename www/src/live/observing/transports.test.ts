import { expect, test } from 'vitest';
import { Transports, transportTo } from './transports';

test('nothing is guessed about a node whose release reports no transports', () => {
  const old = { runtime: 'worker', links: [1], node: {}, incarnation: 1 };
  expect([transportTo(old, 1), transportTo({ ...old, runtime: 'process' }, 1)]).toEqual([
    '',
    'WebSocket',
  ]);
  const transports = new Transports();
  transports.onReport(0, old);
  expect(transports.rates()).toEqual({ channel: 0, socket: 0, uncounted: 1 });
});

test('the counts of a node that has restarted begin again', () => {
  const transports = new Transports();
  transports.onReport(0, { node: {}, incarnation: 1, sent: { channel: 900, socket: 9 } });
  transports.onReport(0, { node: {}, incarnation: 2, sent: { channel: 0, socket: 0 } });
  expect(transports.rates()).toEqual({ channel: 0, socket: 0, uncounted: 0 });
});
