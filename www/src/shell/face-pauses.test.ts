/** Every call of a script, against every way in which a reader can stop the simulator's clock. */

import { afterEach, describe, expect, test, vi } from 'vitest';
import { openLesson } from '../features/lessons/lesson.test-support';
import { SlowMotion } from '../features/recovery/slow-motion';
import { Storyteller } from '../features/stories/stories';
import type { App } from '../state/app';
import { pausedShop } from '../state/paused-shop.test-support';
import { kill, restart } from '../state/shop.test-support';
import { SCENARIO } from '../state/test-engine';
import { face } from './face';
import { openTab } from './navigation/tab.test-support';
import type { Playground } from './public';
import { simulatedGossip } from './simulated-gossip';

afterEach(() => vi.unstubAllGlobals());

const SOON = { timeout: 30_000, interval: 5 };

/** Draws frames of 100 ms, as fast as the machine can. */
function animate({ playback }: App): void {
  let real = 0;
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  vi.stubGlobal('requestAnimationFrame', (draw: (real: number) => void) => {
    real += 100;
    return setTimeout(draw, 1, real);
  });
  playback.player.start();
}

/** Stands in for the rendered menu, which `tests/e2e/site/face.spec.ts` opens with a click. */
function openMenu({ ui }: App): void {
  ui.isNodeMenuOpen = true;
  ui.on('script', () => Object.assign(ui, { isNodeMenuOpen: false }));
}

async function shop() {
  const { app, play } = await pausedShop();
  const gossip = simulatedGossip(app, () => stories.leave());
  const stories = new Storyteller(app, { find: async () => null, gossip });
  const recovery = new SlowMotion(app);
  Object.assign(app.ui, { stories, recovery });
  await play(500);
  return { app, play, stories, recovery };
}

const inRun = (pause: (app: App) => unknown) => async () => {
  const { app } = await openTab();
  app.playback.play();
  await pause(app);
  return app;
};

const PAUSES: Record<string, () => Promise<App>> = {
  Pause: inRun((app) => app.playback.pause()),
  'a node’s menu': inRun(openMenu),
  'a page over the stage': inRun((app) => app.ui.go({ page: { kind: 'course' } })),
  'a lesson’s question': () => openLesson(2, 1),
  async 'a paused detour under a menu'() {
    const app = await openLesson(1, 2);
    await app.actions.act(kill('A'));
    await app.playback.pause();
    expect(app.guide.detour).not.toBeNull();
    openMenu(app);
    return app;
  },
  async 'a story under a menu'() {
    const { app, play, stories } = await shop();
    await play(500, kill('E'));
    await stories.followWrite();
    expect(app.excursions.kind).toBe('story');
    openMenu(app);
    return app;
  },
  async 'gossip under a menu'() {
    const { app, stories } = await shop();
    await stories.followGossip();
    expect(app.excursions.kind).toBe('gossip');
    openMenu(app);
    return app;
  },
  async 'a paused replay under a menu'() {
    const { app, play, recovery } = await shop();
    await play(2500, kill('E'));
    await play(3000, restart('E'));
    while (!recovery.canReplay) await play(1000);
    await app.actions.command({ get: { key: 'own' } });
    await recovery.replay();
    await app.playback.pause();
    expect(app.excursions.kind).toBe('replay');
    openMenu(app);
    return app;
  },
};

const nowOf = async (playground: Playground) => (await playground.state()).now_ms;
const PUT = { put: { key: 'own', value: 'milk' } };

/** Each checks that its call has had its effect. */
const CALLS: Record<keyof Playground, (playground: Playground) => Promise<unknown>> = {
  ready: (playground) => playground.ready,
  async load(playground) {
    await playground.load({ ...SCENARIO, title: 'Loaded' });
    expect(await playground.scenario()).toContain('Loaded');
  },
  async command(playground) {
    await playground.command(PUT);
    expect(await playground.scenario()).toContain('"own"');
  },
  async seek(playground) {
    await playground.pause();
    await playground.seek(1010);
    expect(await nowOf(playground)).toBe(1010);
  },
  async run(playground) {
    await playground.run();
    // A story first returns to the present.
    for (let look = 0; look < 2; look++) {
      const from = await nowOf(playground);
      await vi.waitFor(async () => expect(await nowOf(playground)).toBeGreaterThan(from), SOON);
    }
  },
  pause: (playground) => playground.pause(),
  async next(playground) {
    expect(await playground.next()).toBe(true);
  },
  async step(playground) {
    expect(await playground.step('event')).toBe(true);
  },
  state: async (playground) => expect((await playground.state()).nodes).toHaveProperty('A'),
  digest: async (playground) => expect(await playground.digest()).toMatch(/^[0-9a-f]{16}$/),
  scenario: async (playground) => expect(await playground.scenario()).toContain('"version"'),
};
const ADVANCING = ['load', 'command', 'seek', 'run', 'next', 'step'];

describe.each(Object.entries(PAUSES))('after %s', (_, pause) => {
  test.each(Object.entries(CALLS))('%s does its work', async (name, call) => {
    const app = await pause();
    const hadMenu = app.ui.isNodeMenuOpen;
    animate(app);
    try {
      await call(face(() => app));
    } finally {
      app.playback.player.stop();
    }
    expect(app.ui.isNodeMenuOpen).toBe(hadMenu && !ADVANCING.includes(name));
  });
});

test.each<[string, (app: App) => unknown]>([
  ['opens a menu', openMenu],
  ['scrolls away', (app) => app.playback.player.see(false)],
  ['looks at another tab', () => vi.stubGlobal('document', { hidden: true })],
  ['asks why, which stops the clock', (app) => app.playback.player.pause()],
])('if the reader %s during next, it ends where it would have', async (_, interrupt) => {
  const digests = [];
  for (const isInterrupted of [false, true]) {
    const { app } = await openTab();
    const playground = face(() => app);
    animate(app);
    // The animation then cannot end by itself.
    vi.stubGlobal('dynamoAnimations', isInterrupted ? 'hold' : 'skip');
    const step = playground.next();
    if (isInterrupted) {
      await vi.waitFor(() => expect(app.playback.player.playing).toBe(true), SOON);
      await interrupt(app);
    }
    expect(await step).toBe(true);
    app.playback.player.stop();
    digests.push(await playground.digest());
  }
  expect(digests[1]).toBe(digests[0]);
});
