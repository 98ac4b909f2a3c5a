// Moving a data centre between windows is no fault, so the visits in progress there get to finish.

import { beforeAll, expect, test } from 'vitest';
import { loadModule } from '../stack/world.mjs';
import { down, EAST, errorOf, openWindow, withShop } from './shop.mjs';

beforeAll(loadModule);

/** Longer than a visit to a healthy ring. */
const VISIT_MS = 100;

test('in both directions, nodes keep running for a visit’s time after their move is announced', () =>
  withShop({}, async (one) => {
    const { ring, world, thread } = one;
    const { scheduler } = world;
    const east = () => ring.members.filter(({ name }) => EAST.includes(name));
    const workers = () => EAST.map((name) => world.machine(name).thread);
    const isMoving = () => east().some(({ absence }) => absence === 'moving');
    const recall = () => void thread.run(() => ring.windows.recall('East'));
    for (const move of [() => openWindow(world), recall]) {
      const before = workers();
      const ended = () => before.filter(({ isEnded }) => isEnded).length;
      move();
      expect(await scheduler.until(isMoving, 3_000, 5)).toBe(true);
      await scheduler.pass(VISIT_MS);
      expect(ended()).toBe(0);
      await scheduler.pass(3_000);
      expect([ended(), down(world), isMoving(), errorOf(one)]).toEqual([
        EAST.length,
        [],
        false,
        '',
      ]);
    }
  }));
