// The shop on real nodes replays a recovery from its checks, and counts each side of a partition.

import { beforeAll, expect, test } from 'vitest';
import { EAST_CUT_OFF, kill, restart } from '../../www/src/state/shop.test-support';
import { elapsed } from '../../www/src/ui/shop/health-words';
import { loadModule } from '../stack/world.mjs';
import { EAST, shown, withShop } from './shop.mjs';
import { settingsOf } from './visit.mjs';

beforeAll(loadModule);

const act = async (one, ms, ...commands) => {
  await one.run('act', () => one.shop.act(commands));
  await one.world.scheduler.pass(ms);
};

/** Returns each scene of a replay, and how long it took. */
async function replayed({ ring, world }) {
  const scenes = [];
  while (ring.recovery.showing && scenes.length < 600) {
    scenes.push({ ...ring.recovery.scene(), report: ring.situation.report });
    await world.scheduler.pass(100);
  }
  return scenes;
}

test.each([
  ['a kill', kill('E'), restart('E')],
  ['a cut', EAST_CUT_OFF, { reconnect: {} }],
])(
  'the replay of %s has its true duration, and its envelopes add up to the panel’s hints',
  (_, fault, remedy) =>
    withShop({}, async (one) => {
      const { ring } = one;
      await shown(one, 'Kill E');
      await act(one, 10_000, fault);
      await act(one, 0, remedy);
      await shown(one, 'Skip to the end');
      const { health, recovery } = ring.health.situation().report;
      expect([health.status, ring.situation.report.health.status]).toEqual([
        'healthy',
        'recovering',
      ]);
      expect(ring.recovery.showing.note).toBe(
        `Replay: it took ${elapsed(recovery.ended_ms - recovery.recovery_ms)}`,
      );
      const scenes = await replayed(one);
      expect(Math.abs(scenes.length - 75)).toBeLessThan(28);
      const totals = scenes.map(
        ({ report }) => report.health.hints + report.recovery.hints_delivered,
      );
      expect(totals).toEqual(totals.toSorted((one, other) => one - other));
      expect(totals.at(-1)).toBeLessThanOrEqual(recovery.hints_delivered);
      let landed = 0;
      for (const flights of new Set(scenes.map((it) => it.flights))) {
        expect(scenes.find((it) => it.flights === flights).report.recovery.hints_delivered).toBe(
          landed,
        );
        for (const { from, to, count } of flights) {
          landed += count;
          const [holder, target] = [from, to].map((node) => ring.members[node]?.name);
          expect(fault.cut ? EAST.includes(holder) !== EAST.includes(target) : target === 'E').toBe(
            true,
          );
        }
      }
      expect([landed > 5, landed]).toEqual([true, recovery.hints_delivered]);

      await one.run('replay', () => ring.recovery.replay());
      await shown(one, 'Skip to the end');
      await one.run('a fault from elsewhere', () => one.commands.run(kill('A')));
      await one.world.scheduler.pass(600);
      expect([ring.recovery.showing, ring.recovery.canReplay]).toEqual([undefined, false]);
      expect(ring.situation.report.health.outstanding.down).toEqual(['A']);
    }),
);

test('a script’s recovery is replayed only on request, and one that nobody observed never', () =>
  withShop({}, async (one) => {
    const { recovery } = one.ring;
    await shown(one, 'Kill E');
    await act(one, 6000, kill('E'));
    recovery.isScripted = true;
    await one.run('restart', () => one.commands.run(restart('E')));
    await one.world.scheduler.until(() => recovery.canReplay || recovery.showing, 20_000, 200);
    await one.world.scheduler.pass(500);
    expect([recovery.showing, recovery.canReplay]).toEqual([undefined, true]);

    await act(one, 6000, kill('E'));
    expect(recovery.isScripted).toBe(false);
    await act(one, 0, restart('E'));
    document.hidden = true;
    await one.world.scheduler.pass(4000);
    document.hidden = false;
    await shown(one, 'replicas again');
    expect([recovery.showing, recovery.canReplay]).toEqual([undefined, false]);
  }));

test('a refill and a transfer grow at their receivers, and have no path', () =>
  withShop({}, async (one) => {
    const { ring } = one;
    const again = async () => {
      await one.world.scheduler.until(() => ring.recovery.canReplay, 90_000, 200);
      await one.run('replay', () => ring.recovery.replay());
      const scenes = await replayed(one);
      expect(scenes.flatMap((it) => it.flights).filter(({ work }) => work !== 'handoff')).toEqual(
        [],
      );
      return scenes;
    };
    await shown(one, 'Kill E');
    await act(one, 4000, kill('E', 'lose'));
    await act(one, 0, restart('E'));
    const refills = (await again()).flatMap(({ gains }) => gains);
    expect(new Set(refills.map(({ kind, node }) => `${kind} ${node}`))).toEqual(
      new Set(['refill 4']),
    );
    expect(refills.at(-1).count).toBeGreaterThan(refills[0].count);
    await act(one, 500, { leave: { node: 'E' } });
    const { gains, report } = (await again()).at(-1);
    expect(gains.reduce((sum, { count }) => sum + count, 0)).toBe(report.recovery.transferred);
    expect(gains).not.toEqual([]);
  }));

test.each(['sloppy', 'strict'])(
  'under a %s quorum, the sides add up to the requests since the cut',
  (quorum) =>
    withShop({ settings: { ...settingsOf(0), quorum } }, async (one) => {
      const { ring } = one;
      await shown(one, 'Kill E');
      for (const second of [[kill('F')], []]) {
        await act(one, 12_000, EAST_CUT_OFF);
        await act(one, 4000, ...second);
        const { sides, outcomes } = ring.health.situation().report;
        const [east, west] =
          ring.run.snap.ring.cuts[0].from.length === 4 ? sides : sides.toReversed();
        for (const field of ['failed', 'acknowledged'])
          expect(east.changes[field] + west.changes[field]).toBe(outcomes.changes[field]);
        expect(east.stale_reads + west.stale_reads).toBe(outcomes.reads_lacking_stored_write);
        expect(
          quorum === 'strict'
            ? east.changes.failed - 10 * east.changes.acknowledged
            : east.stale_reads,
        ).toBeGreaterThan(0);
        await act(one, 5000, { reconnect: {} }, ...second.map(() => restart('F')));
        expect(ring.health.situation().report.sides).toEqual([]);
      }
    }),
);
