import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HANDSHAKES_MAX, StartQueue, TURN_MS } from './start-queue';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** `begun` has the number of links that each worker was told to expect. */
async function queued(length: number, queue = new StartQueue()) {
  const turns = Array.from({ length }, () => queue.enter());
  const begun = new Map<number, number>();
  for (const [i, turn] of turns.entries()) void turn.begun.then((links) => begun.set(i, links));
  await pass();
  return { queue, turns, begun };
}

test('all workers start in order, and fewer at a time as the ring grows', async () => {
  const { turns, begun } = await queued(HANDSHAKES_MAX + 2);
  const underWay = [];
  for (const [linked, turn] of turns.entries()) {
    underWay.push(begun.size - linked);
    turn.onLinked();
    await pass();
  }
  expect([...begun.keys()]).toEqual([...turns.keys()]);
  expect([underWay[0], underWay[97], underWay[98], underWay.at(-1)]).toEqual([17, 3, 2, 1]);
  expect([begun.get(16), begun.get(99)]).toEqual([0, 97]);
  expect(vi.getTimerCount()).toBe(0);
});

test('workers that never connect delay the next for one turn, and are not expected', async () => {
  const { begun } = await queued(20);
  await pass(TURN_MS - 1);
  expect(begun.size).toBe(17);
  await pass(1);
  expect(begun.get(19)).toBe(0);
});

test('a worker that leaves frees its place, whether it was waiting or starting', async () => {
  const { turns, begun } = await queued(20);
  for (const i of [17, 0]) turns[i]?.leave();
  await pass();
  expect([...begun.keys()].slice(17)).toEqual([17, 18]);
});

test('a worker that has ended is not expected', async () => {
  const { queue, turns } = await queued(3);
  for (const turn of turns) turn.onLinked();
  turns[1]?.leave();
  expect(await queue.enter().begun).toBe(2);
});

test('fewer workers start at a time beside the nodes of other windows', async () => {
  const { begun } = await queued(34, new StartQueue(() => 68));
  expect(begun.size).toBe(4);
});
