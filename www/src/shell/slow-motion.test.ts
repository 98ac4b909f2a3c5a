/** The shop's recovery on the real simulator and player, with animation frames of a fixed length. */

import { afterEach, expect, test, vi } from 'vitest';
import { Rng } from '../../shared/rng.ts';
import { slideOf } from '../features/classroom/slide';
import { SlowMotion } from '../features/recovery/slow-motion';
import { openedShop } from '../features/shop/test-support';
import { whileWatching } from '../features/shop/watched-recovery';
import { Storyteller } from '../features/stories/stories';
import { simulatedPort } from '../ports/simulated/port';
import { runOf } from '../state/share';
import { MERGE_MS } from '../state/shop/recovery';
import { EAST_CUT_OFF, kill, randomSettings, restart, STOP } from '../state/shop.test-support';
import { KeyClient } from '../ui/key-form/key-client';
import { FollowedRequest } from '../ui/ring/followed-request';
import { shopPicture } from '../ui/ring/shop-picture';
import { announce } from './announce';
import { face } from './face';

vi.setConfig({ testTimeout: 120_000 });
afterEach(() => vi.unstubAllGlobals());

const FRAME_MS = 100;
const HEAL = { heal: {} };
const sum = (items) => items.reduce((all, { count }) => all + count, 0);

async function shopWith(faults, settings = {}, frameMs = FRAME_MS) {
  const { app, play, ring, situation, prompt } = await openedShop(settings);
  app.playback.setRate(1000);
  await play(3000);
  await play(10_000, ...faults);
  const slow = new SlowMotion(app);
  app.ui.recovery = slow;
  let [onFrame, real] = [undefined, 0];
  vi.stubGlobal('cancelAnimationFrame', () => {});
  vi.stubGlobal('requestAnimationFrame', (callback) => {
    onFrame = callback;
    return 1;
  });
  app.playback.player.start();
  app.playback.play();
  const frame = async () => {
    real += frameMs;
    onFrame(real);
    await app.session.ask('digest', {});
    await app.session.pull();
  };
  /** Returns the time on the screen. */
  const watch = async (look = () => {}) => {
    const began = real;
    while (slow.showing && real < began + 40_000)
      await frame().then(() => slow.showing && look(real - began));
    return real - began;
  };
  const picture = (hasMotion = true) =>
    shopPicture(app.run, situation().report, {
      ...{ spotlight: null, follower: new FollowedRequest(), speed: 1, hasMotion },
      ...{ recovery: slow.scene(), isWatched: Boolean(slow.showing) },
    });
  const shown = () => whileWatching(ring, { recovery: () => slow }, situation(), prompt());
  return { app, slow, play, frame, watch, picture, shown, report: () => situation().report };
}

test.each([
  ['alone', []],
  ['while another node is down', [kill('K')]],
])('a refill can be skipped %s, and then watched again', async (_, others) => {
  const { app, slow, watch, shown, report } = await shopWith([kill('E', 'lose'), STOP, ...others]);
  const { waiting } = report().recovery.repairs;
  await app.actions.act(restart('E'));
  const restarted_ms = app.run.frame.now;
  await watch();
  expect([report().recovery.repairs.waiting > 0, slow.canReplay]).toEqual([true, false]);
  expect(shown().offer.label).toBe('Skip to the end');
  await shown().offer.act();
  const stored = () => Object.keys(app.run.snap.state.nodes.E.keys).length;
  const refilled = stored();
  expect([report().recovery.repairs.waiting, refilled >= waiting]).toEqual([0, true]);
  expect(shown().offer.label).toBe(others[0] ? 'Restart K' : 'Next thing to try');
  await slow.replay();
  expect(app.run.frame.now).toBeCloseTo(restarted_ms);
  expect(stored()).toBe(0);
});

test.each([
  ['a kill', [kill('E')], restart('E')],
  ['an outage', [...'CFIL'].map((node) => kill(node)), HEAL],
  ['a cut', [EAST_CUT_OFF], { reconnect: {} }],
  ['one of two kills', [kill('E'), kill('K')], restart('E')],
])(
  'the recovery from %s takes five to ten seconds, and only its playback changes',
  async (_, faults, remedy) => {
    const { app, watch, frame, report } = await shopWith(faults);
    const dispatchEvent = vi.fn();
    announce(app, { dispatchEvent });
    await frame();
    await app.actions.act(remedy);
    const [{ now }, still] = [app.run.frame, [0]];
    const took = await watch((ms) => app.run.frame.now === now && still.push(ms));
    expect(took).toBeGreaterThanOrEqual(5000);
    expect(took).toBeLessThan(10_000);
    expect(still.at(-1) >= MERGE_MS).toBe('reconnect' in remedy);
    expect(report().hints.filter(({ target }) => app.run.nodeName(target) !== 'K')).toEqual([]);
    const before = app.run.frame.now;
    await frame();
    expect(app.run.frame.now - before).toBeCloseTo(FRAME_MS);
    expect(dispatchEvent).not.toHaveBeenCalled();
    const questions = [['seek', app.run.frame.now], ['digest']];
    const [, digest] = await app.session.ask('trial', { scenario: app.run.kept, questions });
    expect(digest).toBe(await app.session.ask('digest', {}));
  },
);

test.each([200, 1000])(
  'with a frame every %i ms, slow motion lasts to the last hint',
  async (ms) => {
    const { app, slow, watch, frame, report } = await shopWith([EAST_CUT_OFF], {}, ms);
    await frame();
    await app.actions.act({ reconnect: {} });
    expect([slow.showing?.isReplay, report().hints.length > 0]).toEqual([false, true]);
    await watch();
    expect([slow.showing, report().hints]).toEqual([undefined, []]);
    expect(app.playback.player.isLagging).toBe(ms === 1000);
  },
);

const JOIN = { join: { name: 'M', zone: 'West', tokens: [15] } };

test('a quick join is slowed, so that its news can be followed', async () => {
  const { app, slow } = await shopWith([]);
  await app.actions.act(JOIN);
  expect(slow.showing?.note).toMatch(/^Slow motion, × 1\/\d$/);
});

test.each([
  ['a script', [kill('E')], (app) => face(() => app).command(restart('E'))],
  ['a slow recovery', [kill('E', 'lose'), STOP], (app) => app.actions.act(restart('E'))],
  ['a join in a rush', [{ traffic: { requests_per_second: 280 } }], (app) => app.actions.act(JOIN)],
  ['a refused command', [kill('E')], (app) => app.actions.act(restart('nobody'))],
  ['a chosen speed', [kill('E')], (app) => app.playback.setRate(500) ?? app.actions.act(HEAL)],
  ['another view', [kill('E')], (app) => app.ui.showView('compare') ?? app.actions.act(HEAL)],
  [
    'a guide',
    [kill('E')],
    (app) => vi.spyOn(app.guide, 'isOpen', 'get').mockReturnValue(true) && app.actions.act(HEAL),
  ],
])('%s is not slowed', async (_, faults, act) => {
  const { app, slow } = await shopWith(faults);
  await act(app);
  expect([slow.showing, app.playback.player.temporaryRate]).toEqual([undefined, null]);
});

test.each([
  ['a new fault', ({ app }) => app.actions.act(kill('A'))],
  ['a request', ({ app }) => app.actions.act({ get: { key: 'k' } })],
  ['a script’s command', ({ app }) => face(() => app).command({ get: { key: 'k' } })],
  ['a script’s run', ({ app }) => face(() => app).run()],
  // No frame is drawn, so a second call has to skip to the step's end.
  ['a script’s next', ({ app }) => Promise.all([1, 2].map(face(() => app).next))],
  ['a seek', ({ app }) => app.playback.seek(100)],
  ['a step back', ({ app }) => app.playback.back()],
  ['a speed', ({ app }) => app.playback.setRate(300)],
  ['a view', ({ app }) => app.ui.showView('tables')],
  ['another run', ({ app }) => app.actions.load({ version: 1, until_ms: 1 })],
  [
    'the main button',
    async ({ shown, report, frame }) => {
      await shown().offer.act().then(frame);
      expect(report().health.status).toBe('healthy');
    },
  ],
])('%s ends slow motion', async (_, end) => {
  const shop = await shopWith([kill('E')]);
  await shop.app.actions.act(restart('E'));
  expect(shop.slow.showing.note).toMatch(/^Slow motion, × 1\/\d+$/);
  await end(shop);
  expect([shop.slow.showing, shop.app.playback.player.temporaryRate]).toEqual([undefined, null]);
});

test('a pause does not use up slow motion, which tells of the noticing and then of the hints', async () => {
  const { app, frame, watch, shown, picture } = await shopWith([kill('E')]);
  await app.playback.pause();
  await app.actions.act(restart('E'));
  for (let i = 0; i < 110; i++) await frame();
  const { length } = Object.values(app.run.snap.state.nodes).filter((it) =>
    it.suspects?.includes('E'),
  );
  expect(picture().number).toMatchObject({ value: `${length} nodes`, words: 'still suspect E' });
  expect(shown().offer.label).toBe('Let it recover');
  shown().offer.act();
  const told = new Set();
  await watch(() => told.add(`${shown().text} ${picture().number.words}`));
  expect([...told].slice(0, 2)).toEqual([
    'E restarted with its disk. Each node has to notice that. still suspect E',
    'E restarted with its disk. F, G and H hand over the writes that they kept meanwhile. hints delivered',
  ]);
});

test.each([...Array(process.env.ALL_SEEDS ? 6 : 2).keys()])(
  'seed %i: the envelopes are the logged deliveries, with a second fault and a rewind',
  async (seed) => {
    const rng = new Rng(`${seed}`);
    const nodes = rng.shuffled([...'ABCDEFGHIJKL']);
    const faults = [[EAST_CUT_OFF], nodes.slice(0, 2).map((node) => kill(node))][seed % 2];
    const settings = {
      hash_space: undefined,
      ...randomSettings(rng),
      hinted_handoff: true,
      quorum: 'sloppy',
    };
    const { app, slow, frame, picture, report } = await shopWith(faults, settings);
    const logged = async (from_ms, to_ms) =>
      (await app.session.ask('log', {})).filter(
        (it) => it.kind === 'hint-delivered' && from_ms < it.at_ms && it.at_ms <= to_ms,
      );
    const flown = new Map();
    const look = () => {
      const { hints, recovery } = picture();
      const envelopes = recovery?.flights.filter(({ work }) => work === 'handoff') ?? [];
      expect([sum(hints) + sum(envelopes), sum(picture(false).hints)]).toEqual(
        Array(2).fill(report().health.hints),
      );
      for (const one of envelopes) {
        const id = `${one.from} ${one.to} ${one.to_ms}`;
        if (one.count > (flown.get(id)?.count ?? 0)) flown.set(id, one);
      }
    };
    await app.actions.act(HEAL);
    const began = app.run.frame.now;
    while (report().recovery.hints_delivered < 2) await frame().then(look);
    look();
    await app.actions.act(kill(app.run.nodeName([...flown.values()].at(-1).to)));
    const faulted = app.run.frame.now;
    const links = (await logged(began, faulted)).map(({ node, peer }) => `${node} ${peer}`);
    for (const { from, to, count } of flown.values()) {
      for (let i = 0; i < count; i++) {
        expect(links).toContain(`${from} ${to}`);
        links.splice(links.indexOf(`${from} ${to}`), 1);
      }
    }

    // Just before each delivery, its hint is in the air. Just after, the panel counts it.
    await app.playback.pause();
    await app.playback.seek(faulted + 4000);
    const deliveries = await logged(began, faulted + 4000);
    flown.clear();
    for (const { at_ms } of deliveries) {
      await app.playback.seek(at_ms - 1e-4);
      for (let i = 0; i < 200 && !slow.scene(); i++) await frame();
      look();
      const since = at_ms > faulted ? faulted : began;
      expect(slow.scene().flights.every(({ from_ms }) => from_ms >= since)).toBe(true);
      const earlier = deliveries.filter((it) => it.at_ms < at_ms);
      expect(report().recovery.hints_delivered).toBe(earlier.length);
    }
    expect(sum([...flown.values()])).toBe(deliveries.length);
  },
);

test('a replay shows the same envelopes, and returns to the present, where commands belong', async () => {
  const { app, slow, watch, play, frame } = await shopWith([kill('E')]);
  expect(slow.canReplay).toBe(false);
  const flights = async () => {
    const seen = new Set();
    await watch(() =>
      slow.scene()?.flights.map(({ count, ...it }) => seen.add(JSON.stringify(it))),
    );
    return seen;
  };
  await app.actions.act(restart('E'));
  const first = await flights();
  await app.playback.pause();
  await play(20_000);
  const { now, digest } = app.run.frame;
  await slow.replay();
  expect([first.size > 2, await flights()]).toEqual([true, first]);
  await vi.waitFor(
    () => expect([app.run.frame.now, app.playback.player.playing]).toEqual([now, false]),
    60_000,
  );

  // Releases 0.8 and 0.9 have written this link.
  await new Storyteller(app, {}).reopen({ query: { is: 'recovery' }, at_ms: now, step: 2 });
  await frame();
  expect(slow.showing.note).toMatch(/^Replay, × 1/);
  expect(app.past.here.at_ms).toBe(now);
  expect(await runOf(app)).toMatchObject({ at_ms: now, digest });
  expect(slideOf(app).playback).toBe(slow.showing.note);
  app.playback.setRate(50);
  await vi.waitFor(() => expect(app.run.snap.now).toBe(now), 60_000);
  await slow.replay();
  expect(slow.showing.note).toBe('Replay, × 1/20');
  await app.actions.act(kill('A'));
  expect(app.run.incident.from_ms).toBeCloseTo(now);
});

test('commands and contexts belong to the present during a replay, and on the way back', async () => {
  const { app, slow, play } = await shopWith([kill('E')]);
  await app.playback.pause();
  await play(4000, restart('E'));
  const client = new KeyClient(simulatedPort(app));
  await client.send('put', 'k', 'first');
  await play(500);
  await slow.replay();
  await client.send('put', 'k', 'second');
  expect(client.requests[0].context).toBe(client.requests[1].id);

  await play(500);
  const { now } = app.run.frame;
  await slow.replay();
  await app.playback.goTo(now - 1000);
  void slow.leave();
  expect([slow.canReplay, app.past.here.at_ms]).toEqual([false, now]);
  await app.actions.command(kill('A'));
  expect(app.run.incident.causes.at(-1).from_ms).toBeCloseTo(now);
});

test('skipping a replay returns to the present', async () => {
  const { app, slow, play } = await shopWith([kill('E')]);
  await app.playback.pause();
  await play(9000, restart('E'));
  const { now } = app.run.frame;
  await slow.replay();
  await slow.skip();
  expect([app.excursions.present, app.run.frame.now]).toEqual([undefined, now]);
});

test('a script’s next step during a replay begins in the present', async () => {
  const { app, slow, play } = await shopWith([kill('E')]);
  await app.playback.pause();
  await play(4000, restart('E'));
  const { now } = app.run.frame;
  await slow.replay();
  // In the replay, the nodes have yet to notice the restart.
  const hasStep = await face(() => app).next();
  expect([hasStep, app.excursions.present, app.run.frame.now]).toEqual([false, undefined, now]);
});

test('a lost disk fills up by hints and repairs, and its replay is not cut short', async () => {
  const { app, slow, play, watch, picture, report } = await shopWith([kill('E', 'lose')]);
  await play(30_000, restart('E'));
  const [whole, works, counts] = [app.run.frame.nodeKeys(4), new Set(), []];
  const { recovery_ms, ended_ms } = report().recovery;
  await slow.replay();
  const took = await watch(() => {
    const { gains = [], flights = [] } = slow.scene() ?? {};
    for (const { work, to } of flights) works.add(`${work} ${to}`);
    for (const { count, share } of gains) {
      counts.push(count);
      expect(Math.abs(share - count / whole)).toBeLessThan(0.08);
      expect(picture().key).toContainEqual({
        marks: ['refill'],
        count,
        text: expect.stringMatching(/back on E$/),
      });
    }
  });
  expect(works).toEqual(new Set(['handoff 4', 'repair 4']));
  expect([counts[0], counts.at(-1) >= whole - 9, took >= ended_ms - recovery_ms]).toEqual([
    0,
    true,
    true,
  ]);
});

test('after a removal, its ranges go to their new replica', async () => {
  const { slow, play, watch, report } = await shopWith([{ leave: { node: 'E' } }]);
  await play(1000);
  const { moved } = report().rebalancing;
  await slow.replay();
  const scenes = [];
  await watch(() => slow.scene() && scenes.push(slow.scene()));
  const { gains, ranges } = scenes.at(-1);
  expect(gains).toEqual([{ kind: 'range', node: 7, count: moved }]);
  const twelfths = ranges.map((ends) => ends.map((turn) => Math.round(turn * 12)).join());
  expect(new Set(twelfths)).toEqual(new Set(['1,2', '2,3', '3,4']));
  const flying = ({ flights }) => sum(flights.filter(({ work }) => work === 'transfer'));
  expect(Math.max(...scenes.filter(flying).map((it) => flying(it) + sum(it.gains)))).toBe(moved);
});
