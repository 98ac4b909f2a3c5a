import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HANDSHAKES_MAX, STARTING_MAX, StartQueue, TURN_MS } from './start-queue';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** `begun` has the number of links that each worker was told to expect. */
async function queued(length: number, queue = new StartQueue()) {
  const turns = Array.from({ length }, (_, id) => queue.enter(id));
  const begun = new Map<number, number>();
  for (const [i, turn] of turns.entries())
    void turn.begun.then(({ expectedLinks }) => begun.set(i, expectedLinks));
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
  expect([underWay[0], underWay[91], underWay[92], underWay.at(-1)]).toEqual([17, 9, 8, 1]);
  expect([begun.get(STARTING_MAX - 1), begun.get(99)]).toEqual([0, 91]);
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

test('a worker invites all that began before it, expects the linked, and forgets the ended', async () => {
  const { queue, turns } = await queued(4);
  for (const turn of turns.slice(0, 3)) turn.onLinked();
  turns[1]?.leave();
  expect(await queue.enter(4).begun).toEqual({ expectedLinks: 2, earlier: [0, 2, 3] });
});

test('fewer workers start at a time beside the nodes of other windows', async () => {
  const { begun } = await queued(34, new StartQueue(() => 68));
  expect(begun.size).toBe(11);
});
