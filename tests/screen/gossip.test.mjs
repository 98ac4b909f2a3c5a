// The picture of gossip on real nodes, against the packets that the network has delivered.

import { beforeAll, expect, test } from 'vitest';
import { flawsOf } from '../../www/src/features/gossip/claims.test-support';
import { Player } from '../../www/src/features/gossip/player';
import { GossipScreen } from '../../www/src/features/gossip/screen';
import { sentenceOf } from '../../www/src/features/gossip/words';
import { killSilently } from '../../www/src/features/live/silent-failure';
import { SILENT_FAILURE } from '../../www/src/features/shop/silent-failure';
import { KILL } from '../../www/src/features/shop/tasks';
import { messagesIn } from '../stack/network.mjs';
import { Page } from '../stack/page.mjs';
import { loadModule } from '../stack/world.mjs';
import { EDGE, press, shown as shopShows, withShop } from './shop.mjs';
import { settingsOf, withVisit } from './visit.mjs';

const HEADER_BYTES = 38;
const [OF_NODE, OF_REMOVAL] = [0, 2];
/** By the first byte of a node's message. Refusals carry views too, as do the hosts' removals. */
const KINDS = {
  11: 'digest',
  12: 'news',
  13: 'rest',
  15: 'probed',
  16: 'view',
  18: 'view',
};
const SEEDS = [...Array(process.env.ALL_SEEDS ? 18 : 1).keys()];
const ringOf = (seed) => ({
  seed,
  hosts: ['worker', 'durable-object', 'worker'][seed % 3],
  settings: settingsOf(seed),
});

beforeAll(loadModule);

/** Decodes a packet by `src/wire/README.md`, as far as its heartbeats. */
function* framesIn(packet) {
  let bytes = Buffer.from(packet);
  while (bytes.toString('latin1', 0, 4) === 'DYNF') {
    const [from, to, length] = [22, 26, 30].map((at) => bytes.readUInt32BE(at));
    const body = bytes.subarray(HEADER_BYTES, HEADER_BYTES + length);
    let at = 0;
    const varint = () => (body[at] < 128 ? body[at++] : body[at++] - 128 + 128 * varint());
    const sort = varint();
    const kind = sort === OF_NODE ? KINDS[varint()] : sort === OF_REMOVAL && 'view';
    if (kind === 'probed') Array.from({ length: 2 }, varint);
    const count = kind === 'probed' ? 1 : kind && kind !== 'view' ? varint() : 0;
    const beats = Array.from({ length: count }, () => [varint(), varint(), varint()]);
    if (kind) yield { from, to, kind, beats, body };
    bytes = bytes.subarray(HEADER_BYTES + length);
  }
}

/** Returns the frames that the network delivers from now on. */
function tap({ world }) {
  const delivered = [];
  world.network.onDelivery = (receiver, data) => {
    const [id, at_ms] = [world.machine(receiver.name)?.id, performance.now()];
    const frames = messagesIn(data).flatMap((message) => [...framesIn(message)]);
    for (const it of frames) if (it.to === id) delivered.push({ ...it, at_ms });
  };
  return delivered;
}

/** Opens the picture. `until` checks every frame up to one whose sentence matches. */
async function watch(one) {
  const errors = [];
  const player = new Player(one.gossip, {
    isVisible: () => !document.hidden,
    changed() {},
    failed: (it) => errors.push(it),
  });
  const until = judge(one, player, tap(one), errors);
  await one.world.scheduler.pass(6_000);
  await one.run('follow gossip', () => player.follow());
  return { player, until };
}

function judge(one, player, delivered, errors = []) {
  const { world } = one;
  const isCarried = ({ kind, subject }, { from, node, at_ms, number, means, caller }) =>
    delivered.some((it) => {
      if (it.from !== from || it.to !== node || !(Math.abs(it.at_ms - at_ms) < 100)) return false;
      if (kind === 'join' || kind === 'leave')
        return it.kind === 'view' && it.body.includes(`\x01${subject.name}`);
      const isNamed =
        (means === 'probe') === (it.kind === 'probed') &&
        (caller ?? from) === (it.kind === 'news' && caller ? node : from);
      return isNamed && it.beats.some((beat) => beat[0] === subject.id && beat[2] === number);
    });
  let shown;
  return async (pattern, ms = 60_000) => {
    const isShown = () => {
      if (!player.frame || player.frame === shown) return false;
      shown = player.frame;
      one.log.push(sentenceOf(shown));
      const invented = shown.hearings.filter(
        (it) => it.from !== undefined && !isCarried(shown, it),
      );
      expect(JSON.stringify([...errors.map(String), ...flawsOf(shown), ...invented])).toBe('[]');
      return pattern.test(sentenceOf(shown));
    };
    expect(await world.scheduler.until(isShown, ms, 100), `${pattern}`).toBe(true);
    return shown;
  };
}

/** Connects the shop to the picture as the page does. */
async function openShop(one) {
  const { ring, shop, page } = one;
  const screen = new GossipScreen(shop, { nodeActions: () => [], exit() {} });
  const open = (topic) => screen.open(topic);
  page.isCovered = () => screen.topic !== null;
  page.pictures = () => ({
    silentFailure: (node) => killSilently(shop, node, open),
    findings: screen.detection,
  });
  const delivered = tap(one);
  if (one.world.hosts !== 'worker') await one.run('start the shoppers', () => ring.startShoppers());
  await one.world.scheduler.pass(5_000);
  one.panels.things.choose(KILL, shop.situation());
  await shopShows(one, 'Kill E');
  await one.world.scheduler.pass(3_000);
  /** The highest of a node's numbers that has reached any other. */
  const lastNumber = (name) => {
    const beats = delivered.flatMap(({ beats }) => beats);
    return Math.max(
      ...beats.flatMap(([id, , number]) => (id === ring.member(name).id ? number : [])),
    );
  };
  return { screen, lastNumber, until: judge(one, screen.player, delivered) };
}

const SHOPS = SEEDS.map((seed) => ({ seed, ...(seed % 2 ? EDGE : {}) }));
const arrowsOf = ({ hearings }) => hearings.filter(({ means }) => means === 'gossip');

test.each(SHOPS)(
  'after a kill among shoppers, the picture has the last heartbeat, the suspicions and the return ($seed)',
  (ring) =>
    withShop(ring, async (one) => {
      const { screen, lastNumber, until } = await openShop(one);
      await press(one, 'Kill E', 10_000);
      await one.run('follow gossip', () => screen.open());
      await until(/^Before it stops, E raises/, 3_000);
      const spread = await until(/^All \d+ heard it/);
      expect(spread.number).toBe(lastNumber('E'));
      expect(arrowsOf(spread)).toHaveLength(spread.audience.length);
      await until(/timed out.* Each decides/);
      await one.run('restart', () => one.commands.restart('E'));
      const back = await until(/^E is back.*No node suspects E/, 8_000);
      expect(back.audience.filter(({ hasHeard }) => !hasHeard)).toEqual([]);
    }),
  120_000,
);

test(
  'a second kill is recorded too, and a node that had the news before then gets no arrow',
  () =>
    withShop({}, async (one) => {
      const { screen, lastNumber, until } = await openShop(one);
      await press(one, 'Kill E');
      await press(one, 'Kill F too', 10_000);
      await one.run('follow gossip', () => screen.open());
      expect(screen.topic.about).toBe('F');
      const late = await until(/^All 10 heard it/);
      expect([late.number, arrowsOf(late).length > 0]).toEqual([lastNumber('F'), true]);
      await one.run('follow E', () => screen.open({ about: 'E' }));
      await until(/^Before it stops, E raises/, 3_000);
      expect((await until(/^All \d+ heard it/)).number).toBe(lastNumber('E'));
      // Nothing has offered to kill A.
      await one.run('close', () => screen.close());
      await one.run('kill', () => one.commands.fault('A', 'kill'));
      await one.world.scheduler.pass(10_000);
      await one.run('follow gossip', () => screen.open());
      const unoffered = await until(/^All 9 heard it/);
      const unrecorded = unoffered.hearings.filter(({ means }) => means === 'unrecorded');
      expect(unrecorded.length).toBeGreaterThan(0);
      expect(unrecorded.length + arrowsOf(unoffered).length).toBe(9);
    }),
  120_000,
);

test.each(SHOPS)(
  'one button lets gossip find a dead node, and the shoppers return ($seed)',
  (ring) =>
    withShop(ring, async (one) => {
      const { screen, lastNumber, until } = await openShop(one);
      one.panels.things.choose(SILENT_FAILURE, one.shop.situation());
      await press(one, 'Stop the traffic and kill E');
      await until(/^Before it stops, E raises/, 3_000);
      expect((await until(/^All \d+ heard it/)).number).toBe(lastNumber('E'));
      const { audience } = await until(/^\d+ nodes suspect E because the number is too old.*Each/);
      const old = audience.filter(({ suspicion }) => !suspicion.isTimeout);
      expect(old.length).toBeGreaterThan(audience.length / 2);
      for (const { age_ms, suspicion } of old)
        expect(suspicion.at_ms - (screen.player.frame.at_ms - age_ms)).toBeGreaterThan(9_900);
      await one.world.scheduler.pass(1_000);
      expect(one.panels.things.results.get(SILENT_FAILURE.title)).toMatch(
        `${old.length} nodes suspected E because gossip brought no newer heartbeat`,
      );
      expect(one.ring.shoppers.areRunning).toBe(false);
      await one.run('close', () => screen.close());
      await one.world.scheduler.pass(3_000);
      expect(one.shop.situation().report.outcomes.changes).toMatchObject({ failed: 0 });
      expect(one.shop.situation().report.outcomes.changes.acknowledged).toBeGreaterThan(0);
      await press(one, 'Restart E');
    }),
  120_000,
);

test.each(SEEDS)(
  'every arrow is a delivered packet, through faults, a join and a removal (%i)',
  (seed) =>
    withVisit(ringOf(seed), async (one) => {
      const [{ commands, world }, { player, until }] = [one, await watch(one)];
      const first = await until(/^All 5 heard it/);
      expect(first.hearings.map(({ means }) => means)).toEqual([
        'command',
        ...Array(5).fill('gossip'),
      ]);
      // The next replay is of a recent heartbeat.
      const { at_ms } = await until(/raises/);
      expect(performance.now() - at_ms).toBeLessThan(1_000);

      await one.run('kill', () => commands.fault('E', 'kill'));
      await until(/^E is down/, 2_000);
      const dead = await until(/Each decides/, 20_000);
      expect(dead.audience.filter(({ suspicion }) => suspicion)).toHaveLength(5);
      await one.run('restart', () => commands.restart('E'));
      await until(/^E is back.* 5 nodes heard.* by a greeting.*No node suspects E/, 8_000);

      await one.run('cut', () => commands.partition([...'AB'], [...'CDEF']));
      await until(/^3 of 5 heard it.*cannot cross/);
      await one.run('heal', () => commands.heal());
      await until(/has ended.*No node suspects E/, 8_000);

      world.network.loss = { percent: 10 };
      for (let frames = 0; frames < 25; frames++) await until(/./);
      world.network.loss = null;
      await until(/^All 5 heard it/);

      await one.run('join', () => commands.addNode());
      await until(/^All 6 heard it.*1 by recording it/);
      await one.run('remove', () => commands.remove('B'));
      await world.scheduler.pass(1_000);
      expect(player.topic.about).toBe('G');
      await one.run('play', () => player.toggle());
      await until(/records that B is removed/);
      await until(/^All 6 heard it/);
      await one.run('play', () => player.toggle());
      await until(/^E raises/);
    }),
  120_000,
);

test('a failure can be replayed although nobody was watching', () =>
  withVisit(ringOf(0), async (one) => {
    await one.run('kill', () => one.commands.fault('C', 'kill'));
    await one.world.scheduler.pass(30_000);
    const { player, until } = await watch(one);
    await one.run('replay', () => player.follow(one.gossip.latestFault()));
    expect((await until(/^C is down/)).audience.filter(({ suspicion }) => suspicion)).toEqual([]);
    expect(
      (await until(/Each decides/)).audience.filter(({ suspicion }) => suspicion),
    ).toHaveLength(5);
  }));

test('a page that was hidden begins a new heartbeat, and replays a removal that it missed', () =>
  withVisit(ringOf(1), async (one) => {
    const [{ scheduler }, other, { until }] = [one.world, new Page(one.world), await watch(one)];
    const hide = async (meanwhile) => {
      document.hidden = true;
      await meanwhile?.();
      await scheduler.pass(20_000);
      document.hidden = false;
    };
    await until(/raises/);
    await hide();
    await until(/raises/, 5_000);
    await hide(() => scheduler.settle(other.run((commands) => commands.remove('B'))));
    expect((await until(/^All 5 heard it/)).kind).toBe('leave');
  }));

test('a paused picture follows the removal of its dead node', () =>
  withVisit(ringOf(1), async (one) => {
    const [other, { player, until }] = [new Page(one.world), await watch(one)];
    await one.run('kill', () => one.commands.fault('E', 'kill'));
    await until(/Each decides/);
    await one.run('pause', () => player.toggle());
    await one.world.scheduler.settle(other.run((commands) => commands.remove('E')));
    await one.world.scheduler.pass(3_000);
    expect(player.frame.kind).toBe('leave');
  }));
