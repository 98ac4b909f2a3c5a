import { expect, test } from 'vitest';
import type { Hop, OpView, Sequence } from '../../engine/types';
import { busy, lanes, reply, tally } from './story';

const op = (more: Partial<OpView>): OpView => ({
  id: 'p1',
  kind: 'put',
  key: 'k',
  via: 'A',
  coordinator: 'B',
  started_ms: 100,
  outcome: 'pending',
  need: 2,
  got: 0,
  answers: [],
  versions: [],
  ...more,
});

const hop = (from: number, to: number, sent_ms: number, ends_ms: number): Hop => ({
  id: 1,
  from,
  to,
  kind: 0,
  sent_ms,
  ends_ms,
  end: 'arrived',
  part: 1,
  text: '',
});

const sequence = (more: Partial<Sequence>): Sequence => ({
  op: op({}),
  hops: [],
  notes: [],
  cut_short: false,
  ...more,
});

test('answers are counted where they come in, and only as far as they are needed', () => {
  const answers = ['A', 'B', 'C'].map((node, i) => ({ node, at_ms: 100 + i }));
  expect(tally(op({ answers }))).toEqual([
    { at_ms: 100, text: '1 of W = 2', enough: false },
    { at_ms: 101, text: '2 of W = 2', enough: true },
    { at_ms: 102, text: '', enough: false },
  ]);
  expect(tally(op({ kind: 'get', need: 1, answers }))[0]?.text).toBe('1 of R = 1');
});

test('the client hears how it ended', () => {
  expect(reply(op({}))).toBe('');
  expect(reply(op({ outcome: 'ok' }))).toBe('accepted');
  expect(reply(op({ kind: 'get', outcome: 'ok' }))).toBe('not found');
  expect(reply(op({ outcome: 'timeout' }))).toBe('timed out');
});

test('while it waits the present is a moment of it, later its end is', () => {
  const hops = [hop(0, 1, 100, 105)];
  expect(busy(sequence({ hops }), 150)).toEqual([
    [100, 110.5],
    [100, 105],
    [150, 150],
  ]);
  const ended = op({ outcome: 'ok', latency_ms: 12 });
  expect(busy(sequence({ op: ended, hops }), 900)).toContainEqual([112, 112]);
  expect(busy(sequence({ op: ended, hops }), 900)).not.toContainEqual([900, 900]);
});

test('in a large ring those have a lane that take part', () => {
  const names = Array.from({ length: 40 }, (_, i) => (i === 7 ? 'A' : i === 3 ? 'B' : `N${i}`));
  const hops = [hop(7, 30, 100, 105), hop(30, 7, 105, 110)];
  expect(lanes(sequence({ hops }), names, 12)).toEqual([3, 7, 30]);
  expect(lanes(sequence({ hops }), names.slice(0, 6), 12)).toEqual([0, 1, 2, 3, 4, 5]);
});
