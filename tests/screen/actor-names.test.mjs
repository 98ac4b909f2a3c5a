// A version has one vector clock wherever the page shows it, through restarts, lost disks and reloads.

import { beforeAll, expect, test } from 'vitest';
import { stateOf } from '../../www/src/live/script';
import { loadModule } from '../stack/world.mjs';
import { reload } from './shop.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

beforeAll(loadModule);

/** Returns the versions anywhere in a value. */
function versionsIn(value) {
  if (typeof value !== 'object' || value === null) return [];
  return value.clock ? [value] : Object.values(value).flatMap(versionsIn);
}

/** Reads the cart, and expects these clocks, by value, in every source of the page's versions. */
async function expectClocks(one, via, expected) {
  const { ring, commands, world } = one;
  await one.run('open', () => ring.ui.select({ node: ring.run.nodeIndex(via) }));
  await one.run('show', () => ring.show(CART));
  const get = { kind: 'get', key: CART, via, quorum: 3 };
  await one.run('get', () => commands.request(get).done);
  await world.scheduler.until(() => !ring.replay.isRunning, 60_000, 500);
  await world.scheduler.pass(3_000);
  const sources = {
    response: ring.client.requests[0].versions,
    picture: ring.run.snap.key,
    trace: ring.observer.traceKey(CART).versions,
    'listed keys': ring.run.snap.node.keys,
    'named keys': ring.member(via).observed.named,
    script: (await world.scheduler.settle(one.thread.run(() => stateOf(ring)))).value.nodes,
  };
  const texts = (all) => new Set(all.map((entry) => JSON.stringify(entry)));
  for (const [name, source] of Object.entries(sources)) {
    const ofCart = versionsIn(source).filter(({ value }) => value in expected);
    const shown = ofCart.map(({ value, clock }) => [value, clock]);
    expect(texts(shown), name).toEqual(texts(Object.entries(expected)));
  }
}

test.each(['worker', 'durable-object'])('each start of a %s keeps its name', (hosts) =>
  withVisit({ seed: 0, hosts, settings: settingsOf(0) }, async (first) => {
    let one = first;
    const [via, other] = one.truth().replicas;
    const step = async (what, act) => {
      expect(await one.run(what, act)).toBeUndefined();
      await one.world.scheduler.pass(8_000);
    };
    const put = (value) => {
      const request = { kind: 'put', key: CART, value, via, quorum: 3 };
      return step(value, () => one.commands.request(request).done);
    };
    const restart = async (node, fault) => {
      await step(fault, () => one.commands.fault(node, fault));
      await step('restart', () => one.commands.fault(node, 'restart'));
    };

    // No clock of the cart has the first actor, so after a reload only the stored table tells of it.
    for (const key of 'abcdefgh')
      await one.run(key, () => one.commands.request({ kind: 'put', key, value: 'x', via }).done);
    await restart(via, 'kill');
    await put('tea');
    await restart(via, 'lose-disk');
    await put('jam');
    await restart(other, 'lose-disk');
    const clocks = { tea: { [`${via}~2`]: 1 }, jam: { [`${via}~3`]: 1 } };
    await expectClocks(one, other, clocks);

    one = await reload(one);
    await expectClocks(one, via, clocks);
    await restart(via, 'kill');
    await put('oil');
    await expectClocks(one, other, { ...clocks, oil: { [`${via}~4`]: 1 } });
  }),
);
