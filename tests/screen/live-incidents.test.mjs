// What the shop on real nodes says of an incident, against the nodes' journals and their own views.

import { beforeAll, expect, test, vi } from 'vitest';
import { sentenceOf } from '../../www/src/features/shop/words';
import { kill, restart } from '../../www/src/state/shop.test-support';
import { headline } from '../../www/src/ui/shop/health-words';
import { incidentSteps } from '../../www/src/ui/shop/incident-steps';
import { loadModule } from '../stack/world.mjs';
import { EDGE, fromJournal, shown, withShop } from './shop.mjs';

beforeAll(loadModule);

const OBJECTS = { ...EDGE, zones: undefined };
const PROCESSES = { ...OBJECTS, hosts: 'process' };
const erase = (node) => ({ crash: { node, disk: 'lose' } });

async function act(one, ms, ...commands) {
  await one.run('act', () => one.shop.act(commands));
  await one.world.scheduler.pass(ms);
}

const stepsOf = ({ ring }) =>
  incidentSteps(ring.health.situation(), null)
    .flatMap(({ title, details }) => [title, ...details])
    .join('; ');

async function recovered({ ring, world }) {
  const isOver = () => !ring.recovery.showing && headline(ring.situation).word === 'Recovered';
  expect(await world.scheduler.until(isOver, 90_000, 200)).toBe(true);
}

async function stopShoppers(one) {
  await shown(one, 'Kill E');
  await one.run('stop the shoppers', () => one.ring.shoppers.stop());
  await one.world.scheduler.pass(4_000);
}

test('without shoppers, the sentence is a key’s account or a recovery’s verdict', () =>
  withShop(OBJECTS, async (one) => {
    const { shop, page, panels, world } = one;
    await shown(one, /^No shoppers are running.*\[Start the shoppers/);
    page.keyForm.isOpen = true;
    // As if the visitor had typed it.
    vi.spyOn(page.keyForm, 'key', 'get').mockReturnValue('mine');
    await one.run('show the key', () => one.ring.show('mine'));
    await one.run('put', () => page.keyForm.client.send('put', 'mine', 'one'));
    await world.scheduler.pass(6_000);
    const holders = world.machines.filter((it) =>
      fromJournal(it, (peer) => peer.state().keys.mine),
    );
    expect(holders).toHaveLength(3);
    for (const { name } of holders)
      expect(panels.prompt().text).toMatch(new RegExp(`\\b${name}\\b`));
    page.keyForm.isOpen = false;
    await one.run('show all', () => one.ring.show(''));
    await act(one, 3_000, kill('E'));
    await act(one, 0, restart('E'));
    await recovered(one);
    expect(panels.prompt()).toMatchObject({
      text: `${sentenceOf(shop.situation())} No shoppers are running.`,
      offer: { label: 'Start the shoppers' },
    });
  }));

test.each(['F', 'E'])('a refill counts every cart, although %s is down during it', (victim) =>
  withShop({}, async (one) => {
    const { world } = one;
    const carts = () =>
      fromJournal(world.machine('E'), (it) => Object.keys(it.state().keys).length);
    await stopShoppers(one);
    const lost = carts();
    await act(one, 4_000, erase('E'));
    expect(stepsOf(one)).toContain(`${lost} carts need repair`);
    await act(one, 0, restart('E'));
    await world.scheduler.until(() => carts() > 0, 30_000, 10);
    await act(one, 0, kill(victim));
    expect(carts()).toBeLessThan(lost);
    await world.scheduler.pass(30_000);
    const [, repaired = 0] = /(\d+) carts? repaired/.exec(stepsOf(one)) ?? [];
    if (victim === 'F') expect(Number(repaired)).toBe(carts());
    else expect(Number(repaired)).toBeLessThanOrEqual(carts());
    await act(one, 0, restart(victim));
    await recovered(one);
    expect(carts()).toBe(lost);
    expect(stepsOf(one)).toContain(`${lost} carts repaired`);
  }),
);

test.each([
  ['stays down', 15_000],
  ['restarts before anybody suspects it', 1_000],
])('a process that crashes and %s gets no steps of the previous incident', (_, downMs) =>
  withShop(PROCESSES, async (one) => {
    const { ring, world } = one;
    await shown(one, 'Start the shoppers');
    await act(one, 3_000, kill('E'));
    await act(one, 0, restart('E'));
    await recovered(one);
    expect(stepsOf(one)).toMatch(/^E went down/);
    const machine = world.machine('F');
    machine.thread.end();
    for (let ms = 0; ms < downMs; ms += 200) {
      await world.scheduler.pass(200);
      if (ring.member('F').state !== 'up') expect(stepsOf(one)).toMatch(/^F /);
    }
    machine.start();
    await world.scheduler.pass(5_000);
    await recovered(one);
    expect(stepsOf(one)).toMatch(/^F stopped responding/);
    expect(stepsOf(one)).not.toContain('for 0');
  }),
);

test('a restarted node is counted as suspecting a dead one only once it does', () =>
  withShop(PROCESSES, async (one) => {
    const { ring, world } = one;
    await shown(one, 'Start the shoppers');
    await act(one, 0, kill('G'));
    await act(one, 20_000, kill('E'));
    await act(one, 0, restart('E'));
    const counts = new Set();
    for (let look = 0; look < 75; look++) {
      await world.scheduler.pass(200);
      const wary = world.machines.filter((it) =>
        it.status()?.members.some(({ name, is_up }) => name === 'G' && !is_up),
      );
      const [, aware = 0] = /(\d) of 7 suspect G/.exec(stepsOf(one)) ?? [];
      expect(Number(aware)).toBeLessThanOrEqual(wary.length);
      const listed = ring.situation.report.suspicions.filter(
        ({ whom }) => ring.members[whom].name === 'G',
      );
      expect(listed.length).toBeLessThanOrEqual(wary.length);
      counts.add(Number(aware));
    }
    expect([...counts]).toEqual(expect.arrayContaining([6, 7]));
  }));
