/** Opens every kind of story in seeded runs, and checks it against a second simulator. */

import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import type { Outcomes } from '../../engine/types';
import type { ExampleKind } from '../../state/shop/stories';
import {
  EAST_CUT_OFF,
  HALVES,
  kill,
  randomCommand,
  randomSettings,
  traffic,
} from '../../state/shop.test-support';
import { Oracle } from './oracle.test-support';
import { Replayer } from './replayer';
import type { Story } from './story';
import { causeOf, shopAfter, textOf } from './test-support';

type Shop = Awaited<ReturnType<typeof shopAfter>>;

const DESIGNS = [
  {},
  { quorum: 'strict' },
  { n: 1, r: 1, w: 1, quorum: 'strict' },
  { r: 1, w: 1 },
  { r: 1, w: 3, quorum: 'strict' },
  { versioning: 'last-write-wins' },
  { profile: 'production' },
];
const FAULTS = {
  'one kill': [kill('E')],
  'three lost disks': [kill('E', 'lose'), kill('F', 'lose'), 700, kill('G', 'lose')],
  'a partition and a kill': [HALVES, 500, kill('B')],
  'an isolated node': [{ cut: { from: ['E'], to: [...'ABCDFGHIJKL'] } }],
  'a slow node': [{ slow: { node: 'E', factor: 3 } }],
  'a saturated node': [{ slow: { node: 'E', factor: 20 } }],
  'a removal and a join': [{ leave: { node: 'E' } }, { join: { name: 'M', zone: 'East' } }],
  'a data centre switched off': [...'CFIL'].map((node) => kill(node)),
  'a data centre cut off': [EAST_CUT_OFF],
  'a rush': [traffic(280)],
  'all nodes killed': [...'ABCDEFGHIJKL'].flatMap((node) => [kill(node), 100]),
};
const SEEDS = Number(import.meta.env.VITE_STORY_SEEDS ?? 4);

const countsOf = ({ reads, writes, reads_after_loss, items_returned }: Outcomes) => ({
  ...reads,
  failed: reads.failed + writes.failed,
  after_loss: reads_after_loss,
  returned: items_returned,
});

async function checkAll({ app, finder }: Shop, rng: Rng) {
  const [find, oracle, { digest }] = [await finder(), new Oracle(app.run.kept), app.run.frame];
  const { now, report, n, r, w } = find.moment;
  const countAt = (ms: number) => {
    oracle.sim.seek(ms);
    return countsOf(oracle.sim.outcomesByHistory());
  };
  const check = (story: Story | null, needsCause: boolean, what: string) => {
    if (!story) throw new Error(`no story for ${what}`);
    oracle.check(story);
    if (needsCause) expect(causeOf(story) ?? '', textOf(story)).toMatch(/: you/);
    return story;
  };
  for (const [kind, count] of Object.entries(countAt(now)) as [
    keyof ReturnType<typeof countsOf>,
    number,
  ][]) {
    const ordinal = count ? 1 + rng.below(count) : undefined;
    const found = await find.example(kind as ExampleKind, ordinal);
    if (!ordinal) {
      expect(found).toBeNull();
      continue;
    }
    const needsCause =
      kind === 'failed' ||
      kind === 'after_loss' ||
      (r + w > n && (kind === 'stale' || kind === 'missing'));
    const end = check(found, needsCause, kind).steps.at(-1)?.at_ms ?? 0;
    expect(countAt(end - 1e-6)[kind], textOf(found)).toBeLessThan(ordinal);
    expect(countAt(end)[kind]).toBeGreaterThanOrEqual(ordinal);
  }
  if (report.outcomes.writes_lost)
    check(await find.example('lost'), report.discarded.length === 0, 'a loss');
  for (const state of new Set(report.keys.map((mark) => mark.state))) {
    const { key = '' } = rng.pick(report.keys.filter((mark) => mark.state === state)) ?? {};
    check(await find.key(key), state !== 'replicated', state);
    oracle.sim.seek(now);
    const { node: holder = 0, hint_for: target } =
      oracle.sim.key(key).holders.find(({ kind }) => kind === 'hint') ?? {};
    if (target !== undefined) check(await find.hint({ holder, target, key }), true, 'a hint');
  }
  const write = report.health.status === 'degraded' && (await find.clearestWrite(0));
  if (write) oracle.check(write);
  oracle.sim.free();
  expect(await app.session.ask('digest', {})).toBe(digest);
}

/** CI gives Dynamo every fault, and each other design a fifth of them. */
const RUNS = DESIGNS.flatMap((design, row) =>
  Object.entries(FAULTS)
    .map(([name, faults]) => ({ design, name, faults }))
    .filter((_, i) => process.env.ALL_SEEDS || row === 0 || (row + i) % 5 === 0),
);

test.each(RUNS)(
  '$name under $design',
  async ({ design, name, faults }) => {
    const rng = new Rng(JSON.stringify([design, name]));
    const shop = await shopAfter(design, 3000, ...faults, 7000);
    await checkAll(shop, rng);
    await shop.run({ heal: {} }, traffic(30), 4000);
    await checkAll(shop, rng);
  },
  300_000,
);

test.each([...Array(SEEDS).keys()])(
  'random settings and faults (seed %i)',
  async (seed) => {
    const rng = new Rng(`stories ${seed}`);
    const shop = await shopAfter({ hash_space: undefined, ...randomSettings(rng) }, 2000);
    for (let i = 1; i <= 6; i++) {
      if (shop.app.run.snap)
        await shop.run(randomCommand(rng, shop.app.run.snap), 100 * (1 + rng.below(50)));
      if (i % 3 === 0) await checkAll(shop, rng);
    }
  },
  300_000,
);

test.each([
  ['stale_or_missing', 'stale_examples', { quorum: 'sloppy' }],
  ['failed', 'failed_examples', { quorum: 'strict', w: 3 }],
])(
  'a side’s examples of %s requests arrived on that side, and take turns',
  async (kind, list, settings) => {
    const { app, stories } = await shopAfter(settings, 3000, EAST_CUT_OFF, 30_000);
    const { ring, health } = app.run.snap;
    const replay = (start) => new Replayer(app.session, 'history', () => {}).run(start, 33_000);
    for (const [side, nodes] of [ring.cuts[0].from, ring.cuts[0].to].entries()) {
      const among = health.sides[side][list].slice(0, 2);
      const { op, key, started_ms } = await replay(['findExample', kind, among[0], false]);
      const { requests } = await replay(['traceKey', key, started_ms - 1]);
      expect(nodes).toContain(requests.find((it) => it.op === op).via);
      await stories.showExampleAmong(kind, among);
      expect([stories.story.key, stories.story.another.ordinal]).toEqual([key, among[1]]);
      await stories.anotherOffer().act();
      expect(stories.story.another.ordinal).toBe(among[0]);
      await stories.leave();
      // Under a strict quorum, East's shoppers fail at their reads, and send no write.
      if (kind === 'failed') continue;
      await stories.followWrite(nodes);
      const senders = stories.story.steps.flatMap(({ spotlight }) => [
        ...spotlight.edges.map(({ from }) => from),
        ...(spotlight.marked ?? []),
      ]);
      expect(nodes).toContain(senders[0]);
      await stories.leave();
    }
  },
  120_000,
);
