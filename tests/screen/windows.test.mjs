// Either window reloads, closes or crashes at any point of a move. The harness fails a node that runs twice.

import { beforeAll, expect, test } from 'vitest';
import { loadModule } from '../stack/world.mjs';
import {
  cutPower,
  down,
  EAST,
  errorOf,
  expectNothingLost,
  openWindow,
  press,
  shown,
  withShop,
} from './shop.mjs';
import { Visit } from './visit.mjs';

beforeAll(loadModule);

async function reload({ thread, world }) {
  cutPower(world, () => thread.end());
  const next = new Visit(world);
  await next.open(true);
  return next;
}

test.each([...Array(process.env.ALL_SEEDS ? 24 : 1).keys()])(
  'East runs where the page says (seed %i)',
  (seed) =>
    withShop({ seed }, async (first) => {
      const { world, log } = first;
      const { scheduler } = world;
      let [one, opened] = [first, null];
      // A window that ends before it has taken over leaves the nodes to the one before it.
      const windows = [];
      const moves = {
        open() {
          opened = openWindow(world);
          windows.push(opened);
        },
        close: () => opened?.close(),
        crash: () => opened?.crash(),
        'reload the window': () => [moves.close(), moves.open()],
        'reload the shop': async () => (one = await reload(one)),
        recall: () => void one.thread.run(() => one.ring.windows.recall('East')),
      };
      await shown(one, 'Kill E');
      for (let round = 0; round < 3; round++) {
        const drawn = [0, 1, 2].map(() => scheduler.rng.pick(Object.keys(moves)));
        for (const move of ['open', ...drawn]) {
          log.push(`${scheduler.now} ms: ${move}`);
          await moves[move]();
          await scheduler.pass(scheduler.rng.pick([1, 8, 15, 150, 312, 325, 1_500]));
        }
        await scheduler.pass(7_000);
        const { absence, place } = one.hosts.cards()[2];
        const holder = windows.findLast(({ nodes }) => nodes?.local.names.length > 0);
        const runner = { 'this tab': one.ring, 'own window': holder?.nodes }[place];
        if (absence) expect([absence, down(world)]).toEqual(['window closed', EAST]);
        else expect([down(world), runner.local.names]).toEqual([[], expect.arrayContaining(EAST)]);
        if (absence) await press(one, 'Restart East', 1_000);
        expect([down(world), errorOf(one)]).toEqual([[], '']);
      }
      await expectNothingLost(one);
    }),
);

test.each([
  ['waits for an append in progress', 600, true],
  ['does not wait for a disk that hangs', 2_500, false],
])('a move in either direction %s', (_, stallMs, isWaiting) =>
  withShop({}, async (one) => {
    const { world, ring, thread } = one;
    const machine = world.machine(EAST[0]);
    const moves = [() => openWindow(world), () => thread.run(() => ring.windows.recall('East'))];
    await shown(one, 'Kill E');
    for (const move of moves) {
      const worker = machine.thread;
      machine.disk.stall();
      await world.scheduler.pass(1_000);
      move();
      await world.scheduler.pass(stallMs);
      expect(worker.isEnded).toBe(!isWaiting);
      machine.disk.resume();
      await world.scheduler.pass(3_000);
      expect([worker.isEnded, down(world)]).toEqual([true, []]);
      if (isWaiting) expect(ring.ui.notice).toBe('');
    }
  }),
);

test('a blocked window gets a link, and a closed one stays down after a reload', () =>
  withShop({}, async (first) => {
    const { world, hosts } = first;
    await shown(first, 'Kill E');
    await first.run('move', hosts.cards()[2].offers[0].act);
    await shown(first, 'The browser blocked the window');
    const opened = openWindow(world);
    await shown(first, 'East runs in its own window');
    await first.run('add', () => first.commands.addNode('East'));
    await world.scheduler.pass(6_000);
    opened.close();
    await world.scheduler.pass(100);
    const one = await reload(first);
    await world.scheduler.pass(10_000);
    expect(down(world)).toEqual([...EAST, 'M']);
    await press(one, 'Restart East', 1_000);
    expect(down(world)).toEqual([]);
  }));

test('the main button restarts a ring whose windows or whose first tab are all closed', () =>
  withShop({}, async (first) => {
    const { world } = first;
    const windows = ['West', 'Central', 'East'].map((zone) => openWindow(world, zone));
    await world.scheduler.pass(2_000);
    for (const opened of windows) opened.close();
    const one = await reload(first);
    const second = new Visit(world);
    await second.open(true);
    await press(one, 'Restart them', 6_000);
    expect([down(world), second.ring.local.names]).toEqual([[], []]);
    one.thread.end();
    await press(second, 'Restart all 12', 1_000);
    expect(down(world)).toEqual([]);
  }));
