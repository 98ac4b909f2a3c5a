// What a page that nobody uses sends to a remote ring.

import { beforeAll, expect, test, vi } from 'vitest';
import { Page } from '../stack/page.mjs';
import { loadModule } from '../stack/world.mjs';
import { withVisit } from './visit.mjs';

const MINUTE = 60_000;
const ringOf = (hosts) => ({ seed: 0, hosts, size: 3, settings: { n: 3, r: 2, w: 2 } });

beforeAll(loadModule);

test('a quiet, healthy remote ring is polled slowly, and a change shows within seconds', () =>
  withVisit(ringOf('durable-object'), async (one) => {
    const { ring, world } = one;
    const { scheduler } = world;
    const health = () => ring.health.situation().report.health;
    const other = new Page(world);
    await one.press();
    await one.run('show all keys', () => ring.follow({ kind: 'shop' }));
    await scheduler.pass(20_000);

    const { calls } = vi.spyOn(ring.reports, 'call').mock;
    const perNode = (wanted) => calls.filter(([, type]) => type === wanted).length / 3;
    expect(await scheduler.until(() => health().status !== 'healthy', MINUTE)).toBe(false);
    expect(perNode('report')).toBe(30);
    expect(perNode('probe')).toBeLessThan(10);

    const put = { op: 'put', key: 'other', value: 'tea' };
    await scheduler.settle(other.run(() => other.reports.call(ring.members[0].id, 'request', put)));
    expect(await scheduler.until(() => health().keys.replicated === 2, 3_000)).toBe(true);
    await scheduler.pass(10_000);
    await scheduler.settle(other.run((commands) => commands.fault('B', 'kill')));
    expect(await scheduler.until(() => health().status === 'degraded', 3_000)).toBe(true);
  }));

test.each([
  ['durable-object', true, undefined],
  ['durable-object', false, 'ws://localhost/A'],
  ['worker', false, undefined],
])(
  'on a ring of %ss, the shoppers stop five minutes after their latest start: %s',
  (hosts, stop, via) =>
    withVisit({ ...ringOf(hosts), via }, async (one) => {
      const { ring, world } = one;
      // Hidden shoppers send nothing, which keeps this test short.
      await world.scheduler.pass(10_000);
      document.hidden = true;
      await one.run('start', () => ring.startShoppers());
      await world.scheduler.pass(MINUTE);
      await one.run('stop', () => ring.shoppers.stop());
      await one.run('start', () => ring.startShoppers());
      await world.scheduler.pass(5 * MINUTE - 5_000);
      document.hidden = false;
      expect(ring.shoppers.areRunning).toBe(true);
      await world.scheduler.pass(15_000);
      expect(ring.shoppers.areRunning).toBe(!stop);
      expect(one.panels.prompt().text.includes('stopped after 5 minutes')).toBe(stop);
    }),
);
