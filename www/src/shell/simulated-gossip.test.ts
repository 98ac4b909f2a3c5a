/** The picture of gossip in Explore: its pace, the clicker, links, and the way there. */

import { afterEach, expect, test, vi } from 'vitest';
import storedFailure from '../../../tests/fixtures/gossip-failure.json' with { type: 'json' };
import { flawsOf } from '../features/gossip/claims.test-support';
import { sentenceOf } from '../features/gossip/words';
import { SILENT_FAILURE } from '../features/shop/silent-failure';
import { Storyteller } from '../features/stories/stories';
import { simulatedPort } from '../ports/simulated/port';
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

test('after a kill it follows that node: its last heartbeat, the suspicions, and its return', async () => {
  const { app, play, gossip, stories, text } = await explore();
  await play(5_300);
  await play(10_000, kill('H'));
  await stories.followGossip();
  const said = [];
  while ((await pass()) && stories.isOpen && said.push(text()) < 60) {
    expect(flawsOf(gossip.player.frame)).toEqual([]);
    gossip.clicker().next();
  }
  expect(said.join('\n')).toMatch(
    /^Before it stops, H.*by gossip.*All 11 heard.*timed out.*Each decides.*H is back.*No node suspects H\.$/s,
  );
  expect(app.run.snap.state.nodes.H.state).toBe('up');
});

test('a link opens the same frame of a failure, and the replay ends if a script restarts its node', async () => {
  const { app, play, gossip, stories, text } = await explore();
  await play(5_300);
  await play(3_000, kill('H'));
  await stories.followGossip({ about: 'H' });
  const links = [];
  while ((await pass()) && gossip.player.frame.at_ms < 10_000) {
    links.push([JSON.stringify(await runOf(app)), gossip.player.frame]);
    stories.move(1);
  }
  for (const [json, frame] of links) {
    const link = JSON.parse(json);
    await openRun(app, link, link.subject);
    await stories.reopen(link.story);
    await pass(5_000);
    expect(gossip.player.frame).toEqual(frame);
  }
  await app.actions.command(restart('H'));
  await pass(500);
  expect(text()).toMatch(/^H is back/);
}, 60_000);

test('one button lets gossip find a dead node, and the shoppers return, also after a reload', async () => {
  const { app, play, gossip, stories, text } = await explore();
  const panels = simulatedShop(app, null, () => {})();
  const rate = () => shoppersOf(app.run.actions).requests_per_second;
  const situation = () => simulatedPort(app).situation();
  await play(5_000);
  panels.things.choose(SILENT_FAILURE, situation());
  await panels.prompt().offer.act();
  await pass();
  const link = JSON.parse(JSON.stringify(await runOf(app)));
  expect([rate(), text()]).toEqual([0, expect.stringMatching(/^Before it stops, E/)]);
  await openRun(app, link, link.subject);
  await stories.reopen(link.story);
  await pass();
  gossip.player.toggle();
  await pass(60_000);
  await app.session.pull();

  const causes = gossip.player.frame.audience.map(({ suspicion }) => suspicion.isTimeout);
  const old = causes.filter((isTimeout) => !isTimeout).length;
  expect(old).toBeGreaterThan(causes.length / 2);
  expect(text()).toMatch(`${old} nodes suspect E because the number is too old`);
  expect(situation().report.outcomes.changes.failed).toBe(0);
  const result = `${old} nodes suspected E because gossip brought no newer heartbeat`;
  expect(panels.things.results.get(SILENT_FAILURE.title)).toMatch(result);

  await stories.leave();
  await pass();
  expect(rate()).toBe(30);
}, 60_000);

test('the main button leads from the first kill to that thing, and on to the next', async () => {
  const { app, play, gossip, stories } = await explore();
  const panels = simulatedShop(app, null, () => {})();
  const press = async (label) => {
    expect(panels.prompt().offer.label).toBe(label);
    await panels.prompt().offer.act();
    await pass();
  };
  await play(6_000, kill('E'));
  await play(30_000, restart('E'));
  await press('Next thing to try');
  await press('Stop the traffic and kill E');
  await pass(60_000);
  await app.session.pull();
  await gossip.offers(gossip.player.frame).at(-1).act();
  await pass();
  expect(shoppersOf(app.run.actions).requests_per_second).toBe(30);
  await stories.leave();
  expect(panels.prompt().text).toMatch(/^E is down\. \d+ nodes suspected E because gossip/);
  await press('Restart E');
  await play(30_000);
  await press('Next thing to try');
  expect(panels.prompt().offer.label).toBe('Switch East off');
}, 60_000);

test('a stored picture of a failure opens', async () => {
  const { play, stories, text } = await explore();
  await play(5_000);
  await play(3_000, kill('E'));
  await stories.reopen(storedFailure);
  await pass();
  expect(text()).toMatch(/^Before it stops, E raises/);
  expect(stories.bookmark()).toMatchObject(storedFailure);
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
