/** The shop's capacity on the real simulator, and what the page says about it. */

import { beforeAll, describe, expect, test } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { simulatedPort } from '../../ports/simulated/port';
import { situationOf } from '../../ports/simulated/situation';
import { pausedShop } from '../../state/paused-shop.test-support';
import { servedRequests } from '../../state/shop/outcomes';
import { RUSH, SHOP, withPlacement } from '../../state/shop/scenario';
import { servedShare } from '../../state/shop/traffic';
import { EAST_CUT_OFF, kill, traffic } from '../../state/shop.test-support';
import { replay } from '../../state/shop-runs';
import { headline } from '../../ui/shop/health-words';
import { incidentSteps } from '../../ui/shop/incident-steps';
import { scalingResult } from './rush-words';
import { growth, shrinkage } from './scaling';
import { sentenceOf } from './words';

const SEEDS = process.env.ALL_SEEDS ? 20 : 2;
const SLOW = 600_000;

beforeAll(() => pausedShop().then(() => {}));

/** Runs phases of `[command, seconds to settle, seconds to count]`. Returns means over the seeds. */
function measure(profile, phases) {
  const means = phases.map(() => ({
    served: 0,
    share: 0,
    failures: 0,
    failedChanges: 0,
    inputs: 0,
  }));
  for (let seed = 0; seed < SEEDS; seed++) {
    const config = { ...SHOP.config, profile };
    const sim = Sim.withoutHistory(JSON.stringify({ ...SHOP, seed: `rush-${seed}`, config }));
    sim.monitorHealth();
    let now = 0;
    const pass = (seconds) => {
      now += 1000 * seconds;
      sim.seek(now);
      return sim.glance().counters.messages_delivered;
    };
    pass(3);
    expect(sim.healthReport()).toMatchObject({
      recovery: null,
      health: { keys: { replicated: 120 } },
    });
    for (const [i, [command, settling, seconds]] of phases.entries()) {
      const shop = {
        ring: sim.ring(),
        running: sim.ring().nodes.map(({ index }) => index),
        actions: [],
        report: sim.healthReport(),
      };
      const commands = command === growth ? growth(shop).commands : [command];
      sim.commands(commands.map((one) => JSON.stringify(one)));
      const before = pass(settling);
      sim.resetOutcomes();
      const messages = pass(seconds) - before;
      const { reads, writes, changes } = sim.outcomes();
      const served =
        reads.current + reads.siblings + reads.stale + reads.missing + writes.acknowledged;
      means[i].served += served / seconds / SEEDS;
      const { part, whole } = servedRequests(sim.outcomes());
      means[i].share += part / whole / SEEDS;
      means[i].failures += reads.failed + writes.failed;
      means[i].failedChanges += changes.failed / (changes.failed + changes.acknowledged) / SEEDS;
      means[i].inputs += (1 + messages / served) / SEEDS;
    }
    expect(sim.healthReport()).toMatchObject({ lost: [], discarded: [] });
    sim.free();
  }
  if (process.env.ALL_SEEDS) console.table(means);
  return means;
}

describe.each(['paper', 'production'])('in the profile %s', (profile) => {
  test(
    'the ring serves up to its limit, stays there, and is well after the rush',
    () => {
      const [half, full, rush, double, after] = measure(profile, [
        ...[108, 215, RUSH, 2 * RUSH].map((rate) => [traffic(rate), 3, 15]),
        [traffic(30), 5, 10],
      ]);
      const limit = (12 * 1000) / SHOP.config.service_ms / full.inputs;
      expect(half.failedChanges).toBeLessThanOrEqual(0.005);
      expect(rush.served).toBeGreaterThan(0.9 * limit);
      expect(rush.served).toBeLessThan(1.05 * limit);
      expect(double.served).toBeGreaterThan(0.85 * Math.max(full.served, rush.served));
      expect(after.failures).toBe(0);
    },
    SLOW,
  );

  test(
    'every three nodes serve more',
    () => {
      const sizes = measure(profile, [[traffic(RUSH), 3, 15], ...Array(4).fill([growth, 5, 15])]);
      for (const [i, larger] of sizes.slice(1).entries()) {
        expect(larger.failedChanges).toBeLessThan(sizes[i].failedChanges);
        // Near the offered rate, the gain is smaller than the noise of two seeds.
        if (SEEDS > 2 || i < 2) expect(larger.served).toBeGreaterThan(sizes[i].served);
      }
    },
    SLOW,
  );

  test('a node that is three times slower lengthens the tail, and hardly the median', async () => {
    const { app, play } = await pausedShop({ profile });
    await play(30_000);
    const usual = app.run.snap.health.outcomes.write_latency;
    await play(30_000, { slow: { node: 'E', factor: 3 } });
    const { write_latency: slow, changes } = app.run.snap.health.outcomes;
    expect(slow.p99_ms / usual.p99_ms).toBeGreaterThan(1.4);
    expect(slow.median_ms / usual.median_ms).toBeLessThan(1.1);
    expect(changes.failed).toBeLessThan(4);
  });

  test(
    'a ring that doubles at once absorbs the rush',
    () => {
      const phases = [[traffic(RUSH), 0, 10], ...Array(3).fill([growth, 0, 0.2]), [growth, 20, 14]];
      expect(measure(profile, phases).at(-1).failedChanges).toBeLessThanOrEqual(0.03);
    },
    SLOW,
  );
});

test('the result agrees with the counts of requests, and with what the new nodes store', async () => {
  const { app, play } = await pausedShop();
  const [{ run }, situation] = [app, () => situationOf(app.run)];
  await play(10_000, traffic(RUSH));
  expect(headline(situation()).word).toBe('Overloaded');
  const { reads, writes, changes } = run.snap.health.outcomes;
  const served = Object.values(reads).reduce((a, b) => a + b) - reads.failed + writes.acknowledged;
  // Each visit asks for a read, and a change also for a write.
  const asked = served - writes.acknowledged + reads.failed + changes.failed + changes.acknowledged;
  expect(asked / 10 / RUSH).toBeCloseTo(1, 1);
  expect(servedShare(run.snap.health, run.incident)).toBeCloseTo(served / asked, 2);
  expect(servedRequests(run.snap.health.outcomes)).toEqual({ part: served, whole: asked });
  await play(500, ...growth(situation()).commands);
  expect(scalingResult(situation())).toBe('');
  await play(15_000);
  const stored = [...'MNO'].flatMap((node) => Object.keys(run.snap.state.nodes[node].keys));
  const first = `${Math.round((100 * served) / asked)}% by 12 nodes`;
  expect(scalingResult(situation())).toContain(first);
  expect(scalingResult(situation())).toContain(
    `${Math.round(100 * servedShare(run.snap.health, run.incident))}% by 15. The last rebalancing moved ${stored.length} of 360`,
  );
  expect(
    incidentSteps(situation(), run.snap.news).flatMap((it) => [it.title, ...it.details]),
  ).toEqual(
    expect.arrayContaining([
      `to ${RUSH} requests/s`,
      'M, N and O joined',
      '15 of 15 views agree',
      `${stored.length} replicas moved`,
    ]),
  );
  await play(4000, traffic(30));
  expect(headline(situation()).word).toBe('Recovered');
});

test('the joins of one rush are given the moves of all their rounds', async () => {
  const { app, play } = await pausedShop();
  const [{ run }, situation] = [app, () => situationOf(app.run)];
  await play(1000, traffic(RUSH));
  let moved = 0;
  for (const nodes of ['MNO', 'PQR']) {
    await play(12_000, ...growth(situation()).commands);
    moved += [...nodes].flatMap((node) => Object.keys(run.snap.state.nodes[node].keys)).length;
  }
  const steps = incidentSteps(situation(), run.snap.news);
  expect(steps.flatMap((it) => [it.title, ...it.details])).toEqual(
    expect.arrayContaining(['M to R joined', `${moved} replicas moved`]),
  );
});

test('nodes are added beside the fullest, removed, added again, and replayed', async () => {
  const { app, play } = await pausedShop();
  const zones = () => situationOf(app.run).zones.map(({ nodes }) => nodes);
  const carts = (node) => Object.keys(app.run.snap.state.nodes[node].keys).length;
  const fullest = zones().map((nodes) => Math.max(...nodes.map(carts)));
  const before = zones().map((nodes) => nodes.map((node) => [node, carts(node)]));
  expect(shrinkage(situationOf(app.run)).commands).toEqual([]);
  await play(15_000, ...growth(situationOf(app.run)).commands);
  expect(before.flat().flatMap(([node, had]) => (carts(node) < had ? had : []))).toEqual(fullest);
  await play(15_000, ...shrinkage(situationOf(app.run)).commands);
  expect(zones().map((nodes) => nodes.map((node) => [node, carts(node)]))).toEqual(before);
  await play(15_000, ...growth(situationOf(app.run)).commands);
  expect(zones().map((nodes) => nodes.join(''))).toEqual(['ADGJM', 'BEHKN', 'CFILO']);
  for (const isVirtual of [true, false]) await replay(app, withPlacement(SHOP.config, isVirtual));
  await app.playback.pause();
  await play(100, EAST_CUT_OFF);
  const { kept } = app.run;
  await simulatedPort(app).act(growth(situationOf(app.run)).commands);
  expect([app.ui.notice, app.run.kept]).toEqual([expect.stringContaining('partition'), kept]);
});

test('with the traffic off, heartbeats reveal a kill, and the step is not called gossip', async () => {
  const { app, play } = await pausedShop({ anti_entropy: false });
  await play(1000, traffic(0));
  await play(20_000, kill('E'));
  const [situation, { snap }] = [situationOf(app.run), app.run];
  expect(sentenceOf(situation)).toContain('11 nodes noticed: gossip brought no');
  expect(incidentSteps(situation, snap.news)[1]).toMatchObject({
    title: 'The nodes noticed',
    details: ['11 of 11 suspect E'],
  });
});
