/** Runs the shop on the real simulator, and checks the panel's words against the nodes' stores. */

import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import type { Snapshot } from '../../engine/protocol';
import { offersFor } from '../../ports/simulated/repairs';
import { situationOf } from '../../ports/simulated/situation';
import { percent } from '../../state/shop/outcomes';
import { type Config, SHOP, withPlacement } from '../../state/shop/scenario';
import type { Situation } from '../../state/shop/situation';
import { kill, randomCommand, randomSettings, restart, STOP } from '../../state/shop.test-support';
import { openShop, replay } from '../../state/shop-runs';
import { openApp } from '../../state/test-engine';
import { caption, headline, reason } from '../../ui/shop/health-words';
import { incidentSteps, repairNote } from '../../ui/shop/incident-steps';
import { outcomeWords, periodOf } from '../../ui/shop/outcomes-words';

const stepsOf = (situation: Situation) =>
  incidentSteps(situation, null).map(
    ({ state, title, details }) => `${state} ${title}: ${details}`,
  );

async function shop(settings: Config = {}) {
  const app = await openApp();
  await openShop(app, settings);
  await app.playback.pause();
  const situation = () => situationOf(app.run) as Situation;
  const pass = (ms: number) => app.playback.seek(app.run.frame.now + ms);
  const act = async (...commands: object[]) => {
    for (const command of commands) await app.actions.command(command);
  };
  const status = () => Object.values(headline(situation())).slice(0, 2).filter(Boolean).join(', ');
  const offers = () => offersFor(app, situation());
  return { app, situation, pass, act, status, offers };
}

test('a kill degrades the ring, and its recovery stays on the panel', async () => {
  const { app, situation, pass, act, status, offers } = await shop();
  expect([status(), stepsOf(situation())]).toEqual(['Healthy', []]);
  await act(kill('E'));
  await pass(13_000);
  await act(STOP);
  await pass(1000);
  const hints = situation().report.health.hints;
  expect([status(), reason(situation())]).toEqual(['Degraded', 'E is down.']);
  expect(caption(situation())).toBe('F, G and H store hinted replicas for E.');
  expect(stepsOf(situation())).toEqual([
    'done E went down: 14 s ago',
    'done The nodes noticed: 11 of 11 suspect E',
    `current Hints wait: ${hints}, on F, G and H`,
    'later E catches up: after a restart',
  ]);
  const intact = Object.keys(app.run.snap.state.nodes.E.keys).length - hints;
  expect(repairNote(situation())).toBe(
    `Of the ${intact + hints} carts short of a replica, ${intact} have all their writes on the node that is down. No cart needs repair.`,
  );
  expect(offers().map(({ label }) => label)).toEqual(['Restart E', 'Remove E for good']);
  await offers()[0]?.act();
  expect([status(), reason(situation())]).toEqual(['Recovering', 'E restarted with its disk.']);
  expect(stepsOf(situation())[3]).toBe(`current E catches up: 0 of ${hints} hints delivered`);
  await pass(600_000);
  expect(status()).toBe('Recovered');
  expect(stepsOf(situation())).toEqual([
    'done E went down: for 14 s',
    'done The nodes noticed: 11 of 11 nodes',
    `done Hints waited: ${hints}, on F, G and H`,
    `done E caught up: ${hints} hints delivered`,
  ]);
});

test.each([{}, { anti_entropy: false, read_repair: false }])(
  'a recovery is timed from the restart, and counts every cart, also the second time (%o)',
  async (settings) => {
    const { app, situation, pass, act, status } = await shop(settings);
    for (const node of 'EJ') {
      await act(kill(node, 'lose'));
      await pass(4000);
      expect(headline(situation()).time).toBe('for 4.0 s');
      const { hinted, under_replicated } = situation().report.health.keys;
      expect(stepsOf(situation())[2]).toContain(` ${under_replicated} carts need repair`);
      await act(restart(node));
      const restarted = app.run.frame.now;
      while (status() !== 'Recovered') await pass(1000);
      const [, minutes = 0, seconds] =
        /^in (?:(\d+) min )?([\d.]+) s$/.exec(headline(situation()).time) ?? [];
      const late = (app.run.frame.now - restarted) / 1000 - Number(minutes) * 60 - Number(seconds);
      expect(late > -0.11 && late < 1.01, `${late} s`).toBe(true);
      const [, repaired] = /refilled .*?(\d+) carts repaired/.exec(stepsOf(situation())[3]);
      // A node that still suspects the replica may leave a hint that brings the whole cart.
      const laterHints = situation().report.recovery.hints_delivered - hinted;
      expect(under_replicated - Number(repaired)).toSatisfy((n) => n >= 0 && n <= laterHints);
    }
  },
);

test.each([{ slow: { node: 'E', factor: 20 } }, { network: { loss: 0.02 } }])(
  'a steady fault has a steady status and caption (%o)',
  async (fault) => {
    const { situation, pass, act, status } = await shop();
    await act(fault);
    const [shown, underlying] = [new Set(), new Set()];
    for (let second = 1; second <= 20; second++) {
      shown.add(`${status()} ${reason(situation())} ${caption(situation())}`);
      underlying.add(situation().report.health.status);
      await pass(1000);
      expect(headline(situation())).toMatchObject({ word: 'Impaired', time: `for ${second}.0 s` });
    }
    expect([shown.size, underlying.size]).toEqual([1, 2]);
    await act({ heal: {} });
    await pass(15_000);
    expect(`${status()} ${headline(situation()).time}`).toMatch(/^Recovered in \d\.\d s$/);
  },
);

test('a loss is named in the same line as the recovery', async () => {
  const { situation, pass, act, status } = await shop();
  await act(...[...'BCD'].map((node) => kill(node, 'lose')), { heal: {} });
  await pass(90_000);
  const { keys, lost } = situation().report;
  const between = keys.filter(({ angle }) => angle > 0.001 && angle < 1 / 12).map(({ key }) => key);
  expect(lost.map(({ key }) => key).sort()).toEqual(between.sort());
  expect(status()).toBe(`Recovered, ${between.length} carts lost`);
  await act(kill('H'), restart('H'));
  await pass(15_000);
  expect(caption(situation())).toMatch(/^Every surviving cart has its 3 replicas again/);
});

test('a join is headed as rebalancing, unless a node has failed too', async () => {
  const { situation, pass, act } = await shop();
  const title = () => headline(situation()).title;
  await act({ join: { name: 'M', via: 'A', zone: 'East' } });
  await pass(100);
  expect(title()).toBe('Rebalancing');
  await pass(60_000);
  expect(title()).toBe('Rebalanced');
  await act(kill('E'), { join: { name: 'N', via: 'A', zone: 'East' } });
  await pass(13_000);
  await act(restart('E'));
  await pass(60_000);
  expect(title()).toBe('Recovered');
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

test.each([...Array(12).keys()])('the words agree with the nodes (seed %i)', async (seed) => {
  const rng = new Rng(`health ${seed}`);
  const { app, situation, pass, act, offers } = await shop();
  const settings = randomSettings(rng);
  await app.actions.load({ ...SHOP, config: settings });
  const snaps = [app.run.snap as Snapshot];
  for (let round = 0; round < 12; round++) {
    await pass(rng.pick([100, 700, 3000, 20_000]) ?? 0);
    const snap = app.run.snap as Snapshot;
    const now = situation();
    const rows = [incidentSteps(now, snap.news ?? null), repairNote(now)];
    const words = JSON.stringify([headline(now), reason(now), caption(now), rows]);
    expect(words).not.toMatch(/undefined|null|NaN|Infinity|[ "]-\d|\b1 \w+s\b(?<!ss)| {2}/);
    for (const [, part, whole] of words.matchAll(/(\d+) of (\d+)/g))
      expect(Number(part), words).toBeLessThanOrEqual(Number(whole));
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
    snaps.push(snap);
    const began_ms = app.run.incident?.from_ms ?? 0;
    checkOutcomes(now, snaps.findLast((one) => one.now <= began_ms) as Snapshot, snap, settings);
    const command = randomCommand(rng, snap);
    await act(command);
  }
});

/** Recomputes the figures of “What shoppers saw” from the run's counters. */
function checkOutcomes(
  situation: Situation,
  atFault: Snapshot,
  snap: Snapshot,
  { versioning }: Config,
) {
  const since = (name: string) =>
    (snap.state.counters[name] ?? Number.NaN) - (atFault.state.counters[name] ?? Number.NaN);
  const { outcomes } = situation.report;
  const words = outcomeWords(outcomes, periodOf(situation), true);
  const lines = [...words.reads, ...words.others].map(({ count, text }) => `${count} ${text}`);
  lines.push(...words.figures.map(({ value, text }) => `${value} ${text}`));
  const text = [words.summary, ...lines, words.afterLoss, ...words.notes]
    .join('\n')
    .replaceAll(',', '');
  const shown = (label: string) => Number(new RegExp(`(\\d+) ${label}`).exec(text)?.[1] ?? 0);
  const failed = since('requests_refused') + since('requests_timed_out');
  const stale = shown('stale: an old') + shown('stale: no cart');
  const reads = since('gets_answered');
  expect(text).toContain(`\n${failed} of ${failed + reads + since('puts_acknowledged')} request`);
  expect(
    [shown('reads? answered'), shown('the current') + shown('siblings'), shown('bought')],
    text,
  ).toEqual([reads, reads - stale, since('items_returned')]);
  // The counter takes the versioning's word for what a writer has seen, and only dots are exact.
  const hidden = stale - since('stale_reads');
  expect(versioning === 'dotted' ? hidden === 0 : hidden >= 0, text).toBe(true);
  expect(shown('acknowledged')).toBe(since('puts_acknowledged'));
  expect(text).toContain(
    `\n${percent({ part: stale - shown('lacked only'), whole: reads })} stale reads`,
  );
  // Every cart has a write, so only a stale read finds none, once the carts are filled.
  const found = ({ state }: Snapshot) => state.load?.versions.reduce((a, b) => a + b) ?? 0;
  expect(shown('stale: no cart')).toBeLessThanOrEqual(reads - found(snap) + found(atFault));
  expect(shown('siblings')).toBeLessThanOrEqual(since('siblings_seen'));
  expect(shown('siblings') + shown('stale: an old')).toBeGreaterThanOrEqual(since('siblings_seen'));
  expect([shown('writes? lost'), shown('lacked only')]).toEqual([
    outcomes.writes_lost,
    outcomes.reads_after_loss,
  ]);
  for (const [what, latency] of [
    ['Reads', outcomes.read_latency],
    ['Writes', outcomes.write_latency],
  ] as const) {
    const [, median, p99] =
      new RegExp(`${what}: median <?(\\d+) ms 99% in <?(\\d+) ms`).exec(text) ?? [];
    const exact =
      latency && [latency.median_ms, latency.p99_ms].map((ms) => `${Math.max(1, Math.round(ms))}`);
    expect([median, p99]).toEqual(exact ?? [undefined, undefined]);
  }
  const [, minutes = 0, seconds = 0] = / at (?:(\d+) min )?([\d.]+) s$/.exec(words.summary) ?? [];
  const early = atFault.now / 1000 - Number(minutes) * 60 - Number(seconds);
  expect(early > -0.001 && early < (minutes ? 1 : 0.1), words.summary).toBe(true);
}
