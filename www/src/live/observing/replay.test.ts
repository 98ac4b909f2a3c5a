import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Step } from '../../engine/types';
import { FLIGHT_MS, Replay, type ReplayOptions } from './replay';

type Detail = Step['detail'];

const [A, B, C] = [1, 2, 3];
const SETTLE_MS = 300;

const message = (peer: number, key = 'cart') => ({ peer, kind: 1, key, hint_for: null });
const send = (to: number): Detail => ({ type: 'send', message: message(to) });
const receive = (from: number): Detail => ({ type: 'receive', message: message(from) });
const request = (key = 'cart', client: string | null = null): Detail => ({
  type: 'request',
  client,
  tag: null,
  op: 'put',
  key,
  value: '',
});
const CHANGE: Detail = { type: 'change', key: 'cart', hint_for: null, reason: 'write' };
const RESPONSE: Detail = {
  type: 'response',
  outcome: 'ok',
  latency_ms: 3,
  error: null,
  versions: [],
};

let lastEvent = 0;
function steps(node: number, details: Detail[], { exchange = 'request 1', ...more } = {}): Step[] {
  return details.map((detail) => {
    return { id: ++lastEvent, node, at: performance.now(), exchange, detail, ...more };
  });
}

function replayOf(options: Partial<ReplayOptions> = {}) {
  const replay = new Replay({
    wantsKey: () => true,
    wantsNews: () => true,
    showKey: async () => undefined,
    isBlocked: () => false,
    settleMs: () => SETTLE_MS,
    changed: () => undefined,
    ...options,
  });
  const inFlight = () =>
    replay.flights(performance.now()).map((one) => `${one.from}${one.isLost ? '✕' : '>'}${one.to}`);
  return { replay, inFlight };
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

test('a paused replay keeps its message in flight, until it continues or a fault ends it', async () => {
  for (const goOn of ['continue', 'fault']) {
    const { replay, inFlight } = replayOf();
    replay.add(steps(A, [request(), CHANGE, send(B), receive(B), RESPONSE]));
    replay.add(steps(B, [receive(A), CHANGE, send(A)]));
    await vi.advanceTimersByTimeAsync(SETTLE_MS + FLIGHT_MS / 2);
    replay.setPaused(true);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(replay.flights(replay.pausedAt ?? NaN)).toMatchObject([{ from: A, to: B }]);
    expect(replay.requests[0]?.outcome).toBe('pending');

    if (goOn === 'fault') replay.end(performance.now());
    else {
      replay.setPaused(false);
      await vi.advanceTimersByTimeAsync(FLIGHT_MS / 2 - 1);
      expect(inFlight()).toEqual(['1>2']);
    }
    await vi.advanceTimersByTimeAsync(3 * FLIGHT_MS);
    expect([replay.requests[0]?.outcome, replay.isRunning]).toEqual(['ok', false]);
  }
});

test('a request that a fault cuts short is dated before it, however late the replay is told', async () => {
  const { replay } = replayOf();
  replay.add(steps(A, [request(), send(B), receive(B), RESPONSE]));
  await vi.advanceTimersByTimeAsync(SETTLE_MS);
  const faultAt = performance.now();
  await vi.advanceTimersByTimeAsync(20);
  replay.end(faultAt);
  expect(replay.interrupted?.outcome).toBe('ok');
  expect(replay.interrupted?.shownAt).toBeLessThanOrEqual(faultAt);
});

test.each(['end', 'skipTo'] as const)(
  '`%s` shows every waiting request in order, at any moment of the replay',
  async (how) => {
    for (let ms = 0; ms < 10 * FLIGHT_MS; ms += 100) {
      const { replay, inFlight } = replayOf();
      for (const exchange of ['request 1', 'request 2']) {
        // The last step sends a message, which is then in flight while no step is left.
        const details = [request(), send(B), receive(B), RESPONSE, send(C)];
        replay.add(steps(A, details, { exchange }));
      }
      await vi.advanceTimersByTimeAsync(ms);
      if (how === 'end') replay.end(performance.now());
      else replay.skipTo('cart');
      expect(inFlight(), `${ms} ms`).toEqual([]);
      await vi.advanceTimersByTimeAsync(10 * FLIGHT_MS);
      const shown = replay.requests.map(({ exchange, outcome }) => `${exchange}: ${outcome}`);
      expect(shown, `${ms} ms`).toEqual(['request 2: ok', 'request 1: ok']);
      expect(replay.isRunning).toBe(false);
    }
  },
);

test('no node acts on a message before it arrives, whichever node reports first', async () => {
  const { replay, inFlight } = replayOf();
  // B's clock is behind, so its events seem to be the earliest.
  replay.add(steps(B, [receive(A), CHANGE, send(A)], { at: -50 } as object));
  replay.add(steps(A, [request(), CHANGE, send(B), receive(B), RESPONSE]));
  const shown = () => [inFlight(), replay.firstUnshown(B, 'cart') > 0, replay.requests[0]?.outcome];
  await vi.advanceTimersByTimeAsync(SETTLE_MS);
  expect(shown()).toEqual([['1>2'], true, 'pending']);
  await vi.advanceTimersByTimeAsync(FLIGHT_MS);
  expect(shown()).toEqual([['2>1'], false, 'pending']);
  await vi.advanceTimersByTimeAsync(FLIGHT_MS);
  expect(shown()).toEqual([[], false, 'ok']);
  expect(replay.requests[0]?.latencyMs).toBe(3);
});

test('a message is drawn as lost only if it could not arrive and did not', async () => {
  const { replay, inFlight } = replayOf({ isBlocked: () => true });
  replay.add(steps(A, [request(), send(B), send(C), receive(B), RESPONSE]));
  await vi.advanceTimersByTimeAsync(SETTLE_MS);
  expect(inFlight()).toEqual(['1>2', '1✕3']);
  // B never reported, so its acknowledgement is known only from A.
  await vi.advanceTimersByTimeAsync(FLIGHT_MS);
  expect(inFlight()).toEqual(['2>1']);
  await vi.advanceTimersByTimeAsync(FLIGHT_MS);
  expect(replay.requests[0]?.outcome).toBe('ok');
});

test('under load it shows a sample, which includes the requests of named clients', async () => {
  const { replay } = replayOf();
  for (let i = 0; i < 500; i++) {
    const client = i === 250 ? 'Ann' : null;
    replay.add(steps(A, [request(`key ${i}`, client), RESPONSE], { exchange: `request ${i}` }));
  }
  await vi.runAllTimersAsync();
  expect(replay.requests).toHaveLength(4);
  expect(replay.requests.find(({ client }) => client === 'Ann')?.key).toBe('key 250');
});

test('a request that has waited for over ten seconds is skipped, even on a quiet ring', async () => {
  for (const [hops, shown] of [
    [2, ['request 2', 'request 1']],
    [8, ['request 1']],
  ] as const) {
    const { replay } = replayOf();
    const roundTrips = Array.from({ length: hops }, () => [send(B), receive(B)]).flat();
    replay.add(steps(A, [request(), ...roundTrips, RESPONSE]));
    replay.add(steps(A, [request(), RESPONSE], { exchange: 'request 2' }));
    await vi.runAllTimersAsync();
    expect(replay.requests.map(({ exchange }) => exchange)).toEqual(shown);
  }
});

test('the retries of a hint are drawn as one message', async () => {
  const { replay } = replayOf();
  const retries = Array.from({ length: 10 }, () => [receive(A), send(A)]).flat();
  const durations = [];
  for (const details of [retries.slice(0, 2), retries]) {
    const startedAt = performance.now();
    replay.add(steps(B, [CHANGE, ...details], { exchange: `handoff ${details.length}` }));
    await vi.runAllTimersAsync();
    durations.push(performance.now() - startedAt);
  }
  expect(durations[0]).toBeGreaterThan(FLIGHT_MS);
  expect(durations[1]).toBe(durations[0]);
});

test('the changes of an exchange that is not shown appear without it', async () => {
  const { replay, inFlight } = replayOf({ wantsKey: () => false });
  replay.add(steps(A, [request(), send(B), CHANGE]));
  expect(replay.firstUnshown(A, 'cart')).toBeGreaterThan(0);
  await vi.advanceTimersByTimeAsync(SETTLE_MS);
  expect([inFlight(), replay.requests, replay.firstUnshown(A, 'cart')]).toEqual([[], [], 0]);
});
