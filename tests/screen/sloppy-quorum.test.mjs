// What the shop on real nodes says of its sloppy quorum, against the requests and the journals.

import { beforeAll, expect, test } from 'vitest';
import { rankOf } from '../../www/src/live/observing/follower';
import { EAST_CUT_OFF } from '../../www/src/state/shop.test-support';
import { loadModule } from '../stack/world.mjs';
import { down, EAST, fromJournal, press, shown, withShop } from './shop.mjs';

beforeAll(loadModule);

test('the count and the followed write agree with where the carts are stored', () =>
  withShop({}, async (one) => {
    const { ring, world } = one;
    await shown(one, 'Kill E');
    await world.scheduler.pass(1_000);
    const stores = world.machines.map((it) => [
      it.name,
      fromJournal(it, (peer) => peer.state().keys),
    ]);
    let [expected, isCut] = [0, false];
    const call = ring.reports.call.bind(ring.reports);
    ring.reports.call = async (node, type, request, ...rest) => {
      const response = await call(node, type, request, ...rest);
      if (request.op !== 'put' || response.outcome !== 'ok') return response;
      const isNear = (name) =>
        !isCut || EAST.includes(name) === EAST.includes(ring.reports.names.get(node));
      const reachable = stores.filter(
        ([name, keys]) => keys[request.key] && isNear(name) && !down(world).includes(name),
      );
      expected += Number(reachable.length < 2);
      return response;
    };
    const ending = async () => {
      await one.run('follow', () => ring.follower.follow());
      const { steps, write } = ring.follower.story;
      await one.run('close', () => ring.follower.close());
      expect(write.value).not.toBe('');
      return steps.at(-1).statements[0];
    };
    const expectSaved = async () => {
      expect(await ending()).toEqual({ is: 'step-strict-refuses', need: 2, reachable: 1 });
      // The sentence tells of the spreading news first.
      await world.scheduler.pass(12_000);
      const text = isCut
        ? one.panels.things.results.get('Cut off a data centre')
        : one.panels.prompt().text;
      const [, said] = /accepted (\d+) changes that a majority/.exec(text);
      expect(expected).toBeGreaterThan(4);
      expect(Math.abs(said - expected)).toBeLessThanOrEqual(2);
    };
    await press(one, 'Kill E', 2_000);
    expect(await ending()).toMatchObject({ acknowledged: 2, absent: ['E'], hasHandoff: true });
    expect(ring.situation.report.saved_changes).toBe(0);
    await press(one, 'Kill . too', 500);
    await expectSaved();
    for (const label of ['Restart both', 'Next']) await press(one, label);
    await one.run('cut', () => one.shop.act([EAST_CUT_OFF]));
    [expected, isCut] = [0, true];
    await world.scheduler.pass(500);
    await expectSaved();
  }));

test('a recorded write ranks by its gravest flaw', () => {
  const rank = ({ route, ...rest }) => {
    const usual = { is_failed: false, node: 0, replicas: [0], fallbacks: [1, 2] };
    return rankOf(
      { route: { ...usual, ...route }, value: 'milk', has_met_hint: false, ...rest },
      2,
    );
  };
  const writes = [
    {},
    { route: { node: 5 } },
    { route: { node: 1 } },
    { has_met_hint: true },
    { value: '' },
    { route: { replicas: [0, 1] } },
    { route: { is_failed: true } },
  ];
  expect(writes.map(rank)).toEqual([0, 1, 3, 4, 8, 16, 32]);
});
