import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Claim, LEASE_MS, locksFor } from './locks';

const table = vi.hoisted(() => ({ rows: new Map<string, unknown>(), failures: 0 }));

vi.mock('idb', () => {
  const store = {
    get: async (key: string) => table.rows.get(key),
    put: async (value: unknown, key: string) => table.rows.set(key, value),
    delete: async (key: string) => table.rows.delete(key),
  };
  const transaction = () => {
    if (table.failures-- > 0) throw new Error('the connection was lost');
    return { store, commit: () => {} };
  };
  return { openDB: async () => ({ transaction }) };
});

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', {});
  table.rows.clear();
  table.failures = 0;
});
afterEach(() => void vi.useRealTimers());

const tab = () => locksFor({ without: [] });
const claim = async (): Promise<Claim> => (await tab().claim('A', 0)) as Claim;
/** Moves the clock without running timers, as in a suspended tab. */
const pause = (): void => void vi.setSystemTime(Date.now() + 10 * LEASE_MS);

test('a lease that nobody took during a pause is renewed', async () => {
  const first = await claim();
  pause();
  expect(await first.confirm()).toBe(true);
  expect(await claim()).toBeNull();
});

test('a lease that another tab took is lost, even if that tab has released it', async () => {
  const first = await claim();
  pause();
  (await claim()).release();
  await vi.advanceTimersByTimeAsync(0);
  expect(await tab().isHeld('A')).toBe(false);
  expect(await first.confirm()).toBe(false);
  await first.lost;
});

test('a late release leaves the lease of the next holder alone', async () => {
  const first = await claim();
  pause();
  const second = await claim();
  first.release();
  await vi.advanceTimersByTimeAsync(0);
  expect(await second.confirm()).toBe(true);
});

test('one failed renewal is harmless, but failures for a whole lease lose it', async () => {
  const lost = vi.fn();
  void (await claim()).lost.then(lost);
  table.failures = 1;
  await vi.advanceTimersByTimeAsync(2 * LEASE_MS);
  expect(lost).not.toHaveBeenCalled();
  table.failures = Infinity;
  await vi.advanceTimersByTimeAsync(LEASE_MS);
  expect(lost).toHaveBeenCalled();
});
