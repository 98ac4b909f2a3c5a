/** Runs the shop on the real simulator, and checks the panel's words against the nodes' stores. */

import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import type { Snapshot } from '../../engine/protocol';
import { type Config, openShop, replay, SHOP, withPlacement } from '../../state/shop';
import { openApp } from '../../state/test-engine';
import { gossip, handoff, repair } from '../../ui/health-progress';
import { caption, headline, reason, type Situation } from '../../ui/health-words';
import { hintOf, writeSteps } from './follow-steps';
import { offersFor } from './offers';
import { situationOf } from './situation';
import { TASKS } from './tasks';

async function shop(settings: Config = {}) {
  const app = await openApp();
  await openShop(app, settings);
  await app.playback.pause();
  const situation = () => situationOf(app.run) as Situation;
  const pass = (ms: number) => app.playback.seek(app.run.frame.now + ms);
  const act = async (...commands: object[]) => {
    for (const command of commands) await app.actions.command(command);
  };
  const config = () => app.run.source.config ?? {};
  const done = () => TASKS.flatMap((task, i) => (task.result(situation(), config()) ? i + 1 : []));
  const status = () => Object.values(headline(situation())).slice(0, 2).filter(Boolean).join(', ');
  const offers = () => offersFor(app, situation().report.health);
  return { app, situation, pass, act, done, status, offers };
}

const kill = (node: string, disk = 'keep') => ({ crash: { node, disk } });
const restart = (node: string) => ({ restart: { node } });
const HALVES = { cut: { from: [...'ABCDEF'], to: [...'GHIJKL'] } };
const STOP = { shop: { carts: 120, requests_per_second: 0 } };

test('a kill degrades the ring, and its recovery stays on the panel', async () => {
  const { situation, pass, act, done, status, offers } = await shop();
  expect([status(), done()]).toEqual(['Healthy', []]);
  await act(kill('E'));
  await pass(8000);
  const hints = situation().report.health.hints;
  expect([status(), reason(situation()), done()]).toEqual(['Degraded', 'E is down.', []]);
  expect(caption(situation())).toBe('F, G and H store hinted replicas for E.');
  expect(handoff(situation()).text).toBe(`${hints} hints waiting`);
  expect(offers().map(({ label }) => label)).toEqual(['Restart E', 'Remove E for good']);
  await act(STOP);
  await offers()[0]?.act();
  expect([status(), reason(situation())]).toEqual(['Recovering', 'E restarted with its disk.']);
  await pass(600_000);
  expect([status(), done()]).toEqual(['Recovered', [1]]);
  expect(handoff(situation()).text).toBe(`${hints} hints delivered`);
});

test('each thing to try is ticked by its own run and by no other', async () => {
  const runs: [Config, object[], object[], number[]][] = [
    [{}, [kill('E', 'lose')], [restart('E')], [2]],
    [{}, [...'BCD'].map((node) => kill(node, 'lose')), [{ heal: {} }], [3]],
    [{}, [HALVES], [{ heal: {} }], []],
    [{ versioning: 'last-write-wins' }, [HALVES], [{ heal: {} }], [4]],
    [{ quorum: 'strict' }, [kill('E'), kill('F')], [], [5]],
    [{ quorum: 'strict' }, [HALVES], [{ heal: {} }], []],
  ];
  for (const [settings, faults, ends, expected] of runs) {
    const { pass, act, done } = await shop(settings);
    await act(...faults);
    await pass(15_000);
    await act(...ends);
    await pass(60_000);
    expect(done(), JSON.stringify([settings, faults])).toEqual(expected);
  }
});

test('a loss is named in the same line as the recovery', async () => {
  const { situation, pass, act, status } = await shop();
  await act(...[...'BCD'].map((node) => kill(node, 'lose')), { heal: {} });
  await pass(90_000);
  const { keys, lost } = situation().report;
  const between = keys.filter(({ angle }) => angle > 0.001 && angle < 1 / 12).map(({ key }) => key);
  expect(lost.map(({ key }) => key).sort()).toEqual(between.sort());
  expect(status()).toBe(`Recovered, ${between.length} carts lost`);
});

test('if nothing can finish a recovery, the panel offers a replay with what can', async () => {
  const { app, situation, pass, act, status, offers } = await shop({ anti_entropy: false });
  await act(STOP, kill('E', 'lose'), restart('E'));
  await pass(60_000);
  const { now } = app.run.frame;
  expect(status()).toBe('Degraded');
  expect(reason(situation())).toMatch(/^Anti-entropy is off, so \d+ carts stay short/);
  expect(offers().map(({ label }) => label)).toEqual(['Replay with anti-entropy']);
  await replay(app, { ...app.run.source.config, anti_entropy: true });
  await app.playback.pause();
  await app.playback.seek(now);
  expect(status()).toBe('Recovered');
  expect(app.past.branches.others[0]?.name).toBe('A busy shop, anti entropy off');
});

test('virtual nodes spread the hints of the same kill, and a join survives both ways', async () => {
  const { app, situation, pass, act } = await shop();
  await act({ join: { name: 'M', tokens: [195] } }, kill('C'));
  await pass(30_000);
  const holders = [situation().report.hints.length];
  for (const isVirtual of [true, false]) {
    await replay(app, withPlacement(app.run.source.config ?? {}, isVirtual));
    await app.playback.pause();
    await app.playback.seek(30_500);
    holders.push(situation().report.hints.length);
    expect(app.run.snap?.ring.nodes).toHaveLength(13);
  }
  expect(holders[1]).toBeGreaterThan(5);
  expect([holders[0], holders[2]]).toEqual([3, 3]);
});

function randomSettings(rng: Rng): Config {
  const n = 1 + rng.below(4);
  const isOn = () => rng.below(3) > 0;
  return {
    ...withPlacement(SHOP.config ?? {}, rng.below(3) === 0),
    ...{ n, r: 1 + rng.below(n), w: 1 + rng.below(n) },
    quorum: rng.pick(['sloppy', 'sloppy', 'strict', 'primaries']),
    versioning: rng.pick(['dotted', 'vector-clock', 'record-clock', 'last-write-wins']),
    coordination: rng.pick(['server', 'client']),
    failure_detection: rng.pick(['gossip', 'local']),
    read_repair: rng.pick([true, false, 'blocking']),
    hinted_handoff: isOn(),
    anti_entropy: isOn(),
    write_buffer: rng.pick([0, 0, 50]),
  };
}

function randomCommand(rng: Rng, { state }: Snapshot): object {
  const names = Object.keys(state.nodes);
  const [node = 'A', ...others] = rng.shuffled(names);
  const down = names.find((name) => state.nodes[name]?.state === 'crashed') ?? node;
  return rng.pick([
    ...[kill(node), kill(node, 'lose'), restart(down), restart(down), { heal: {} }, { heal: {} }],
    ...[{ cut: { from: [node], to: others } }, { leave: { node } }, { pause: { node } }],
    ...[{ slow: { node, factor: 20 } }, { disk: { node, is: 'full' } }],
  ]) as object;
}

test.each([...Array(12).keys()])('the words agree with the nodes (seed %i)', async (seed) => {
  const rng = new Rng(`health ${seed}`);
  const { app, situation, pass, act, offers } = await shop();
  await app.actions.load({ ...SHOP, config: randomSettings(rng) });
  for (let round = 0; round < 12; round++) {
    await pass(rng.pick([100, 700, 3000, 20_000]) ?? 0);
    const snap = app.run.snap as Snapshot;
    const now = situation();
    const rows = [gossip(now, snap.news ?? null), handoff(now), repair(now)];
    const words = JSON.stringify([headline(now), reason(now), caption(now), rows]);
    expect(words).not.toMatch(/undefined|null|NaN|Infinity|[ "]-\d|\b1 \w+s\b(?<!ss)| {2}/);
    for (const { done } of rows) expect(done >= 0 && done <= 1, words).toBe(true);
    const nodes = Object.entries(snap.state.nodes);
    const members = nodes.filter(
      ([name]) => !snap.ring.changes?.some((one) => one.node === name && one.change === 'left'),
    );
    for (const [name, { state }] of members) {
      if (state === 'up') expect(reason(now)).not.toContain(`${name} is down`);
      else expect(headline(now).word, words).toBe('Degraded');
    }
    const { outstanding } = now.report.health;
    if (headline(now).word === 'Degraded' && !outstanding.missing_members) {
      expect(offers(), words).not.toEqual([]);
    }
    if (headline(now).word === 'Recovered') {
      for (const { key } of now.report.keys.filter(({ state }) => state !== 'lost')) {
        expect(members.filter(([, { keys }]) => key in keys).length).toBeGreaterThanOrEqual(now.n);
      }
    }
    await checkTrace(app, now);
    await act(randomCommand(rng, snap));
  }
});

/** Runs the traced write, and checks that the nodes do what its steps say. */
async function checkTrace(app: Awaited<ReturnType<typeof openApp>>, { name }: Situation) {
  const trace = await app.session.ask('traceWrite', {});
  if (!trace) return;
  const steps = writeSteps(trace, app.run.snap?.ring.w ?? 0, name);
  const times = steps.map(({ at_ms }) => at_ms);
  const story = steps.map(({ text }) => text).join('\n');
  expect(times, story).toEqual([...times].sort((a, b) => a - b));
  expect(story).not.toMatch(/undefined|null|NaN| {2}|: \./);
  app.ui.select({ tab: 'key', key: trace.key });
  for (const { at_ms, text } of steps) {
    await app.playback.seek(at_ms + 1e-4);
    const { state, key } = app.run.snap as Snapshot;
    const [, coordinator = '', skipped = ''] = /^(\w) suspects (.+), and skips/.exec(text) ?? [];
    for (const node of skipped.match(/\b[A-L]\b/g) ?? []) {
      expect(state.nodes[coordinator]?.suspects, story).toContain(node);
    }
    const hint = hintOf(trace);
    if (hint && text.startsWith(`${name(hint.holder)} stores a hinted`)) {
      expect(key?.holders, story).toContainEqual(
        expect.objectContaining({ node: hint.holder, hint_for: hint.target }),
      );
    }
  }
}

test('the next affected write skips a suspected replica, and leaves a hint', async () => {
  const { app, pass, act } = await shop();
  expect(await app.session.ask('traceWrite', {})).toBeNull();
  await act(kill('E'));
  await pass(15_000);
  const trace = await app.session.ask('traceWrite', {});
  if (!trace) throw new Error('no write is affected');
  const story = writeSteps(trace, 2, (node) => app.run.nodeName(node)).map(({ text }) => text);
  expect(story.join('\n')).toMatch(
    /writes .* to cart-\d+.*\n.*preference list.*E.*\n\w suspects E, and skips it/,
  );
  expect(story).toContainEqual(
    expect.stringMatching(/^[FGH] stores a hinted replica .* reach E\.$/),
  );
  expect(story).toContainEqual(expect.stringMatching(/^\w and \w acknowledged .* \(W = 2\)/));
});
