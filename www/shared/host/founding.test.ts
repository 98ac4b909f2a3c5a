import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Founding, MEMBER_WAIT_MS } from './founding';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/** A node without a ring, whose state the test changes. */
function waiting(options = {}) {
  const state = { founders: null, hasRing: false, isDurable: true, isLinked: false, conflicts: [] };
  const peer = {
    hasRing: () => state.hasRing,
    found: (...founders) => Object.assign(state, { founders, hasRing: true }),
    conflicts: () => state.conflicts,
    zoneError: () => undefined,
    commitMark: () => 1,
    isDurable: () => state.isDurable,
  };
  const host = {
    call: (work) => work(peer),
    unavailable: (reason) => new Error(reason),
    connected: () => (state.isLinked ? [2] : []),
    log() {},
  };
  const founding = new Founding(host, { hasSeeds: false, isSecretNew: false, ...options });
  return { state, peer, founding };
}

async function initOf(founding) {
  const result = founding.init(MEMBER_WAIT_MS).catch(({ message }) => message);
  await vi.runAllTimersAsync();
  return result;
}

test.each([
  [true, false, true],
  [true, true, false],
  [false, false, false],
  [false, true, false],
])('new secret: %s, --join: %s; founds by itself: %s', (isSecretNew, hasSeeds, founds) => {
  const { state, peer, founding } = waiting({ isSecretNew, hasSeeds });
  founding.onStart(peer);
  expect(state.hasRing).toBe(founds);
});

test('init founds the ring with all founders, after five seconds', async () => {
  const zones = new Map(Object.entries({ B: 'East', A: 'West' }));
  const { state, founding } = waiting({ founders: ['A', 'B'], zones });
  const result = founding.init(MEMBER_WAIT_MS);
  await vi.advanceTimersByTimeAsync(4_990);
  expect(state.hasRing).toBe(false);
  await vi.advanceTimersByTimeAsync(10);
  expect(await result).toEqual({ isFounded: true });
  expect(state.founders.join(' ')).toBe('A,B West,East');
});

test('init changes nothing if a member connects in time, or a founder has the ring', async () => {
  const contacted = waiting();
  setTimeout(() => Object.assign(contacted.state, { hasRing: true }), 4_900);
  const elsewhere = waiting({ isFoundedElsewhere: async () => true });
  const meanwhile = waiting({
    isFoundedElsewhere: async () => !Object.assign(meanwhile.state, { hasRing: true }),
  });
  for (const { state, founding } of [contacted, elsewhere, meanwhile]) {
    expect([await initOf(founding), state.founders]).toEqual([{ isFounded: false }, null]);
  }
});

test('a node with other settings may be a member, so it prevents the founding', async () => {
  const { state, peer, founding } = waiting();
  state.conflicts = [{ name: 'C', reason: 'n is 3 on A, but 2 on C' }];
  expect((await initOf(founding)).refusal).toMatch(/^C cannot connect: n is 3/);
  expect(state.hasRing).toBe(false);
  expect(founding.advice(peer)).toBe('. C cannot connect: n is 3 on A, but 2 on C');
});

test('init does not report a ring that the disk has not stored', async () => {
  const { state, founding } = waiting();
  state.isDurable = false;
  expect(await initOf(founding)).toMatch(/the disk has not stored the new ring/);
});

test('a joining node advises init only while it reaches nodes that have no ring', () => {
  const { state, peer, founding } = waiting({ hasSeeds: true });
  expect(founding.advice(peer)).toBe('');
  state.isLinked = true;
  expect(founding.advice(peer)).toMatch(/`ring init` once, on the node without --join/);
  state.hasRing = true;
  expect(founding.advice(peer)).toBe('');
});
