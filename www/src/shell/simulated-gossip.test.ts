/** The picture of gossip in Explore: its pace, the clicker, links, and the way there. */

import { afterEach, expect, test, vi } from 'vitest';
import { sentenceOf } from '../features/gossip/words';
import { Storyteller } from '../features/stories/stories';
import { pausedShop } from '../state/paused-shop.test-support';
import { openRun, runOf } from '../state/share';
import { shoppersOf } from '../state/shop/traffic';
import { kill, restart } from '../state/shop.test-support';
import { simulatedGossip } from './simulated-gossip';
import { simulatedShop } from './simulated-shop';

afterEach(() => vi.unstubAllGlobals().useRealTimers());

const pass = (ms = 200) => vi.advanceTimersByTimeAsync(ms);

async function explore() {
  const { app, play } = await pausedShop();
  const gossip = simulatedGossip(app, () => stories.leave());
  const stories = new Storyteller(app, { find: async () => null, gossip });
  app.ui.stories = stories;
  vi.useFakeTimers();
  // The engine yields between its calls, which must not need the clock.
  const later = setTimeout;
  vi.stubGlobal('setTimeout', (work, ms) => (ms ? later(work, ms) : queueMicrotask(work)));
  return { app, play, gossip, stories, text: () => sentenceOf(gossip.player.frame) };
}

test('it plays, stands still when paused, steps both ways, and shows a kill at once', async () => {
  const { app, gossip, stories, text } = await explore();
  await stories.followGossip({ about: 'B' });
  await pass(6_000);
  gossip.player.toggle();
  const [{ frame }, { now }] = [gossip.player, app.run.frame];
  await pass(60_000);
  expect([gossip.player.frame, app.run.frame.now]).toEqual([frame, now]);
  const counts = [];
  for (const by of [-1, -1, -1, 1, 1, 1]) {
    stories.move(by);
    await pass();
    counts.push(gossip.player.frame.hearings.length - 1);
  }
  expect(counts).toEqual([1, 0, 0, 1, 2, 3]);
  await app.actions.act(kill('B'));
  await pass();
  expect(text()).toMatch(/^B is down/);
  await app.playback.seek(0);
  expect(stories.isOpen).toBe(false);
});

test('a clicker alone leads through a heartbeat, a kill and a restart, back to the shop', async () => {
  const { app, gossip, stories, text } = await explore();
  app.playback.play();
  await stories.followGossip();
  const said = [];
  while ((await pass()) && stories.isOpen && said.push(text()) < 60) gossip.clicker().next();
  expect(said.join('\n')).toMatch(
    /^E raises.*All 11 heard.*E is down.*Each decides.*E is back.*No node suspects E\.$/s,
  );
  expect([stories.isOpen, app.playback.player.playing]).toEqual([false, true]);
});

test('after a timeout it offers to stop the traffic, which returns with the shop', async () => {
  const { app, play, gossip, stories } = await explore();
  await play(6_000, kill('E'));
  await stories.followGossip();
  await pass();
  const rates = [];
  for (const act of [gossip.offers(gossip.player.frame).at(-1).act, () => stories.leave()]) {
    act();
    await pass();
    rates.push(shoppersOf(app.run.actions).requests_per_second);
  }
  expect(rates).toEqual([0, 30]);
});

test('stepping back stays with the node that is followed', async () => {
  const { gossip, stories, text } = await explore();
  for (const about of ['E', 'C']) {
    await stories.followGossip({ about });
    await pass(6_000);
  }
  while (!gossip.player.isAtFirst) stories.move(-1);
  expect(text()).toMatch(/^C raises/);
});

test('a link opens the sender’s frame, paused, and a kill there is shown at once', async () => {
  const { app, gossip, stories, text } = await explore();
  const links = [];
  const step = async (...moves) => {
    for (const move of moves) {
      await (typeof move === 'number' ? stories.move(move) : app.actions.act(move));
      await pass();
      links.push([JSON.stringify(await runOf(app)), gossip.player.frame]);
    }
  };
  await app.playback.seek(2_000);
  await stories.followGossip({ about: 'B' });
  await pass();
  await step(1, 1, 1, -1, kill('B'), 1, 1, restart('B'), 1, 1, 1, 1, 1, 1, 1, -1, -1);
  for (const [json, frame] of links.reverse()) {
    const link = JSON.parse(json);
    await openRun(app, link, link.subject);
    await stories.reopen(link.story);
    await pass(10_000);
    expect([gossip.player.frame, gossip.player.isPlaying]).toEqual([frame, false]);
  }
  gossip.clicker().next();
  gossip.player.showPresent();
  await app.actions.act(kill('B'));
  await pass();
  expect(text()).toMatch(/^B is down/);
  const damaged = { is: 'gossip', about: 'B', position: null };
  await stories.reopen({ query: damaged, at_ms: 0, step: 0 });
  expect(app.ui.notice).toContain('damaged');
}, 60_000);

test('a link of release 0.8 opens the replay of its news, and a bookmark keeps its format', async () => {
  const { app, play, gossip, stories, text } = await explore();
  await app.playback.seek(5_000);
  await play(9_000, { join: { name: 'M', zone: 'West', via: 'D' } });
  const sample = {
    query: { is: 'gossip', about: 'M', replay: { kind: 'join', from_ms: 5000.000001 } },
    at_ms: 0,
    step: 0,
  };
  for (const bookmark of [{ query: { is: 'news' }, at_ms: 6_000, step: 2 }, sample]) {
    await stories.reopen(bookmark);
    await pass(60_000);
    expect([stories.bookmark(), gossip.player.isPlaying]).toMatchObject([sample, false]);
    expect(text()).toMatch(/^All 12 heard it/);
    await stories.leave();
  }
  const position = { from_ms: 5000.000001, at_ms: 5000.000001, phase: 'opening', heard: 1 };
  await stories.reopen({ ...sample, query: { ...sample.query, position } });
  await pass(60_000);
  expect([gossip.player.frame.phase, gossip.player.isPlaying]).toEqual(['opening', false]);
  await stories.leave();
  await stories.reopen({ ...sample, query: { is: 'gossip', replay: null } });
  expect([stories.isOpen, app.ui.notice]).toEqual([false, expect.stringContaining('damaged')]);
});

test('after a kill, the main button offers a write and then detection, each once', async () => {
  for (const way of ['take', 'ignore']) {
    const { app, play, gossip, stories } = await explore();
    const panels = simulatedShop(app, null, () => {})();
    // Nothing was offered during this kill, as behind the picture of gossip.
    await play(100, kill('A'));
    await play(20_000, restart('A'));
    await play(1_000, kill('G'));
    expect(panels.prompt().offer.label).toBe('Kill H too');
    expect(panels.prompt().undos.map(({ label }) => label)).toEqual(['Restart G']);
    await panels.prompt().offer.act();
    await play(1_000);
    const seen = [];
    while (panels.prompt().undos[0] && way === 'take') {
      panels.prompt().offer.act();
      await pass();
      seen.push(stories.story ? 'write' : gossip.topic?.about);
      await stories.leave();
    }
    expect(seen).toEqual(way === 'take' ? ['write', expect.stringMatching(/^[GH]$/)] : []);
    await play(20_000, restart('G'), restart('H'));
    await play(1_000, kill('E'));
    expect(panels.prompt().offer.label).toBe(way === 'ignore' ? 'Who noticed?' : 'Restart E');
  }
}, 60_000);
