import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { QUICK_MS, SLOW_MS, STARTING_MAX, StartQueue, TURN_MS } from './start-queue';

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

test('workers start in order, and as many at a time as the device connects quickly', async () => {
  const { turns, begun } = await queued(102);
  let linked = 0;
  /** Lets all that are starting take this long, and returns how many start next. */
  const wave = async (ms: number) => {
    await pass(ms);
    const starting = turns.slice(linked, begun.size);
    linked = begun.size;
    for (const turn of starting) turn.onLinked();
    await pass();
    return begun.size - linked;
  };
  const sizes = [];
  for (const ms of [QUICK_MS - 1, SLOW_MS, SLOW_MS + 1, QUICK_MS, 0, 0, 0, 0])
    sizes.push(await wave(ms));
  expect(sizes).toEqual([STARTING_MAX, 17, 2, 2, 4, 8, 16, 17]);
  expect([...begun.keys()]).toEqual([...turns.keys()].slice(0, begun.size));
  expect([begun.get(16), begun.get(17), begun.get(33)]).toEqual([0, 1, 17]);
});

test('workers that never connect delay the next for one turn, and are not expected', async () => {
  const { begun } = await queued(20);
  await pass(TURN_MS - 1);
  expect(begun.size).toBe(17);
  await pass(1);
  expect([...begun].slice(17)).toEqual([
    [17, 0],
    [18, 0],
  ]);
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
