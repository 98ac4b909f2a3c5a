import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Step } from '../../engine/peer/reports';
import type { OpKind, RequestOutcome } from '../../engine/types';
import { Recorder } from './recorder';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A successful request. Only a shopper's has a verdict. */
type Request = [beganAt: number, op: OpKind, key: string, verdict?: RequestOutcome];

/** Returns the verdict with which each request is recorded. */
function verdictsOf(requests: Request[]) {
  const recorder = new Recorder();
  for (const [i, [beganAt, op, key, outcome]] of requests.entries()) {
    const details = [
      { type: 'request', op, key, value: null },
      { type: 'response', outcome: 'ok', latency_ms: 1 },
    ];
    const events = details.map((detail, id) => ({ id, exchange: `request ${i}`, detail }));
    recorder.add(events.map((event) => ({ node: 1, at: beganAt + event.id, event }) as Step));
    if (outcome) recorder.onVerdict({ op, key, beganAt, outcome });
  }
  vi.advanceTimersByTime(3_000);
  return recorder.collect(100).map((it) => (it.isShoppers ? it.outcome : undefined));
}

test.each([2, 15, 50, 250])('a read and a write %i ms later each keep their own verdict', (gap) => {
  const visits: Request[] = [
    [0, 'get', 'cart:ann', 'stale'],
    [1, 'get', 'cart:bob', 'siblings'],
    [gap, 'put', 'cart:ann', 'current'],
    [gap + 30, 'get', 'cart:ann', 'current'],
  ];
  expect(verdictsOf(visits)).toEqual(visits.map(([, , , verdict]) => verdict));
});

test.each<Request>([
  [5, 'put', 'cart:ann'],
  [5, 'get', 'cart:bob'],
  [1_000, 'get', 'cart:ann'],
])('at %i ms, another client’s %s of %s does not get a shopper’s verdict', (...other) => {
  expect(verdictsOf([[0, 'get', 'cart:ann', 'stale'], other])).toEqual(['stale', undefined]);
});
