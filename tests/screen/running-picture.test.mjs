// The shop's gossip, news and hints on both engines, against the nodes' messages and detectors.

import { beforeAll, describe, expect, test } from 'vitest';
import { ShopPanels } from '../../www/src/features/shop/panels';
import { openedShop } from '../../www/src/features/shop/test-support';
import { toggleGossip } from '../../www/src/state/gossip-switch';
import { plainText } from '../../www/src/state/node-marks';
import { SHOP, withPlacement } from '../../www/src/state/shop/scenario';
import { kill, restart, traffic } from '../../www/src/state/shop.test-support';
import { FollowedRequest } from '../../www/src/ui/ring/followed-request';
import { shopPicture } from '../../www/src/ui/ring/shop-picture';
import { messagesIn } from '../stack/network.mjs';
import { loadModule } from '../stack/world.mjs';
import { shown, withShop } from './shop.mjs';
import { framesIn, suspicionsOf } from './wire.mjs';

beforeAll(loadModule);

const STEP_MS = 200;

/** `suspicions` returns, for each running node, whom it suspects and whether a timeout began that. */
const simulated =
  (nodes, settings = {}) =>
  async (visit) => {
    const config = { ...withPlacement(SHOP.config, false, nodes), ...settings };
    const { app, ring, page, play } = await openedShop(config);
    const { run, session } = app;
    app.ui.questions = () => ({
      requestSample: ['requestSample'],
      newsSpread: ['newsSpread'],
      gossipExchanges: ['gossipExchanges', 1600],
    });
    const running = () =>
      run.snap.ring.nodes.filter(({ index }) => run.frame.nodeState(index) === 0);
    await visit({
      port: ring,
      panels: new ShopPanels(ring, page),
      lagMs: 0,
      pass: play,
      act: (commands) => play(0, ...commands),
      stopShoppers: () => play(0, traffic(0)),
      silence: () => play(0, { network: { loss: 1 } }),
      hasCalled: (from, to) =>
        run.marks.some(
          ({ kind, node, peer, at_ms }) =>
            kind === 'gossip' && node === from && peer === to && at_ms >= run.frame.now - 1600,
        ),
      async suspicions() {
        const read = ({ index }) => session.ask('read', { question: ['node', index] });
        const views = await Promise.all(running().map(read));
        return new Map(running().map(({ name }, i) => [name, views[i].suspects]));
      },
    });
  };

const real = (visit) =>
  withShop({}, async (one) => {
    await shown(one, 'Kill E');
    const { network, machines, scheduler } = one.world;
    const idOf = (node) => machines.find(({ name }) => name === one.ring.run.nodeName(node)).id;
    const digests = [];
    network.onDelivery = (receiver, data) => {
      const frames = messagesIn(data).flatMap((packet) => [...framesIn(packet)]);
      const own = frames.filter(
        ({ kind, to }) =>
          kind === 'digest' && machines.find(({ id }) => id === to)?.name === receiver.name,
      );
      digests.push(...own.map((frame) => ({ ...frame, at: scheduler.now })));
    };
    await scheduler.pass(5000);
    one.ring.recovery.isScripted = true;
    await visit({
      port: one.port,
      panels: one.panels,
      lagMs: 1600,
      pass: (ms) => scheduler.pass(ms),
      act: (commands) => one.run('act', () => one.shop.act(commands)),
      stopShoppers: () => one.ring.shoppers.stop(),
      silence() {
        const { carries } = network;
        network.carries = (sender, receiver, data) =>
          messagesIn(data).every((packet) =>
            [...framesIn(packet)].every(({ kind }) => kind !== 'digest'),
          ) && carries.call(network, sender, receiver, data);
      },
      hasCalled: (from, to) =>
        digests.some(
          (it) => it.from === idOf(from) && it.to === idOf(to) && it.at > scheduler.now - 5000,
        ),
      suspicions: () =>
        new Map(machines.filter((it) => it.isRunning).map((it) => [it.name, suspicionsOf(it)])),
    });
  });

function pictureOf({ port: { run } }, showsGossip = true) {
  const viewing = { spotlight: null, follower: new FollowedRequest(), speed: 1, showsGossip };
  const { gossip, key, hints } = shopPicture(run, run.snap.health, viewing);
  const names = (nodes) => nodes.map((node) => run.nodeName(node)).sort();
  const entries = key.flatMap((entry) => [entry, ...(entry.further ? [entry.further] : [])]);
  return {
    ...gossip,
    hints,
    suspecting: names(gossip.suspecting),
    knowing: names(gossip.knowing),
    key: entries.map(({ count, text }) => `${count ?? ''} ${text ?? ''}`.trim()),
  };
}

/** Looks at the picture and at the nodes, step by step. `whom` are the nodes that the news is about. */
async function watch(shop, whom, ms) {
  const frames = [];
  for (let at = 0; at < ms; at += STEP_MS) {
    await shop.pass(STEP_MS);
    const others = [...(await shop.suspicions())].filter(([name]) => !whom.includes(name));
    const suspects = ([, suspicions]) => suspicions.some(({ node }) => whom.includes(node));
    const truth = others.filter(suspects).map(([name]) => name);
    const text = plainText(shop.panels.prompt().text);
    frames.push({ ...pictureOf(shop), text, truth: truth.sort(), others: others.length });
  }
  return frames;
}

const everyTenth = ({ port }) =>
  port.run.snap.ring.nodes.flatMap(({ name }, i) => (i % 10 === 9 ? name : []));

describe.each([
  ['12 simulated nodes', simulated(12)],
  ['36 simulated nodes in the production profile', simulated(36, { profile: 'production' })],
  ['102 simulated nodes', simulated(102)],
  ['12 real nodes', real],
])('with %s', (_, withRing) => {
  test('each line is a digest that has arrived, and without those there is none', () =>
    withRing(async (shop) => {
      const { run, ui } = shop.port;
      const frames = [];
      for (let i = 0; i < 25; i++) {
        await shop.pass(STEP_MS);
        const { lines } = pictureOf(shop);
        expect(lines.filter(({ from, to }) => !shop.hasCalled(from, to))).toEqual([]);
        frames.push(lines);
      }
      const counts = frames.map(({ length }) => length);
      expect(Math.min(...counts)).toBeGreaterThan(1);
      expect(Math.max(...counts)).toBeLessThanOrEqual(Math.min(24, run.frame.nodes));
      expect(new Set(frames.flat().map(({ from }) => from)).size).toBeGreaterThan(8);
      // A line stays for most of its time.
      const isKept = (line, i) =>
        frames[i + 1].some((it) => it.from === line.from && it.to === line.to);
      const young = frames
        .slice(0, -1)
        .flatMap((lines, i) => lines.filter((it) => it.age_ms < 1000).map((it) => isKept(it, i)));
      expect(young.filter(Boolean).length).toBeGreaterThan(0.9 * young.length);

      // None appears only for its last moments.
      const isNew = (line, i) =>
        !frames[i].some(({ from, began_ms }) => from === line.from && began_ms === line.began_ms);
      const fresh = frames.slice(1).flatMap((lines, i) => lines.filter((line) => isNew(line, i)));
      expect(Math.max(...fresh.map(({ age_ms }) => age_ms))).toBeLessThan(800);

      expect(pictureOf(shop).key).toContain('gossip');
      expect(pictureOf(shop, false)).toMatchObject({ lines: [] });
      expect(pictureOf(shop, false).key).not.toContain('gossip');
      if (shop.lagMs > 0) {
        // The page does not even ask.
        toggleGossip(ui);
        await shop.pass(4000);
        expect(pictureOf(shop).lines).toEqual([]);
        toggleGossip(ui);
      }
      await shop.silence();
      await shop.pass(4500);
      expect(pictureOf(shop).lines).toEqual([]);
    }));

  test('the marks, the key and the sentence follow the suspicions of a kill and a restart', () =>
    withRing(async (shop) => {
      const { run } = shop.port;
      const victims = everyTenth(shop);
      const lag = shop.lagMs / STEP_MS;
      await shop.act(victims.map((node) => kill(node)));
      const failure = await watch(shop, victims, 20_000);
      const { others } = failure[0];
      const whom = victims.length === 1 ? victims[0] : 'some';
      for (const [i, { suspecting, truth, key, lines }] of failure.entries()) {
        const earlier = failure[i - lag]?.truth ?? [];
        expect(truth).toEqual(expect.arrayContaining(suspecting));
        if (i >= lag && truth.length < others) {
          expect(suspecting).toEqual(expect.arrayContaining(earlier));
          const verb = suspecting.length === 1 ? 'suspects' : 'suspect';
          expect(key).toContain(`${suspecting.length} of ${others} ${verb} ${whom}`);
        }
        const ends = lines.flatMap(({ from, to }) => [run.nodeName(from), run.nodeName(to)]);
        if (i >= lag) expect(ends.filter((node) => victims.includes(node))).toEqual([]);
      }
      expect(new Set(failure.map(({ suspecting }) => suspecting.length)).size).toBeGreaterThan(3);
      const last = failure.at(-1);
      expect(last.suspecting).toEqual([]);
      expect(last.key).toContain(`${others} of ${others} suspect ${whom}`);
      expect(last.text).toMatch(/cart change/);
      expect(last.hints.reduce((sum, { count }) => sum + count, 0)).toBe(
        run.snap.health.health.hints,
      );
      expect(last.hints).not.toEqual([]);
      const said = failure.map(({ text }) => text).join('\n');
      expect(said).toMatch(/down\. Timeouts( and old heartbeats in gossip)? tell the others\./);
      expect(said).toMatch(/ told the others\./);

      await shop.act(victims.map(restart));
      const recovery = await watch(shop, victims, 8000);
      for (const { knowing, truth, tellings } of recovery) {
        expect(knowing.filter((node) => truth.includes(node))).toEqual([]);
        expect(knowing).toEqual(
          expect.arrayContaining(tellings.map(({ node }) => run.nodeName(node))),
        );
      }
      if (lag === 0) {
        for (const { suspecting, truth } of recovery) expect(suspecting).toEqual(truth);
      }
      expect(Math.max(...recovery.map(({ knowing }) => knowing.length))).toBe(others);
      expect(recovery.at(-1)).toMatchObject({ knowing: [], suspecting: [], tellings: [] });
      const greets = lag > 0 || run.settings.profile === 'production';
      const learnings = recovery.flatMap(({ news }) => news?.informed ?? []);
      expect(learnings.some(({ is_greeting }) => is_greeting)).toBe(greets);
      expect(recovery.some(({ tellings }) => tellings.length > 0)).toBe(true);
    }));
});

test.each([
  ['simulated', simulated(12, { anti_entropy: false })],
  ['real', real],
])(
  'a join lights up every %s node, and the sentence names only what has told them',
  (_, withRing) =>
    withRing(async (shop) => {
      await shop.stopShoppers();
      await shop.act([{ join: { name: 'M', via: 'A', zone: 'West' } }]);
      const frames = await watch(shop, ['M'], 12_000);
      const counts = frames.map(({ knowing }) => knowing.length);
      const peak = counts.indexOf(12);
      expect(peak).toBeGreaterThan(0);
      expect(counts.slice(0, peak)).toEqual(counts.slice(0, peak).toSorted((a, b) => a - b));
      expect(frames[peak].key).toContain('12 of 12 know M joined');
      expect(counts.at(-1)).toBe(0);
      const told = frames.filter(({ text }) => /the others/.test(text));
      expect(told).not.toEqual([]);
      for (const { text, news } of told) {
        const has = (matches) => news.informed.some(matches);
        expect(/gossip/i.test(text)).toBe(has((it) => it.by === 'gossip' && !it.is_greeting));
        expect(/greetings/i.test(text)).toBe(has((it) => it.is_greeting));
        expect(/timeouts/i.test(text)).toBe(false);
        expect(/ told /.test(text)).toBe(news.uninformed.length === 0);
      }
    }),
);

test('without requests, only old heartbeats tell of a failure', () =>
  simulated(12, { anti_entropy: false })(async (shop) => {
    await shop.stopShoppers();
    await shop.pass(5000);
    await shop.act([kill('E')]);
    const said = (await watch(shop, ['E'], 16_000)).map(({ text }) => text).join('\n');
    expect(said).toContain('E is down. Old heartbeats in gossip told the others.');
    expect(said).not.toMatch(/Timeouts/);
  }));

test('the replay of a real recovery spreads its news again, from the node that really told it', () =>
  withShop({}, async (one) => {
    const { ring, world } = one;
    const act = async (command, ms) => {
      await one.run('act', () => one.shop.act([command]));
      await world.scheduler.pass(ms);
    };
    await shown(one, 'Kill E');
    // After a removal, a node's index differs from its id.
    await act({ leave: { node: 'B' } }, 30_000);
    await act(kill('E'), 15_000);
    await act(restart('E'), 0);
    await shown(one, 'Skip to the end');
    const { run } = ring;
    const frames = [];
    while (ring.recovery.showing) {
      frames.push({ ...pictureOf(one), now: run.snap.now });
      await world.scheduler.pass(100);
    }
    const tellers = frames.flatMap(({ tellings }) => tellings.filter((it) => it.is_greeting));
    expect(new Set(tellers.map(({ from }) => run.nodeName(from)))).toEqual(new Set(['E']));
    for (const { news, now } of frames)
      expect(news?.informed.filter(({ at_ms }) => at_ms > now) ?? []).toEqual([]);
  }));

test('without a replay, the hints of real nodes fly home once their delivery is reported', () =>
  real(async (shop) => {
    const { run, ui } = shop.port;
    await shop.act([kill('E')]);
    await shop.pass(12_000);
    await shop.stopShoppers();
    await shop.pass(5000);
    const { hints } = run.snap.health;
    await shop.act([restart('E')]);
    // A script's recovery is not replayed, however quick it is.
    ui.recovery.isScripted = true;
    const flights = new Set();
    for (let at = 0; at < 8000; at += STEP_MS) {
      await shop.pass(STEP_MS);
      for (const flight of ui.recovery.scene()?.flights ?? []) flights.add(flight);
    }
    const perHolder = (groups) =>
      groups.flatMap(([holder, count]) => Array(count).fill(holder)).sort();
    expect(hints).not.toEqual([]);
    expect(perHolder([...flights].map(({ from, count }) => [from, count]))).toEqual(
      perHolder(hints.map(({ holder, count }) => [holder, count])),
    );
    expect(ui.recovery.scene()?.flights ?? []).toEqual([]);
  }));
