import { expect, test } from 'vitest';
import { type Act, recordOf, toldOf } from './record';

const is = (ms: number, seat: string, state: 'here' | 'asleep' | 'gone'): Act => {
  return { ms, seat, what: { state } };
};
const did = (ms: number, seat: string, line: object): Act => {
  return { ms, seat, what: { line: line as Record<string, unknown>, outcome: 'ok' } };
};

test('acts are timed from the first; who comes later joins, who goes is paused or crashes', () => {
  const put = { put: { key: 'cart', value: 'milk', context: 'K1-0' } };
  const record = recordOf(
    [
      is(100, 'K1', 'here'),
      is(100, 'K2', 'here'),
      did(1000, 'K1', put),
      is(1500, 'K3', 'here'),
      is(2000, 'K2', 'gone'),
      did(2500, 'K3', { get: { key: 'cart' } }),
      is(3000, 'K2', 'here'),
      is(3100, 'K1', 'asleep'),
      is(3200, 'K1', 'here'),
    ],
    '482193',
  );
  expect(record?.config.nodes.map(({ name }) => name)).toEqual(['W', 'K1', 'K2']);
  expect(record?.script).toEqual([
    { at_ms: 0, put: { as: 'K1-1', key: 'cart', value: 'milk', via: 'K1' } },
    { at_ms: 500, join: { name: 'K3', via: 'W' } },
    { at_ms: 1000, crash: { node: 'K2' } },
    { at_ms: 1500, get: { as: 'K3-2', key: 'cart', via: 'K3' } },
    { at_ms: 2000, restart: { node: 'K2' } },
    { at_ms: 2100, pause: { node: 'K1' } },
    { at_ms: 2200, resume: { node: 'K1' } },
  ]);
  expect(record?.title).toContain('the same acts on a simulated network');
});

test('a page that comes late has not crashed when it becomes a node', () => {
  const record = recordOf(
    [
      did(1000, 'K1', { get: { key: 'cart' } }),
      ...[is(2000, 'K2', 'here'), is(2400, 'K2', 'gone'), is(3100, 'K2', 'here')],
      ...[is(20_000, 'K2', 'gone'), is(20_700, 'K2', 'here')],
      ...[is(30_000, 'K3', 'here'), is(30_400, 'K3', 'gone')],
    ],
    '482193',
  );
  expect(record?.script.slice(1)).toEqual([
    { at_ms: 1000, join: { name: 'K2', via: 'W' } },
    { at_ms: 19_000, crash: { node: 'K2' } },
    { at_ms: 19_700, restart: { node: 'K2' } },
    { at_ms: 29_000, join: { name: 'K3', via: 'W' } },
    { at_ms: 29_400, crash: { node: 'K3' } },
  ]);
});

test('a class that asked for nothing has no record', () => {
  expect(recordOf([is(0, 'K1', 'here'), did(5, 'K1', {})], '482193')?.script).toEqual([]);
  expect(recordOf([is(0, 'K1', 'here')], '482193')).toBeNull();
});

test('what came from no shelf is told by its length until it is opened', () => {
  const put = (value: string) => did(0, 'K1', { put: { key: 'cart:ann', value } });
  expect(toldOf(put('bread'), false)).toBe('K1 put bread into cart:ann');
  expect(toldOf(put('<b>'), false)).toBe('K1 put 3 letters into cart:ann');
  expect(toldOf(put('<b>'), true)).toBe('K1 put <b> into cart:ann');
  expect(toldOf(did(0, 'K2', { get: { key: 'mine' } }), false)).toBe('K2 got 4 letters');
});
