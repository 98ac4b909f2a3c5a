/** Stories, gossip, replays and detours share one clock, under random sequences of the visitor's actions. */

import { afterEach, expect, test, vi } from 'vitest';
import { Rng } from '../../shared/rng.ts';
import { openLesson } from '../features/lessons/lesson.test-support';
import { SlowMotion } from '../features/recovery/slow-motion';
import { Storyteller } from '../features/stories/stories';
import { pausedShop } from '../state/paused-shop.test-support';
import { kill, restart } from '../state/shop.test-support';
import { openApp } from '../state/test-engine';
import { Visits } from '../state/visits';
import { Router } from './navigation/router';
import { simulatedGossip } from './simulated-gossip';

vi.setConfig({ testTimeout: 120_000 });

afterEach(() => vi.unstubAllGlobals());

/** Wires an app as the page does. No frame is drawn, so time passes only where the test says so. */
function explore(app, store) {
  const gossip = simulatedGossip(app, () => stories.leave());
  const stories = new Storyteller(app, { find: async () => null, gossip });
  const slow = new SlowMotion(app);
  app.ui.stories = stories;
  app.ui.recovery = slow;
  const surface = new Proxy({}, { get: () => () => stories });
  const router = new Router(app, surface, new Visits(store));
  const shown = () =>
    Object.entries({ story: stories.story, gossip: gossip.topic, replay: slow.showing?.isReplay })
      .filter(([, isShown]) => isShown)
      .map(([kind]) => kind);
  return { app, stories, slow, router, shown };
}

/** A shop with a finished recovery, a failed node, and examples of both. */
async function troubledShop() {
  const { app, play } = await pausedShop();
  const items = new Map();
  const store = { getItem: (key) => items.get(key) ?? null, setItem: items.set.bind(items) };
  const page = explore(app, store);
  app.ui.adjust({ subject: app.run.subject, layout: 'explore' });
  await app.playback.seek(500);
  await play(2500, kill('E'), kill('K'));
  await play(3000, restart('E'), restart('K'));
  await vi.waitFor(() => play(1000).then(() => expect(page.slow.canReplay).toBe(true)), 60_000);
  return { page, store };
}

const SEEDS = Array.from({ length: process.env.ALL_SEEDS ? 30 : 3 }, (_, seed) => seed);

test.each(SEEDS)('seed %i: one excursion has the clock, and gives it back', async (seed) => {
  const rng = new Rng(`${seed}`);
  let { page, store } = await troubledShop();
  /** `at_ms` is undefined while the run goes on from wherever it is left. */
  const model = { kind: undefined, at_ms: page.app.run.frame.now, isPlaying: false, script: [] };
  const now = () => page.app.run.frame.now;
  const opening = (kind, open) => async () => {
    await open();
    model.kind = page.shown().includes(kind) ? kind : page.shown()[0];
    const isAhead = page.stories.story?.steps.some(
      ({ at_ms }) => at_ms > page.stories.bookmark().at_ms,
    );
    if (model.kind === 'gossip' || isAhead) model.at_ms = undefined;
    else model.at_ms ??= page.app.excursions.present?.at_ms;
  };
  const fault = () => {
    const node = rng.pick([...'BCFG']);
    return page.app.run.frame.nodeState(page.app.run.nodeIndex(node)) ? restart(node) : kill(node);
  };
  const moves = {
    example: opening('story', () => page.stories.showExample('current', 3)),
    write: opening('story', () => page.stories.followWrite()),
    gossip: opening('gossip', () => page.stories.followGossip()),
    replay: opening('replay', () => page.slow.replay()),
    // The second is opened before the first has got anywhere.
    race: opening('story', () =>
      Promise.all([
        page.slow.leave(),
        page.stories.followGossip(),
        page.stories.showExample('current', 3),
      ]),
    ),
    next: () => page.stories.story && page.stories.player.move(page.stories.player.at ? -1 : 1),
    async close() {
      await (model.kind === 'replay' ? page.slow.skip() : page.stories.leave());
      model.kind = undefined;
    },
    async command() {
      const command = fault();
      await page.app.actions.command(command);
      model.script.push(command);
      if (model.kind !== 'gossip') model.kind = undefined;
    },
    async fault() {
      const command = fault();
      await page.app.actions.act(command);
      if (model.kind === 'story') return;
      model.script.push(command);
      if (model.kind !== 'gossip') model.kind = undefined;
    },
    async pause() {
      await page.app.playback.pause();
      if (!model.kind) model.isPlaying = false;
    },
    async play() {
      page.app.playback.play();
      if (model.kind === 'replay') return;
      await vi.waitFor(() => expect(page.app.excursions.present).toBeUndefined(), 60_000);
      Object.assign(model, { kind: undefined, isPlaying: true });
    },
    async seek() {
      const at_ms = Math.max(now(), page.app.past.here.end_ms, model.at_ms ?? 0) + 300;
      const isPlaying = page.app.playback.player.playing;
      await page.app.playback.seek(at_ms);
      Object.assign(model, { kind: undefined, at_ms, isPlaying });
    },
    async reload() {
      page.router.save();
      page.app.ui.emit('reset');
      page = explore(await openApp(), store);
      await page.router.go({ subject: { kind: 'shop' }, run: '' });
      if (model.kind === 'replay') model.kind = undefined;
    },
  };
  const done = [];
  for (let i = 0; i < 24; i++) {
    done.push(i === 23 ? 'close' : rng.pick(Object.keys(moves)));
    await moves[done.at(-1)]();
    const { run, playback, excursions, past } = page.app;
    const why = done.join(' ');
    expect([page.shown(), excursions.kind], why).toEqual([[model.kind ?? []].flat(), model.kind]);
    expect(JSON.parse(run.kept).script.slice(5), why).toMatchObject(model.script);
    if (model.at_ms !== undefined) expect(past.here.at_ms, why).toBeCloseTo(model.at_ms, 3);
    if (model.kind) continue;
    model.at_ms ??= now();
    expect([now(), playback.player.playing], why).toEqual([
      expect.closeTo(model.at_ms, 3),
      model.isPlaying,
    ]);
    const questions = [['seek', now()], ['digest']];
    const [, digest] = await page.app.session.ask('trial', { scenario: run.kept, questions });
    expect(run.frame.digest, why).toBe(digest);
  }
});

test.each(SEEDS)('seed %i: a detour gives the clock back too, and to a story', async (seed) => {
  vi.stubGlobal('dynamoAnimations', 'hold');
  const rng = new Rng(`detour ${seed}`);
  const app = await openLesson(1, 2);
  const { run, guide, playback, excursions, past } = app;
  const { stories } = explore(app, null);
  const state = () => [run.frame.now, run.frame.digest, run.kept, playback.player.playing];
  const [before, { at_ms, scenario }] = [state(), past.here];
  const moves = {
    fault: () => app.actions.act(kill(rng.pick([...'ABCDEF']))),
    finish: () => guide.detour?.isRunning && guide.detour.next(),
    pause: () => playback.pause(),
    seek: () => guide.detour && playback.seek(run.frame.now + 100),
    close: () => excursions.end(),
    // A lesson has no such example, so the story ends by itself.
    story: () => stories.showExample('lost', 1),
  };
  let kind: string | undefined;
  for (let i = 0; i < 24; i++) {
    const move = rng.pick(Object.keys(moves));
    await moves[move]();
    if (move === 'fault') kind = 'detour';
    else if (move === 'close' || move === 'story') kind = undefined;
    expect([excursions.kind, guide.detour?.kind], move).toEqual([kind, kind]);
    expect(past.here, move).toMatchObject({ at_ms, scenario });
    if (!kind) expect(state(), move).toEqual(before);
  }
});
