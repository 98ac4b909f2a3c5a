import { expect, test } from 'vitest';
import type { History, HistoryRequest } from '../../engine/types';
import { layOut } from './layout';

const moment = (event: number) => ({ ms: event * event, event });

const request = (
  client: string | null,
  start: number,
  end?: number,
  more = {},
): HistoryRequest => ({
  op: null,
  client,
  kind: 'put',
  outcome: 'ok',
  values: ['v'],
  versions: [],
  replicas: [],
  violation: null,
  resent: null,
  start: moment(start),
  end: end ? moment(end) : null,
  ...more,
});

const state = (event: number, value: string) => ({
  from: moment(event),
  values: [value],
  is_hint: false,
  is_down: false,
  disk: 'intact' as const,
});

const layout = (requests: HistoryRequest[], states: ReturnType<typeof state>[] = []) =>
  layOut({ requests, first: 0, nodes: [{ node: 0, states }] } as History);

test('bars overlap exactly if their requests do, and an unfinished one reaches the present', () => {
  const [a, b, c] = layout([request('Ann', 1, 5), request('Bob', 4, 900), request('Cy', 6)]).bars;
  expect(b!.left).toBeLessThan(a!.right);
  expect(c!.left).toBeGreaterThan(a!.right);
  expect(c!.right).toBe(1);
});

test('a client has one lane for each request that it has in progress at once', () => {
  const { lanes, bars } = layout([request(null, 1, 5), request(null, 2, 3), request(null, 4, 8)]);
  expect(lanes).toEqual([null, null]);
  expect(bars.map(({ lane }) => lane)).toEqual([0, 1, 1]);
});

test('many clients share lanes, so an idle one takes no row, and each bar names its client', () => {
  const requests = [1, 2, 3, 4, 5, 6].map((n) => request(`Client ${n}`, 10 * n, 10 * n + 15));
  const { lanes, bars } = layout(requests);
  expect(lanes).toHaveLength(2);
  expect(bars.map(({ lane }) => lane)).toEqual([0, 1, 0, 1, 0, 1]);
  expect(bars[3]!.note).toMatch(/^Client 4: /);
});

test('a read meets the value that the node stored at that event', () => {
  for (const [event, value] of [
    [4, 'old'],
    [5, 'new'],
  ] as const) {
    const read = request('Ann', 2, 9, { kind: 'get', replicas: [{ node: 0, at: moment(event) }] });
    const { bars, rows } = layout([read], [state(1, 'old'), state(5, 'new')]);
    const { at } = bars[0]!.visits[0]!;
    const met = rows[0]!.segments.find(({ left, right }) => left < at && at < right);
    expect(met?.state.values).toEqual([value]);
  }
});
