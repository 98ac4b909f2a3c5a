// Random visitors of the live ring, and sequences that they seldom take.

import { beforeAll, expect, test } from 'vitest';
import { loadModule } from '../stack/world.mjs';
import { CART, settingsOf, withVisit } from './visit.mjs';

const SEEDS = process.env.SEEDS ?? (process.env.ALL_SEEDS ? '0..40' : '0..4');
const [FROM, TO] = SEEDS.split('..').map(Number);
const ACTIONS = 25;

beforeAll(loadModule);

function visit(seed, told) {
  const hosts = seed % 3 === 2 ? 'durable-object' : 'worker';
  return withVisit({ seed, hosts, settings: settingsOf(seed) }, async (one) => {
    const { scheduler } = one.world;
    for (let number = 0; number < ACTIONS; number++) {
      await one.deed(scheduler.rng, number)();
      await scheduler.pass(scheduler.rng.pick([100, 1_000, 3_000]));
      await one.check();
      const { is } = one.narration().statement ?? {};
      told[is] = (told[is] ?? 0) + 1;
    }
    await one.followMainButton();
  });
}

test('the live ring says nothing false to random visitors', async () => {
  const [told, failures] = [{}, []];
  for (let seed = FROM; seed < TO; seed++) {
    await visit(seed, told).catch((error) => failures.push(error.message));
  }
  console.log(`${(TO - FROM) * ACTIONS} actions: ${JSON.stringify(told)}`);
  if (failures.length > 0) console.error(failures.slice(0, 12).join('\n\n'));
  expect(failures.map((message) => message.split('\n')[0])).toEqual([]);
});

const DEFAULT_RING = { seed: 0, hosts: 'worker', settings: settingsOf(0) };

test('the main button treats a cart with a tombstone beside it as one version', () =>
  withVisit(DEFAULT_RING, async (one) => {
    const press = () => one.press();
    const send = (kind, value) => () => one.run(kind, () => one.form.send(kind, CART, value));
    for (const step of [press, send('put', 'tea'), send('delete', ''), press, press, press]) {
      await step();
      await one.world.scheduler.pass(4_000);
      await one.check();
    }
  }));

test('a node that joined during a partition is not said to be joining after the heal', () =>
  withVisit(DEFAULT_RING, async (one) => {
    const { commands, world } = one;
    const steps = {
      'isolate A': () => commands.partition(['A'], [...'BCDEF']),
      'add a worker': () => commands.addNode(),
      // Other news replaces that of the join, so A's learning of it waits in the replay.
      'kill F': () => commands.fault('F', 'kill'),
    };
    for (const [what, step] of Object.entries(steps)) {
      await one.run(what, step);
      await world.scheduler.pass(12_000);
    }
    await one.run('heal', () => commands.heal());
    const isJoining = () => one.narration().statement.is === 'joining';
    expect(await world.scheduler.until(isJoining, 10_000, 20)).toBe(false);
  }));

test('if a write needs every node, the main button offers one instead of a kill', () =>
  withVisit({ ...DEFAULT_RING, settings: { ...settingsOf(0), n: 6, w: 6 } }, async (one) => {
    await one.followMainButton();
    expect(one.narration().action.do).toBe('add');
  }));

test('if the only fallback node is down, the main button restarts it before it kills a replica', () =>
  withVisit({ ...DEFAULT_RING, settings: { ...settingsOf(0), n: 5 } }, async (one) => {
    await one.followMainButton();
    await one.run('kill F', () => one.commands.fault('F', 'kill'));
    await one.world.scheduler.pass(3_000);
    expect(one.narration().action).toMatchObject({ do: 'restart', node: 'F' });
  }));

test('a failed write that repeats an old value is not taken for a loss', () => visit(21, {}));

test('a key keeps its latest replicas when every member loses its disk', () => visit(38, {}));

test('a removed node gets no card when a write that it acknowledged is lost', () =>
  withVisit({ ...DEFAULT_RING, settings: { ...settingsOf(0), w: 3 } }, async (one) => {
    const { commands, world } = one;
    await one.press();
    const [leaver] = one.truth().replicas;
    await one.run('remove', () => commands.remove(leaver));
    await world.scheduler.pass(13_000);
    const { replicas } = one.truth();
    for (const name of replicas) await one.run('erase', () => commands.fault(name, 'lose-disk'));
    one.erasedAt = world.scheduler.now;
    await one.run('restart', () => commands.restartAll(replicas));
    await world.scheduler.pass(13_000);
    await one.check();
  }));

test.each(['kill', 'lose-disk'])('a removal that waits for refills can go on (%s)', (kind) =>
  withVisit(DEFAULT_RING, async (one) => {
    const { commands, world } = one;
    const step = async (what, work) => expect(await one.run(what, work)).toBeUndefined();
    const statement = () => world.scheduler.pass(3_000).then(() => one.port.status?.statement);
    await one.press();
    const [node, ...others] = one.truth().replicas;
    // The key cannot move to its next replica, which is down.
    await step('kill D', () => commands.fault('D', 'kill'));
    await step(kind, () => commands.fault(node, kind));
    await step('remove', () => commands.remove(node));
    for (const name of others) {
      expect((await statement())?.is).not.toBe('removal-waits');
      await step('erase', () => commands.fault(name, 'lose-disk'));
      await step('restart', () => commands.restart(name));
    }
    await step('restart D', () => commands.restart('D'));
    expect(await statement()).toEqual({ is: 'removal-waits', node });
    const { offer } = one.hosts.interruption();
    await (kind === 'kill' ? one.press() : step('the shop’s button', offer.act));
    expect(await world.scheduler.until(() => !one.truth().isMoving, 60_000, 1_000)).toBe(true);
  }),
);

test('a removal that a partition blocks offers to heal it, and not to use force', () =>
  withVisit(DEFAULT_RING, async (one) => {
    const { commands, confirmations, ring, world } = one;
    const confirm = async (label) => {
      expect(confirmations.question.action.label).toBe(label);
      await one.run(label, confirmations.question.action.run);
      await world.scheduler.pass(3_000);
    };
    await one.run('partition', () => commands.partition([...'ABC'], [...'DEF']));
    await world.scheduler.pass(3_000);
    await one.run('ask', () => confirmations.remove('B'));
    await confirm('Remove B');
    expect(confirmations.question.caption).toContain('Heal the network partition first');
    await confirm('Heal the network');
    await confirm('Remove B');
    const names = () => ring.members.map(({ name }) => name).join('');
    expect(await world.scheduler.until(() => names() === 'ACDEF', 30_000, 500)).toBe(true);
  }));

test('a removed node that returns late hands over its data, and is then no longer said to leave', () =>
  withVisit({ seed: 0, hosts: 'durable-object', settings: settingsOf(0) }, async (one) => {
    const { ring, commands, world } = one;
    await one.press();
    await world.scheduler.pass(5_000);
    const name = one.truth().replicas.find((it) => it !== 'A');
    const { id } = ring.member(name);
    await one.run('kill', () => commands.fault(name, 'kill'));
    await one.run('remove', () => commands.remove(name));
    // The kill ends by itself after two minutes.
    await world.scheduler.pass(140_000);
    expect(ring.reports.nodes.get(id).report.node).toMatchObject({
      membership: 'removed',
      keys: 0,
    });
    expect(ring.run.snap.leavers).toEqual([]);
  }));

/** D never hears of G, so it founds the ring again without waiting for G. */
const joinWithoutD = (commands) => commands.fault('D', 'kill').then(() => commands.addNode());

test.each([
  ['was removed before', (commands) => commands.remove('F'), 'ABCDE', 'ABCDE'],
  ['is down, and has lost its disk too', joinWithoutD, 'ABCDEFG', 'ABCDEF'],
])(
  'a ring that is founded again is not drawn from the view of a node that %s',
  (_, change, erased, restarted) =>
    withVisit(DEFAULT_RING, async (one) => {
      const { ring, commands, world } = one;
      const step = async (what, act, ms = 300) => {
        expect(await one.run(what, act)).toBeUndefined();
        await world.scheduler.pass(ms);
      };
      const drawn = () => ring.members.map(({ name }) => name);
      await step('change the members', () => change(commands), 10_000);
      for (const name of erased) await step('erase', () => commands.fault(name, 'lose-disk'));
      for (const name of restarted) await step('restart', () => commands.restart(name));
      await world.scheduler.pass(10_000);
      expect(drawn()).toEqual(one.truth().members);
      await step('add a worker', () => commands.addNode(), 10_000);
      const running = Object.entries(one.truth().nodes).filter(([, { state }]) => state === 'up');
      expect(running).toHaveLength(restarted.length + 1);
      expect(drawn()).toEqual(running.map(([name]) => name).sort());
    }),
);

test('a join is no longer drawn once all who knew of it have lost their disks', () =>
  withVisit(DEFAULT_RING, async (one) => {
    const { ring, commands, world } = one;
    const drawnAfter = async (what, act) => {
      expect(await one.run(what, act)).toBeUndefined();
      await world.scheduler.pass(3_000);
      return ring.members.map(({ name }) => name).join('');
    };
    for (const name of 'BCDEF') await drawnAfter('kill', () => commands.fault(name, 'kill'));
    expect(await drawnAfter('add a worker', () => commands.addNode())).toBe('ABCDEFG');
    expect(await drawnAfter('erase A', () => commands.fault('A', 'lose-disk'))).toBe('ABCDEFG');
    expect(await drawnAfter('erase G', () => commands.fault('G', 'lose-disk'))).toBe('ABCDEF');
  }));

test('the verdict on a join that has moved no key has no gap', () =>
  withVisit(DEFAULT_RING, async (one) => {
    await one.run('add a worker', () => one.commands.addNode());
    await one.world.scheduler.pass(3_000);
    await one.run('follow all keys', () => one.ring.follow({ kind: 'shop' }));
    await one.world.scheduler.pass(3_000);
    expect(one.panels.prompt().text).toMatch(/^Every cart has its 3 replicas again/);
  }));
