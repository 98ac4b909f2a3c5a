/** Checks the table of designs and its sentence against plain runs of the real simulator. */

import { afterAll, expect, test, vi } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { Rng } from '../../../shared/rng.ts';
import { Engine } from '../../engine/client';
import { Here } from '../../engine/here';
import type { Snapshot } from '../../engine/protocol';
import { type Config, SHOP } from '../../state/shop';
import {
  HALVES,
  kill,
  randomCommand,
  randomSettings,
  restart,
} from '../../state/shop.test-support';
import { openApp } from '../../state/test-engine';
import { otherOf } from './against';
import { type Design, designsOf, featuredOf } from './designs';
import { columnsOf, METRICS, RECOVERY } from './metrics';
import type { Plan, Trial } from './replay';
import { type Contender, planText, tradeOff } from './sentences';
import { SEEDS, Trials } from './trials';

vi.stubGlobal('navigator', { hardwareConcurrency: 3 });
afterAll(() => void vi.unstubAllGlobals());

const at = (second: number, command: object) => ({ at_ms: second * 1000, ...command });
const shopWith = (...entries: object[]) =>
  JSON.stringify({ ...SHOP, script: [...(SHOP.script ?? []), ...entries] });

function start(kept: string, reached_ms: number) {
  const ports: Here[] = [];
  const makeEngine = () =>
    new Engine(
      () => {},
      () => ports[ports.push(new Here()) - 1] as Here,
    );
  const running = () => ports.filter((port) => !Reflect.get(port, 'isTerminated')).length;
  return { trials: new Trials([kept], reached_ms, () => {}, makeEngine), running };
}

async function compare(kept: string, reached_ms: number, added: Config[] = []) {
  const { trials, running } = start(kept, reached_ms);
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

/** Runs a design as a user would, and takes its figures from the counters. */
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
  sim.seek(Math.max(0, plan.from_ms - 1e-5));
  const [before, earlier] = [sim.state().counters, sim.outcomes()];
  sim.seek(plan.end_ms - 1e-6);
  if (plan.heals) sim.command('{ "heal": {} }');
  sim.seek(plan.to_ms);
  const [after, later] = [sim.state().counters, sim.outcomes()];
  sim.free();
  const sum = (...names: string[]) =>
    names.reduce((all, name) => all + Number(after[name]) - Number(before[name]), 0);
  const [failed, reads] = [sum('requests_refused', 'requests_timed_out'), sum('gets_answered')];
  return {
    'failed requests': [failed, failed + reads + sum('puts_acknowledged')],
    'stale reads': [sum('stale_reads'), reads],
    'reads with siblings': [later.reads.siblings - earlier.reads.siblings, reads],
    'lost writes': [later.writes_lost - earlier.writes_lost, 1],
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
  const sentence = tradeOff(...pair);
  for (const [column, name] of Object.keys(counts[0]?.[0] ?? {}).entries()) {
    const [mine = [], theirs = []] = counts.map((seeds) =>
      seeds.map((one) => Object.values(one)[column] as [number, number]),
    );
    const cells = pair.map(({ trials }) => METRICS[column]?.cellOf(trials[0] as Trial));
    for (const [i, [part, whole] = [0, 0]] of [mine[0], theirs[0]].entries()) {
      const { text = '', detail = '' } = cells[i] ?? {};
      if (name === 'lost writes') expect(text).toBe(`${part}`);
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
  const { pair, text } = await compare(shopWith(at(10, HALVES)), 30_000);
  expect(text).toBe(
    'Replayed: a network partition for 20.0 s. Each replay heals the ring at 30.0 s, and runs on. ' +
      'Counted from 10.0 s to 41.6 s: the faults, the recovery and 10 s more.',
  );
  expect(tradeOff(...pair)).toBe(
    'Compared with Majority, Dynamo had fewer failed requests (0% against 31%), but more stale ' +
      'reads (29% against 0%) and more reads with siblings (11% against <1%).',
  );
  const [dynamo, majority] = pair;
  const { reads, writes } = (majority.trials[0] as Trial).outcomes;
  const shares = [reads, writes].map((it) =>
    Math.round((100 * it.failed) / Object.values(it).reduce((a, b) => a + b)),
  );
  expect(METRICS[0]?.cellOf(majority.trials[0] as Trial).parts).toEqual([
    `${shares[0]}% of reads`,
    `${shares[1]}% of writes`,
  ]);
  const trials = majority.trials.with(2, dynamo.trials[2] as Trial);
  expect(tradeOff(dynamo, { ...majority, trials })).toContain('does not separate');
});

test('one kill does not separate them, and a fresh fault lasts ten seconds', async () => {
  const { pair, text } = await compare(shopWith(at(2, kill('E'))), 2500);
  expect(text).toMatch(/^Replayed: E down for 10\.0 s\. .* at 12\.0 s, .* Counted from 2\.0 s/);
  expect(tradeOff(...pair)).toMatch(/^This run does not separate Dynamo from Majority/);
  expect(columnsOf(pair.map(({ trials }) => trials[0] as Trial))).not.toContain(RECOVERY);
});

test('a design without repair has the slower recovery', async () => {
  const kept = shopWith(at(2, kill('E', 'lose')), at(4, restart('E')));
  const { pair, plan } = await compare(kept, 500_000, [
    { anti_entropy: false, read_repair: false },
  ]);
  const [slow, own] = pair.map(({ trials }) => trials[0]) as [Trial, Trial];
  expect([plan.heals, plan.end_ms, plan.to_ms]).toEqual([false, 4000, 14_000 + own.recovery_ms]);
  expect(tradeOff(...pair)).toMatch(/Design 1 had .*a slower recovery/);
  expect(columnsOf([slow, own])).toContain(RECOVERY);
});

test('a removal ends a kill, and a design that cannot run says why', async () => {
  const kept = shopWith(at(1, kill('E')), at(2, { leave: { node: 'E' } }));
  const { pair, text } = await compare(kept, 90_000, [{ r: 9 }]);
  expect(text).toMatch(/^Replayed: E down for 1\.0 s; the removal of E\. Counted/);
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

test('whatever the settings, one row is this run, and the five keep their meaning', () => {
  const rng = new Rng('rows');
  for (const own of [
    {},
    { quorum: 'strict' },
    { profile: 'production' },
    ...Array.from({ length: 300 }, () => randomSettings(rng)),
  ]) {
    const designs = designsOf(own, []);
    expect(designs.filter(({ isThisRun }) => isThisRun).map(({ config }) => config)).toEqual([{}]);
    const profile = (own as Config).profile === 'production' ? 'paper' : 'production';
    expect(designs.at(-1)?.config).toEqual({ profile });
    const meanings = designs.slice(-6, -1).map(({ config }) => {
      const { n = 3, r = 2, w = 2, quorum = 'sloppy', versioning }: Config = { ...own, ...config };
      return `${n}${r}${w} ${quorum}${versioning === 'last-write-wins' ? ' lww' : ''}`;
    });
    expect(meanings).toEqual([
      '322 sloppy',
      '322 strict',
      '311 sloppy',
      '313 strict',
      '322 sloppy lww',
    ]);
  }
});
