// The shop while its workers start, on a browser that cannot run them all.

import { beforeAll, expect, test } from 'vitest';
import { LocalNodes } from '../../www/src/engine/peer/local-nodes';
import { TURN_MS } from '../../www/src/engine/peer/start-queue';
import { narrationOf, perform } from '../../www/src/features/live/narration';
import { ShopHosts } from '../../www/src/features/live/shop';
import { STALL_MS } from '../../www/src/live/hosting/start-progress';
import { SHOP_RING } from '../../www/src/live/hosting/stored';
import { StartMark, UNMARKED_NODES_MAX } from '../../www/src/live/hosting/unfinished-start';
import { LiveRing } from '../../www/src/live/ring';
import { RealPort } from '../../www/src/ports/real/port';
import { groupOf } from '../../www/src/ui/node-groups';
import { loadModule } from '../stack/world.mjs';
import { withStart } from './starting.mjs';

beforeAll(loadModule);

test('further workers start as earlier ones connect, and a killed one is not waited for', () => {
  const expected = [];
  const onStart = (_, { expectedLinks }, start) => {
    expected.push(expectedLinks);
    start();
  };
  return withStart(20, onStart, async ({ ring, shop, scheduler, run }) => {
    expect(await scheduler.until(() => ring.startProgress.isOver, TURN_MS / 2)).toBe(true);
    expect(expected.filter((links) => links > 0)).toHaveLength(3);
    await run(() => shop.act([{ crash: { node: 'A' } }, { crash: { node: 'B' } }]));
    await scheduler.pass(500);
    await run(() => shop.act([{ restart: { node: 'A' } }]));
    await scheduler.pass(100);
    expect(expected.slice(20)).toEqual([18]);
  });
});

test('leaving the page starts none of the queued workers', () => {
  let workers = 0;
  return withStart(
    20,
    () => workers++,
    async ({ ring, scheduler, run }) => {
      await scheduler.pass(1_000);
      await run(() => ring.stop());
      await scheduler.pass(2 * TURN_MS);
      expect(workers).toBe(17);
    },
  );
});

test('the shoppers wait for a slow start that makes progress', () => {
  const onStart = (_, { name }, start) => setTimeout(start, 3_000 * 'ABCDEF'.indexOf(name));
  return withStart(6, onStart, async ({ ring, scheduler, prompt }) => {
    await scheduler.pass(14_000);
    expect(prompt()).toMatchObject({ text: 'Starting the nodes…', waiting: 'Waiting…' });
    expect(prompt().aside.values).toContain('5 of 6 started');
    expect(await scheduler.until(() => ring.shoppers.areRunning, 5_000)).toBe(true);
  });
});

test('if workers fail, the shop counts the others, and offers a smaller ring or to go on', () => {
  const onStart = (worker, { name }, start) =>
    name < 'K' ? start() : worker.onerror({ message: 'Out of memory' });
  return withStart(12, onStart, async ({ scheduler, prompt, run, sizes }) => {
    await scheduler.until(() => prompt()?.skip, STALL_MS / 2);
    expect(prompt().text).toBe('This browser has started 10 of the 12 nodes.');
    prompt().offer.act();
    expect(sizes).toEqual([6]);
    await run(prompt().skip);
    expect(prompt()).toBeUndefined();
  });
});

test('a worker that has failed counts while others are still starting', () => {
  const onStart = (worker, { name }) =>
    name === 'A' && worker.onerror({ message: 'Out of memory' });
  return withStart(6, onStart, async ({ scheduler, prompt }) => {
    await scheduler.pass(2_000);
    expect(prompt().aside.values).toContain('0 of 6 started');
  });
});

test('workers that never respond are not waited for for ever', () =>
  withStart(
    12,
    () => {},
    async ({ scheduler, prompt }) => {
      await scheduler.pass(STALL_MS + 3_000);
      expect(prompt().text).toBe('This browser has started 0 of the 12 nodes.');
      expect(prompt().skip).toBeUndefined();
    },
  ));

test('after Skip, the shop goes on without the workers that hang', () =>
  withStart(
    6,
    (_, { name }, start) => name < 'E' && start(),
    async ({ shop, scheduler, prompt, run }) => {
      await scheduler.until(() => prompt()?.skip, 2 * STALL_MS, 500);
      await run(prompt().skip);
      await scheduler.pass(8_000);
      expect([prompt(), shop.repairs()[0]?.label]).toEqual([undefined, 'Restart both']);
    },
  ));

test('a second tab does not take a ring for founded while its nodes wait for their turn', () =>
  withStart(
    6,
    (_, { name }, start) => name < 'E' && start(),
    async ({ ring, scheduler, run }) => {
      await scheduler.pass(1_000);
      const second = await run(() => new LocalNodes(ring.link, { changed() {}, warn() {} }));
      expect(
        await run(() => SHOP_RING.start(second, []).then(() => SHOP_RING.get().isFounded)),
      ).toBe(false);
    },
  ));

test('if no node starts after a reload, the page says so, and can try again', () => {
  let failing = '';
  const onStart = (worker, { name }, start) =>
    failing.includes(name) ? worker.onerror({ message: 'Out of memory' }) : start();
  return withStart(6, onStart, async ({ ring: first, scheduler, run }) => {
    await scheduler.until(() => first.isSettled, STALL_MS);
    await run(() => first.stop());
    failing = 'ABCDEF';
    const ring = await run(() => new LiveRing(first.visit, () => {}));
    const port = new RealPort(ring, { desktop: { hasWindows: () => false } });
    await scheduler.pass(2_000);
    const { statement, action } = narrationOf(port, true);
    expect([statement.is, action.label]).toEqual(['not-started', 'Restart 6 nodes']);
    expect(new ShopHosts(port, {}, () => {}).interruption().text).toBe(
      'This browser has started 0 of the 6 nodes.',
    );

    failing = 'F';
    await run(() => perform(port, action));
    expect(narrationOf(port, true).statement.is).toBe('starting');
    expect(await scheduler.until(() => ring.isSettled, STALL_MS)).toBe(true);
    await run(() => ring.stop());
  });
});

test('after a large start that has not finished, the next visit starts no worker until it may', () => {
  let workers = 0;
  const onStart = (_, __, start) => ++workers <= 5 && start();
  return withStart(UNMARKED_NODES_MAX + 1, onStart, async ({ ring: first, scheduler, run }) => {
    const visit = async (previous) => {
      await run(() => previous.stop());
      workers = 0;
      const ring = await run(() => new LiveRing(first.visit, () => {}));
      await scheduler.pass(2_000);
      return ring;
    };
    await scheduler.pass(2_000);
    const second = await visit(first);
    const third = await visit(second);
    expect([workers, third.unfinishedStart]).toEqual([0, { total: 25, running: 5 }]);
    new StartMark(first.link.ring).clear();
    const fourth = await visit(third);
    expect([workers > 5, fourth.failure]).toEqual([true, '']);
    await run(() => fourth.stop());
  });
});

test('a large start counts as finished as soon as the ring is ready', () => {
  let workers = 0;
  let startLast;
  const onStart = (_, __, start) => {
    if (++workers <= UNMARKED_NODES_MAX) start();
    else startLast = start;
  };
  return withStart(UNMARKED_NODES_MAX + 1, onStart, async ({ ring, scheduler, run }) => {
    const mark = () => localStorage.getItem(`dynamo.starting.${ring.link.ring}`);
    let whenReady;
    ring.ready.then(() => {
      whenReady = { mark: mark(), isChecked: ring.startProgress.isOver };
    });
    expect(await scheduler.until(() => startLast && mark(), STALL_MS)).toBe(true);
    await run(startLast);
    expect(await scheduler.until(() => whenReady, STALL_MS)).toBe(true);
    expect(whenReady).toEqual({ mark: null, isChecked: false });
  });
});

test('restarted workers that wait for their turn are starting, and only overdue ones are late', () => {
  const hanging = [];
  let hangs = false;
  const onStart = (_, { name }, start) => (hangs ? hanging.push(name) : start());
  return withStart(20, onStart, async ({ ring, shop, scheduler, run, prompt }) => {
    await scheduler.until(() => ring.startProgress.isOver, STALL_MS);
    await run(() => ring.shoppers.stop());
    const names = ring.local.names.slice(2);
    await run(() => shop.act(names.map((node) => ({ crash: { node } }))));
    await scheduler.pass(500);
    hangs = true;
    await run(() => shop.act(names.map((node) => ({ restart: { node } }))));
    await scheduler.pass(TURN_MS - 2_000);
    expect(prompt().text).toBe('C to T are starting, a few at a time.');
    const first = hanging.toSorted();
    expect(first.length).toBeLessThan(names.length);
    await scheduler.pass(4_000);
    expect(prompt().text).toMatch(RegExp(`^${groupOf(first)} run in this tab, .* too busy`));
  });
});
