import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Peer } from '../peer.ts';
import { type Chunks, Scrubber } from './scrubber.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

function started(chunks: () => Chunks) {
  const [lengths, log] = [[] as number[], vi.fn()];
  const scrub = ({ length }: Uint8Array) => lengths.push(length) > 0;
  const peer = { beginScrub: () => true, scrub } as Peer;
  const scrubber = new Scrubber({ journal: { chunks }, call: (work) => work(peer), log });
  return { scrubber, lengths, log };
}

test.each([1_000, 3 << 20])('chunks of %i bytes are checked at 1 MiB a second', async (size) => {
  const { scrubber, lengths } = started(() => Array(5_000).fill(new Uint8Array(size)));
  await vi.advanceTimersByTimeAsync(11_999);
  scrubber.stop();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(lengths.reduce((sum, length) => sum + length)).toBe(2 << 20);
});

test('the node learns that the journal has ended early', async () => {
  const { lengths } = started(() => [new Uint8Array(5), new Uint8Array(), new Uint8Array(2)]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(lengths).toEqual([5, 2, 0]);
});

test('an error that is no damage is logged once', async () => {
  const { lengths, log } = started(() => {
    throw new Error('EMFILE');
  });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([lengths, log.mock.calls]).toEqual([[], [[expect.stringContaining('EMFILE')]]]);
});
