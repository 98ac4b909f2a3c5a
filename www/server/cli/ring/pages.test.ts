import { afterEach, expect, test, vi } from 'vitest';
import { ErrorResponse } from './client.ts';
import { ringPages } from './pages.ts';

afterEach(() => void vi.restoreAllMocks());

const PAGE = { records: [], progress: 1, skipped: [] };
const REBALANCING = new ErrorResponse('the ring is rebalancing', 503, { rebalancing: true });

test('a listing waits for a ring that is rebalancing, but not for ever', async () => {
  const log = vi.spyOn(console, 'error').mockReturnValue();
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 60_000));
  const request = vi.fn().mockRejectedValue(REBALANCING);
  request.mockRejectedValueOnce(REBALANCING).mockRejectedValueOnce(REBALANCING);
  request.mockResolvedValueOnce(PAGE);
  expect(await ringPages({ request }, {}).next()).toEqual({ value: PAGE, done: false });
  expect(log).toHaveBeenCalledOnce();
  await expect(ringPages({ request }, {}).next()).rejects.toBe(REBALANCING);
});

test('a listing does not wait for a node that is down', async () => {
  const down = new ErrorResponse('C did not respond', 503, { definite: true });
  const request = vi.fn().mockRejectedValue(down);
  await expect(ringPages({ request }, {}).next()).rejects.toBe(down);
  expect(request).toHaveBeenCalledOnce();
});

test('a released node is listed without its tombstones', async () => {
  const error = 'query: found tombstones, allowed after, limit, keys_only and allow_down';
  const request = vi.fn().mockRejectedValueOnce(new ErrorResponse(error, 400));
  request.mockResolvedValue(PAGE);
  expect((await ringPages({ request }, { tombstones: 'true' }).next()).value).toEqual(PAGE);
  expect(request).toHaveBeenLastCalledWith('GET', '/export?limit=1000');
});
