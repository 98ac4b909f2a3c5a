import { expect, onTestFinished, test, vi } from 'vitest';
import { CARTS } from '../observing/carts';
import { Shoppers } from './shoppers';

test('an exception in a visit is reported, and its cart is visited again', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('document', { hidden: false });
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const errors = [];
  const shoppers = new Shoppers({
    connect: () => async () => ({ outcome: 'ok', versions: [] }),
    onResponse({ key }) {
      throw key;
    },
    onFilled() {},
    onError: (key) => errors.push(key),
  });
  shoppers.start(false);
  await vi.advanceTimersByTimeAsync(20_000);
  shoppers.stop();
  expect(new Set(errors).size).toBe(CARTS);
  expect(errors.length).toBeGreaterThan(2 * CARTS);
});
