/** Checks the table of designs and its sentence against plain runs of the real simulator. */

import { afterAll, expect, test, vi } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { Rng } from '../../../shared/rng.ts';
import { Engine } from '../../engine/client';
import { Here } from '../../engine/here';
import type { Snapshot } from '../../engine/protocol';
import { pausedShop } from '../../state/paused-shop.test-support';
import { type Config, SHOP } from '../../state/shop/scenario';
import {
  EAST_CUT_OFF,
  HALVES,
  kill,
  randomCommand,
  randomSettings,
  restart,
  STOP,
  traffic,
} from '../../state/shop.test-support';
import { openApp } from '../../state/test-engine';
import { againstOf, otherOf } from './against';
import { type Design, designsOf, featuredOf } from './designs';
import { columnsOf, RECOVERY, SERVED } from './metrics';
import { incidentAt, type Plan } from './plan';
import type { Trial } from './replay';
import { type Contender, planText, tradeOff } from './sentences';
import { SEEDS, Trials } from './trials';

vi.stubGlobal('navigator', { hardwareConcurrency: 3 });
afterAll(() => void vi.unstubAllGlobals());

const METRICS = columnsOf(true);
const at = (second: number, command: object) => ({ at_ms: second * 1000, ...command });
const shopWith = (...entries: object[]) =>
  JSON.stringify({ ...SHOP, script: [...(SHOP.script ?? []), ...entries] });

function start(kept: string, reached_ms: number, incident = 0) {
  const ports: Here[] = [];
  const makeEngine = () =>
    new Engine(
      () => {},
      () => ports[ports.push(new Here()) - 1] as Here,
    );
  const running = () => ports.filter((port) => !Reflect.get(port, 'isTerminated')).length;
  return { trials: new Trials([kept], { reached_ms, incident }, () => {}, makeEngine), running };
}

async function compare(
  kept: string,
  reached_ms: number,
  added: Config[] = [],
  chosen_ms = reached_ms,
) {
  const incident = incidentAt(new Sim(kept).incidents(reached_ms), chosen_ms);
  const { trials, running } = start(kept, reached_ms, incident);
  const designs = designsOf(JSON.parse(kept).config, added);
  const jobs = (design: Design) =>
    SEEDS.map((seed) => ({ scenario: otherOf(kept, kept, design), seed }));
  const featured = featuredOf(designs);
  await trials.request(featured.flatMap(jobs));
  expect([trials.error, trials.progress, running()]).toEqual(['', null, 0]);
  const pair = featured.map((design) => ({
    name: design.name,
    trials: jobs(design).map((job) => trials.resultOf(job) as Trial),
  })) as Contender[] as [Contender, Contender];
  const plan = trials.plan as Required<Plan>;
  const text = planText(plan, trials.resultOf({ scenario: kept, seed: 0 }) as Trial);
  return { featured, pair, plan, text };
}

/** Runs a design as a user would, and takes its figures as differences. */
function recount(kept: string, { config }: Design, plan: Required<Plan>, seed?: string) {
  const scenario = JSON.parse(kept);
  const sim = new Sim(
    JSON.stringify({
      ...scenario,
      seed: seed ?? scenario.seed,
      config: { ...scenario.config, ...config },
    }),
  );
  sim.monitorHealth();
  const countsAt = (ms: number) => {
    sim.seek(Math.max(0, ms));
    const { changes, reads, reads_lacking_stored_write, writes_lost } = sim.outcomesByHistory();
    const { gets_answered, items_returned } = sim.state().counters;
    return {
      ...changes,
      siblings: reads.siblings,
      writes_lost,
      gets_answered,
      items_returned,
      stale: reads_lacking_stored_write,
    };
  };
  const [from, end] = [plan.from_ms - 1e-5, plan.end_ms - 1e-6].map(countsAt);
  if (plan.heals) sim.command('{ "heal": {} }');
  if (plan.calmTraffic) sim.command(JSON.stringify(traffic(plan.calmTraffic)));
  const last = countsAt(plan.to_ms);
  sim.free();
  const [during, inAll] = [(name) => end[name] - from[name], (name) => last[name] - from[name]];
  return {
    'failed changes': [during('failed'), during('failed') + during('acknowledged')],
    'stale reads': [during('stale'), during('gets_answered')],
    siblings: [inAll('siblings'), inAll('gets_answered')],
    'lost writes': [inAll('writes_lost'), 1],
    'items back': [inAll('items_returned'), 1],
  };
}

test.each([0, 1, 2, 3, 4])('the cells and the sentence equal a recount (seed %i)', async (seed) => {
  const rng = new Rng(`designs ${seed}`);
  const { run, actions, playback } = await openApp();
  await actions.load({ ...SHOP, config: randomSettings(rng), until_ms: 35_000 });
  for (const second of [2, 4, 6]) {
    await playback.seek(second * 1000);
    await actions.command(
      second === 4 && seed % 2 ? HALVES : randomCommand(rng, run.snap as Snapshot),
    );
  }
  const kept = JSON.stringify(JSON.parse(run.kept));
  const { featured, pair, plan } = await compare(kept, 17_000);
  const counts = featured.map((design) =>
    [undefined, 'check-1', 'check-2'].map((one) => recount(kept, design, plan, one)),
  );
  const sentence = tradeOff(...pair, METRICS);
  for (const [column, name] of Object.keys(counts[0]?.[0] ?? {}).entries()) {
    const [mine = [], theirs = []] = counts.map((seeds) =>
      seeds.map((one) => Object.values(one)[column] as [number, number]),
    );
    const cells = pair.map(({ trials }) => METRICS[column]?.cellOf(trials[0] as Trial));
    for (const [i, [part, whole] = [0, 0]] of [mine[0], theirs[0]].entries()) {
      const { text = '', detail = '' } = cells[i] ?? {};
      if (['lost writes', 'items back'].includes(name)) expect(text).toBe(`${part}`);
      else expect(detail.replaceAll(',', '')).toBe(`${part} of ${whole}`);
    }
    const [own, others] = [mine, theirs].map((seeds) => seeds.map(([part, whole]) => part / whole));
    for (const [word, high = [], low = []] of [
      ['more', own, others],
      ['fewer', others, own],
    ] as const) {
      const holds = high.every((share, i) => share > Number(low[i]));
      const isPlain = high.every((share, i) => share > 2 * Number(low[i]) + 0.02);
      if (!holds) expect(sentence).not.toContain(`${word} ${name}`);
      if (isPlain)
        expect(sentence).toContain(`${word} ${name} (${cells[0]?.text} against ${cells[1]?.text})`);
    }
  }
});

test('a partition separates Dynamo from a majority, but not if another seed disagrees', async () => {
  const { pair } = await compare(shopWith(at(10, EAST_CUT_OFF)), 30_000);
  expect(tradeOff(...pair, METRICS)).toMatch(
    /^Compared with Majority, Dynamo had fewer failed changes \(.{1,2}% against [234]\d%\), but more stale reads \(1?\d% against 0%\)/,
  );
  const [dynamo, majority] = pair;
  const { reads } = majority.trials[0].during;
  const failed = Math.round((100 * reads.failed) / Object.values(reads).reduce((a, b) => a + b));
  expect(METRICS[0].cellOf(majority.trials[0]).note).toBe(`(reads ${failed}%)`);
  const trials = majority.trials.with(2, dynamo.trials[2] as Trial);
  expect(tradeOff(dynamo, { ...majority, trials }, METRICS)).toContain('does not separate');
});

test('each incident has the panel’s counts, whatever came before and after it', async () => {
  const kept = shopWith(
    at(1, kill('E')),
    at(12, kill('F')),
    at(15, { heal: {} }),
    at(18, EAST_CUT_OFF),
  );
  const sim = new Sim(kept);
  sim.monitorHealth();
  for (const [from_ms, end_ms, heals] of [
    [1000, 15_000, false],
    [18_000, 30_000, true],
  ]) {
    const { pair, plan } = await compare(kept, 30_000, [], from_ms);
    expect(plan).toMatchObject({ from_ms, end_ms, heals });
    sim.seek(end_ms - 1e-6);
    const [{ during, recovery_ms }] = pair[0].trials;
    expect({ ...during, from_ms }).toEqual(sim.healthReport().outcomes);
    // A later fault would be part of the recovery.
    expect(recovery_ms).toBeLessThan(15_000);
  }
});

test('a lost disk is one loss in every design, however often the network is reconnected', async () => {
  const isolate = (node) => ({ cut: { from: [node], to: [...'ABCDEFGHIJKL'.replace(node, '')] } });
  const reconnect = (node) => ({ reconnect: { nodes: [node] } });
  const commands = [kill('E', 'lose'), isolate('A'), isolate('H'), reconnect('A'), reconnect('H')];
  const kept = shopWith(...commands.map((command, i) => at(i + 1, command)));
  const { pair, text } = await compare(kept, 9000, [{ n: 1, r: 1, w: 1 }]);
  expect(text).toContain(
    ': E down; disk loss on E; A cut off; H cut off. The replays then end all faults.',
  );
  const [single, own] = pair.map(({ trials }) => trials[0]);
  expect([single.writesLost > 0, own.writesLost]).toEqual([true, 0]);
  const { reads, reads_after_loss } = single.during;
  expect(reads_after_loss).toBeGreaterThan(0);
  expect(METRICS[1].cellOf(single).detail.split(' of ')[0]).toBe(
    `${reads.stale + reads.missing - reads_after_loss}`,
  );
});

test('one kill does not separate them, and a fresh fault lasts ten seconds', async () => {
  const { pair, text } = await compare(shopWith(at(2, kill('E'))), 2500);
  expect(text).toMatch(/^Counted 2\.0 s to 12\.0 s: E down\. The replays then end all faults\./);
  expect(tradeOff(...pair, METRICS)).toMatch(/^This run does not separate Dynamo from Majority/);
  expect(
    columnsOf(
      true,
      pair.map(({ trials }) => trials[0] as Trial),
    ),
  ).not.toContain(RECOVERY);
});

test('a design without repair has the slower recovery', async () => {
  const kept = shopWith(at(2, kill('E', 'lose')), at(4, restart('E')), at(4, STOP));
  const { pair, plan } = await compare(kept, 500_000, [
    { anti_entropy: false, read_repair: false },
  ]);
  const [slow, own] = pair.map(({ trials }) => trials[0]) as [Trial, Trial];
  expect([plan.heals, plan.end_ms, plan.to_ms]).toEqual([false, 4000, 14_000 + own.recovery_ms]);
  expect(tradeOff(...pair, columnsOf(true, [slow, own]))).toMatch(
    /Anti entropy off, read repair off had .*a slower recovery/,
  );
});

test('a removal ends a kill, and a design that cannot run says why', async () => {
  const kept = shopWith(at(1, kill('E')), at(2, { leave: { node: 'E' } }));
  const { pair, text } = await compare(kept, 90_000, [{ r: 9 }]);
  expect(text).toMatch(/^Counted 1\.0 s to 12\.0 s: E down; removal of E\./);
  expect(pair[0].trials[0]).toMatch(/^config\.r: found 9/);
});

test('a cancelled comparison stops its engines, and does not start again', async () => {
  const { trials, running } = start(shopWith(at(5000, HALVES)), 5_400_000);
  const work = trials.request([]);
  while (!trials.progress) await new Promise((resolve) => setTimeout(resolve));
  trials.cancel('cancelled');
  await Promise.all([work, trials.request([])]);
  expect([trials.error, trials.progress, trials.plan, running()]).toEqual([
    'cancelled',
    null,
    null,
    0,
  ]);
});

test('whatever the settings, one row is this run, and the six keep their meaning', () => {
  const rng = new Rng('rows');
  for (const own of [
    {},
    { quorum: 'strict' },
    { profile: 'production' },
    ...Array.from({ length: 300 }, () => randomSettings(rng)),
  ]) {
    const designs = designsOf(own, []);
    expect(designs.filter(({ isThisRun }) => isThisRun).map(({ config }) => config)).toEqual([{}]);
    const meanings = designs.slice(-6).map(({ config }) => {
      const { n = 3, r = 2, w = 2, quorum = 'sloppy', versioning }: Config = { ...own, ...config };
      return `${n}${r}${w} ${quorum}${versioning === 'last-write-wins' ? ' lww' : ''}`;
    });
    expect(meanings).toEqual([
      '322 sloppy',
      '322 strict',
      '111 strict',
      '311 sloppy',
      '313 strict',
      '322 sloppy lww',
    ]);
  }
});

test('a released link still compares with the row Production', async () => {
  const { app } = await pausedShop();
  app.ui.asked.compare = { id: 'production' };
  expect(againstOf(app, app.ui.asked.compare)).toMatchObject({
    names: ['Dynamo', 'Production'],
    config: { profile: 'production' },
  });
});

test('a rush is an incident, which agrees with the panel and ends with its period', async () => {
  const kept = shopWith(at(5, traffic(0)), at(6, traffic(280)));
  const { trials } = start(kept, 16_000);
  await trials.request([]);
  const [own, sim] = [trials.resultOf({ scenario: kept, seed: 0 }), new Sim(kept)];
  sim.monitorHealth();
  sim.seek(16_000);
  expect(own.during.changes).toEqual(sim.healthReport().outcomes.changes);
  expect(planText(trials.plan, own)).toMatch(
    /^Counted 6.0 s to 16.0 s: up to 280 requests a second\./,
  );
  expect(own.recovery_ms).toBeLessThan(5000);
}, 120_000);

test('a rush that ends stop by stop is counted whole, by what was served', async () => {
  const stops = [210, 140, 70, 30].map((rate, i) => at(13 + 0.25 * i, traffic(rate)));
  const kept = shopWith(at(3, traffic(280)), ...stops);
  const { trials } = start(kept, 20_000);
  const single = otherOf(kept, kept, featuredOf(designsOf(SHOP.config, []), true)[1]);
  await trials.request([{ scenario: single, seed: 0 }]);
  expect(trials.plan).toMatchObject({ from_ms: 3000, end_ms: 13_750, calmTraffic: null });
  const [dynamo, oneCopy] = [kept, single].map((scenario) => ({
    name: scenario === kept ? 'Dynamo' : 'One copy',
    trials: [trials.resultOf({ scenario, seed: 0 })],
  }));
  const [served, asked] = SERVED.cellOf(dynamo.trials[0]).detail.replaceAll(',', '').split(' of ');
  expect(asked / (10 * 280 + 0.25 * (210 + 140 + 70))).toBeCloseTo(1, 1);
  expect(tradeOff(dynamo, oneCopy, columnsOf(true, [], true))).toContain(
    `fewer requests served (${Math.round((100 * served) / asked)}% against 100%)`,
  );
}, 120_000);

test('a short kill during a long partition leaves the whole partition counted', async () => {
  const kept = shopWith(at(3, EAST_CUT_OFF), at(20, kill('E')), at(20.3, restart('E')));
  const { text } = await compare(kept, 25_000);
  expect(text).toMatch(
    /^Counted 3\.0 s to 25\.0 s: C, F, I and L cut off; E down\. The replays then end all faults/,
  );
});

test('during a cut, Dynamo and last write wins have as many stale reads', () => {
  const [dynamo, timestamps] = ['dotted', 'last-write-wins'].map((versioning) => {
    const shares = [1, 2, 3, 4, 5].map((seed) => {
      const scenario = JSON.parse(shopWith(at(3, EAST_CUT_OFF)));
      const config = { ...scenario.config, versioning };
      const sim = Sim.withoutHistory(JSON.stringify({ ...scenario, seed, config }));
      sim.monitorHealth();
      const cells = [23_000, 183_000].map((ms) => {
        sim.seek(ms);
        return METRICS[1].cellOf({ during: sim.healthReport().outcomes }).value;
      });
      sim.free();
      return cells;
    });
    return [0, 1].map((i) => shares.reduce((sum, cells) => sum + cells[i] / 5, 0));
  });
  if (process.env.ALL_SEEDS) console.log({ dynamo, timestamps });
  expect(dynamo[1]).toBeGreaterThan(2 * dynamo[0]);
  for (const i of [0, 1]) expect(Math.abs(dynamo[i] - timestamps[i])).toBeLessThan(0.05);
}, 120_000);

test.each([
  [{ w: 3 }, 'W = 3'],
  [{ n: 3, r: 1, quorum: 'strict' }, 'R = 1, strict quorum'],
  [{ read_repair: false }, 'Read repair off'],
  [{ n: 5, r: 3, w: 3, quorum: 'strict', read_repair: false }, 'N = 5, R = 3, W = 3 and 2 more'],
])('a design with %j is named “%s”', (changes, name) => {
  expect(designsOf({ n: 3, r: 2, w: 2 }, [changes]).at(-1)?.name).toBe(name);
});

test.each([
  [{ r: 1, w: 2 }, 'W = 2'],
  [{ r: 3, w: 3 }, 'R = 3'],
])('beside a run with R = 1 and W = 3, a design with %j is named “%s”', (changes, name) => {
  expect(designsOf({ n: 3, r: 1, w: 3 }, [changes]).at(-1)?.name).toBe(name);
});

test('a run that is no standard design is named by how it differs from Dynamo', () => {
  expect(designsOf({ n: 3, r: 2, w: 3 }, [])[0]).toMatchObject({ name: 'W = 3', isThisRun: true });
});
