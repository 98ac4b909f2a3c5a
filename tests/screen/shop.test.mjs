// The shop's screen on real nodes: what it says, against the machines, their journals and their packets.

import { beforeAll, expect, test } from 'vitest';
import { Peer } from '../../www/pkg/dynamo_peer.js';
import { perform } from '../../www/src/features/live/narration';
import { slowDeviceText } from '../../www/src/features/live/shop-widgets';
import { transportsOf } from '../../www/src/live/observing/transports';
import { reason } from '../../www/src/ui/shop/health-words';
import { incidentSteps } from '../../www/src/ui/shop/incident-steps';
import { loadModule } from '../stack/world.mjs';
import {
  down,
  EAST,
  EDGE,
  expectNothingLost,
  fromJournal,
  openWindow,
  press,
  shown,
  withShop,
} from './shop.mjs';
import { CART, settingsOf } from './visit.mjs';

beforeAll(loadModule);

const cards = ({ hosts }) => hosts.cards().map((it) => `${it.name}: ${it.absence ?? it.place}`);

test('the main button leads through the five things to try', () =>
  withShop({}, async (one) => {
    const { ring, world, panels } = one;
    one.desktop.open = () => openWindow(world);
    await shown(one, 'Kill E');
    expect(ring.outcomes.counts.changes.acknowledged).toBeLessThan(20);
    await press(one, 'Kill E', 5_000);
    expect(down(world)).toEqual(['E']);
    for (const label of ['Kill . too', 'Restart both', 'Next']) await press(one, label);
    const { recovery } = ring.situation.report;
    const told = new Set();
    const tell = () => told.add(JSON.stringify(incidentSteps(one.shop.situation(), null)));
    tell();
    ring.on('reported', tell);
    await press(one, 'Move East');
    const { failed } = ring.outcomes.counts.reads;
    await world.scheduler.pass(7_000);
    expect([ring.outcomes.counts.reads.failed, down(world)]).toEqual([failed, []]);
    ring.off('reported', tell);
    expect(ring.situation.report.recovery).toEqual(recovery);
    expect([...told]).toHaveLength(1);
    expect(cards(one)).toEqual(['West: this tab', 'Central: this tab', 'East: own window']);
    await press(one, 'Close East’s window', 12_000);
    await shown(one, '^East’s window is closed.');
    expect([down(world), cards(one)[2]]).toEqual([EAST, 'East: window closed']);
    const { hints } = ring.situation.report.health;
    await press(one, 'Restart East');
    await press(one, 'Next');
    expect(ring.situation.report.recovery.hints_delivered).toBeGreaterThan(
      Math.max(30, 0.8 * hints),
    );
    await press(one, 'Cut East off');
    await shown(one, 'East is cut off. A longer partition costs more');
    for (const label of ['Reconnect East', 'Next', 'Grow the ring']) await press(one, label);
    await press(one, 'Next');
    expect(one.shop.situation().zones.map(({ nodes }) => nodes.length)).toEqual([5, 5, 5]);
    expect(ring.situation.incident.causes).toHaveLength(3);
    await press(one, 'Lose E’s disk', 1_000);
    await press(one, 'Restart E');
    await shown(one, 'Every cart has its 3 replicas again');
    const titles = panels.things.tasks(one.shop.situation()).map(({ title }) => title);
    expect([...panels.things.results.keys()]).toEqual(titles);
    expect(panels.things.results.get('Add nodes')).toMatch(/^The ring grew to 15 nodes/);
    await expectNothingLost(one);
  }));

test('after a window that cannot run its nodes, the data centre is switched off instead', () =>
  withShop({}, async (one) => {
    one.desktop.open = () => ({ closed: false });
    await shown(one, 'Kill E');
    const [{ things }, situation] = [one.panels, one.shop.situation()];
    things.choose(
      things.tasks(situation).find(({ powerCut }) => powerCut),
      situation,
    );
    await press(one, 'Move East', 15_000);
    await press(one, 'Switch East off', 1_000);
    expect(down(one.world)).toEqual(EAST);
  }));

test('East joins the edge, serves alone, and the rates are those of the packets', () =>
  withShop(EDGE, async (one) => {
    const { ring, world } = one;
    const servers = [...world.machines];
    await world.scheduler.pass(5_000);
    expect(ring.shoppers.areRunning).toBe(false);
    await press(one, 'Add East in this tab');
    await shown(one, 'East holds every cart. Stop the server with Ctrl');
    const east = world.machines.slice(8);
    expect(east.map(({ name }) => name).sort()).toEqual(['T1', 'T2', 'T3', 'T4']);
    expect(
      new Set(east.flatMap((it) => fromJournal(it, (peer) => Object.keys(peer.state().keys)))).size,
    ).toBe(120);
    expect(transportsOf(ring.members.slice(8))).toBe('BroadcastChannel and WebSocket');

    await world.scheduler.pass(5_000);
    const [sent, said] = [0, 1].map(() => ({ channel: 0, socket: 0 }));
    world.network.onPacket = (_, packet, isSocket) => {
      sent[isSocket ? 'socket' : 'channel'] += Peer.route(packet).length;
    };
    for (let second = 0; second < 20; second++) {
      await world.scheduler.pass(1_000);
      for (const kind in said) said[kind] += ring.transports.rates()[kind];
    }
    for (const kind in said) expect(Math.abs(said[kind] / sent[kind] - 1), kind).toBeLessThan(0.1);

    const stoppedAt = performance.now();
    for (const { thread } of servers) thread.end();
    await world.scheduler.pass(10_000);
    await shown(one, '^West and Central do not respond. .* Now start the server again. \\[\\]');
    expect(cards(one)).toEqual(['West: no response', 'Central: no response', 'East: this tab']);
    const { from_ms, changes } = ring.outcomes.counts;
    expect(from_ms - stoppedAt).toSatisfy((ms) => ms > 0 && ms < 1_500);
    expect(changes).toSatisfy(({ failed, acknowledged }) => failed <= 2 && acknowledged > 60);
    for (const server of servers) server.start();
    await shown(one, 'Next thing');
    expect(reason(ring.situation)).toBe('A to H restarted.');
    await one.run('grow', () => one.shop.act([{ join: { zone: 'West' } }]));
    await world.scheduler.pass(1_000);
    await press(one, 'Next thing');
    await shown(one, 'Lose E’s disk');
    await expectNothingLost(one);
  }));

test('a lone worker in a ring of servers uses only WebSocket, and the cards are the hosts', () =>
  withShop({ hosts: 'durable-object', size: 3 }, async (one) => {
    await one.run('add', () => one.commands.addNode());
    await shown(one, 'Start the shoppers');
    await one.world.scheduler.pass(3_000);
    expect(transportsOf([one.ring.member('D')])).toBe('WebSocket');
    expect(one.hosts.cards()).toMatchObject([
      { name: 'Edge', nodes: [...'ABC'] },
      { name: 'This tab', nodes: ['D'] },
    ]);
  }));

test('the things to try are those that the ring allows, and a lost write is a result', () =>
  withShop({ settings: { ...settingsOf(0), n: 1, r: 1, w: 1 } }, async (one) => {
    const { things } = one.panels;
    const titles = (changes) =>
      things.tasks({ ...one.shop.situation(), ...changes }).map((it) => it.title);
    await shown(one, 'Kill E');
    expect(titles({ room: 2, refusingFaults: ['A'] })).toEqual(['Kill a node', 'Lose a disk']);
    expect(titles({ refusingFaults: [...'ABCDEFGHIJKL'] })).toEqual(['Add nodes']);
    const { length } = fromJournal(one.world.machine('E'), (peer) =>
      Object.keys(peer.state().keys),
    );
    await one.run('erase', () => one.commands.fault('E', 'lose-disk'));
    await one.world.scheduler.pass(3_000);
    const [, lost] = /^(\d+) carts lost/.exec(things.results.get('Lose a disk'));
    expect(Number(lost)).toSatisfy((carts) => carts > length / 2 && carts <= length);
  }));

test('a data centre keeps its place, its colour and its shoppers when nodes leave and join', () =>
  withShop({}, async (one) => {
    const { ring, shop, world, commands, panels } = one;
    const looks = () => {
      const { zones, tints } = shop.situation();
      return zones.map(({ name }) => [
        name,
        tints[ring.members.findIndex((it) => it.zone === name)],
      ]);
    };
    await shown(one, 'Kill E');
    const [before, said] = [looks(), new Set()];
    ring.ui.on('change', () => said.add(panels.prompt().text));
    await one.run('remove', () => commands.remove('A'));
    await press(one, 'Next');
    await one.run('join', () => commands.addNode('Arctic'));
    await world.scheduler.pass(12_000);
    expect(looks()).toEqual([...before, ['Arctic', expect.any(Number)]]);
    const isAtHome = ({ key, via }) =>
      ring.members.find(({ id }) => id === via).zone === before[key.split('-').at(-1) % 3][0];
    const requests = ring.reports.observer.recordedWrites(Infinity).slice(-100);
    expect(requests.filter(isAtHome).length).toBeGreaterThan(0.75 * requests.length);
    expect([...said].join()).not.toContain('ask another');
  }));

const SEEDS = [...Array(process.env.ALL_SEEDS ? 24 : 1).keys()];

/** Every third ring runs on a server, whose `CONFIG` makes its nodes forward writes to a replica. */
const ringOf = (seed) =>
  seed % 3 === 2
    ? { seed, ...EDGE, settings: { ...settingsOf(seed), forward_puts: true } }
    : { seed, settings: settingsOf(seed) };

test.each(SEEDS)('drawn and followed requests are what the nodes did (seed %i)', (seed) =>
  withShop(ringOf(seed), async (one) => {
    const { ring, commands, world } = one;
    const { n, w, quorum } = world.config;
    const name = (index) => ring.members[index].name;
    const recorded = () => ring.reports.observer.recordedWrites(ring.reports.reportedAt);
    const transport = world.hosts === 'worker' ? 'BroadcastChannel' : 'WebSocket';
    await one.run('shop', () => ring.startShoppers());
    await world.scheduler.pass(5_000);
    const earlier = recorded().map(({ route }) => String(route.op));
    await one.run('kill E', () => commands.fault('E', 'kill'));
    const drawn = new Map();
    for (let frame = 0; frame < 50; frame++) {
      const { requestSample } = ring.run.snap.answers;
      expect(requestSample.length).toBeLessThanOrEqual(6);
      for (const request of requestSample) drawn.set(request.id, request);
      await world.scheduler.pass(200);
    }
    expect(earlier.filter((id) => drawn.has(id))).toEqual([]);
    expect(drawn.size).toBeGreaterThan(15);
    for (const { node, replicas, fallbacks, unreached, outcome } of drawn.values()) {
      expect([node, ...replicas, ...fallbacks].map(name)).not.toContain('E');
      if (outcome !== 'failed') expect(unreached.map(name)).toEqual(fallbacks.map(() => 'E'));
    }
    const acknowledged = ring.outcomes.counts.changes.acknowledged;
    const isWhole = ({ route }) => route.began_ms > ring.faultAt && route.replicas.length >= n - 1;
    expect(recorded().filter(isWhole).length).toBeGreaterThan(0.8 * acknowledged);

    expect(await one.run('follow', () => ring.follower.follow())).toBeUndefined();
    const { write, steps } = ring.follower.story;
    const stated = (...kinds) =>
      steps.flatMap((it) => it.statements).filter(({ is }) => kinds.includes(is));
    const nodesIn = (kind) => stated(kind).flatMap(({ node, nodes }) => nodes ?? node);
    const stored = (node) =>
      fromJournal(world.machine(node), (it) => it.report([write.key], 0, '').named[0]);
    const replicas = stored('A').replicas.map((id) => ring.reports.names.get(id));
    expect(nodesIn('step-replicas').sort()).toEqual(replicas.toSorted());
    expect(nodesIn('step-down')).toEqual(replicas.filter((it) => it === 'E'));
    if (quorum === 'sloppy') expect(replicas).toContain('E');
    const holders = stated('step-hint').flatMap((it) => (it.hintFor === 'E' ? it.node : []));
    if (quorum === 'sloppy') expect(holders).toHaveLength(1);
    for (const holder of holders)
      expect(stored(holder).copies).toMatchObject([{ hint_for: world.machine('E').id }]);
    const recipients = stated('step-sent').flatMap(({ from, to }) =>
      to.filter((it) => it.node !== from),
    );
    for (const { node, isFallback } of recipients)
      expect(isFallback).toBe(!replicas.includes(node));
    for (const link of [...recipients, ...stated('step-forwarded', 'step-acknowledged')])
      if (!link.isOwn) expect(link.transport).toBe(transport);
    if (write.route.is_failed) return;
    const counted = stated('step-succeeded')[0].responders;
    const places = stated('step-acknowledged').filter(({ node }) => counted.includes(node));
    expect(places.map(({ place }) => place)).toEqual(Array.from({ length: w }, (_, i) => i + 1));
    expect([...replicas, ...(quorum === 'sloppy' ? holders : [])]).toEqual(
      expect.arrayContaining(counted),
    );
    const showing = () =>
      ring.run.snap.key.holders.flatMap((it) =>
        it.versions.some(({ value }) => value === write.value) ? name(it.node) : [],
      );
    await one.run('last step', () => ring.follower.move(steps.length));
    expect(showing()).toEqual(expect.arrayContaining([...counted, ...holders]));
  }),
);

test('a second partition waits for a confirmation, and joins the account of the first', () =>
  withShop({}, async (one) => {
    const { ring, shop, world } = one;
    const isolate = (node) => () =>
      shop.act([{ cut: { from: [node], to: [...'ABCDEFGHIJKL'.replace(node, '')] } }]);
    await shown(one, 'Kill E');
    await one.run('isolate A', isolate('A'));
    await one.run('isolate B', isolate('B'));
    await world.scheduler.pass(2_000);
    expect(ring.situation.sides[0]).toEqual(['A']);
    const { from_ms } = ring.outcomes.counts;
    await press(one, 'Replace the partition', 5_000);
    await shown(
      one,
      '^B is cut off from the other nodes. In this whole incident, no cart change failed',
    );
    expect(ring.outcomes.counts.from_ms).toBe(from_ms);
    await one.run('add too many', () => shop.act(Array(91).fill({ join: {} })));
    expect([ring.ui.notice, world.machines.length]).toEqual([
      'The page can start only 90 more nodes.',
      12,
    ]);
  }));

test('a busy device gets less traffic until it keeps up again', () =>
  withShop({}, async (one) => {
    const { ring, world } = one;
    const served = async (seconds) => {
      const all = () => ring.members.reduce((sum, it) => sum + it.observed.report.node.requests, 0);
      const before = all();
      await world.scheduler.pass(1000 * seconds);
      return (all() - before) / seconds;
    };
    await shown(one, 'Kill E');
    for (let stall = 0; stall < 14; stall++) {
      for (const { thread } of world.machines) thread.pause();
      await world.scheduler.pass(430);
      for (const { thread } of world.machines) thread.resume();
      await world.scheduler.pass(20);
    }
    await world.scheduler.pass(2_000);
    expect(ring.shoppers.rate).toBeLessThan(30);
    expect(slowDeviceText(ring.shoppers, ring.outcomes.counts)).toContain(
      `to ${ring.shoppers.rate} requests`,
    );
    expect(Math.abs((await served(5)) - ring.shoppers.rate)).toBeLessThan(2.5);
    await world.scheduler.until(() => !ring.shoppers.throttle.isLowered, 30_000, 500);
    expect(Math.abs((await served(10)) - 30)).toBeLessThan(2.5);
    world.machine('E').thread.pause();
    await shown(one, '^E runs in this tab, .* too busy');
    expect(ring.situation.incident).toBeUndefined();
  }));

test('Ann’s cart stays in view while shoppers run, and they are named', () =>
  withShop({ isShop: false }, async (one) => {
    const { ring, world } = one;
    await one.run('shop', () => ring.startShoppers());
    await one.run('show', () => perform(one.port, { do: 'show-cart' }));
    for (const step of ['add', 'kill', 'add', 'kill', 'add', 'restart']) {
      expect(await world.scheduler.until(() => ring.key !== CART, 6_000)).toBe(false);
      expect(one.narration().action.do).toBe(step);
      await one.press();
    }
    await one.run('a cart', () => ring.show('demo-cart-1'));
    await world.scheduler.until(() => ring.run.snap.ops[0].key === 'demo-cart-1', 60_000);
    expect(ring.run.snap.ops[0].client).toBe('A shopper');
  }));

test('a removal ends the news of a join, and leaving the shop ends the search for a write', () =>
  withShop({}, async (one) => {
    const { ring, world, commands } = one;
    await shown(one, 'Kill E');
    await one.run('join', () => one.shop.act([{ join: { name: 'M', zone: 'West' } }]));
    await world.scheduler.pass(10_000);
    expect(ring.replay.news.kind).toBe('join');
    await one.run('stop the shoppers', () => ring.shoppers.stop());
    await one.run('remove', () => commands.remove('C'));
    await world.scheduler.pass(10_000);
    expect(ring.replay.news?.kind).not.toBe('join');

    const leave = () => perform(one.port, { do: 'show-cart' });
    const search = () => Promise.all([ring.follower.follow(), leave()]);
    expect(await one.run('search', search)).toBeUndefined();
    expect(ring.follower.story).toBeNull();
  }));
