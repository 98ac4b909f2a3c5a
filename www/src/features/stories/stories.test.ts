/** What stories say in known situations, and how the run moves while the user watches one. */

import { expect, test } from 'vitest';
import { plainText } from '../../state/node-marks';
import { EAST_CUT_OFF, HALVES, kill, restart, STOP } from '../../state/shop.test-support';
import { latestTopic } from './latest-topic';
import { Oracle } from './oracle.test-support';
import { causeOf, shopAfter, textOf } from './test-support';

const SLOW = 120_000;

async function why({ app }: Awaited<ReturnType<typeof shopAfter>>, state: string) {
  const { key = '' } = app.run.snap?.health?.keys.find((mark) => mark.state === state) ?? {};
  await app.session.askWhy({ key });
  return causeOf(app.ui.why?.story);
}

test(
  'Why? names every fault that touched the cart, and no other',
  async () => {
    const shop = await shopAfter({}, 1000, kill('K'), 1000, restart('K'), 3000, STOP, 1000);
    await shop.run(kill('E'), kill('A'), 500, kill('F', 'lose'), 500, kill('G'), 100);
    expect(await why(shop, 'offline')).toBe(
      'The causes: you killed E at 6.0 s and G at 7.0 s; you erased the disk of F at 6.5 s.',
    );
    await shop.run(kill('E', 'lose'), kill('G', 'lose'), 100, { heal: {} }, 90_000);
    expect(await why(shop, 'lost')).toBe(
      'The cause: you erased the disks of F at 6.5 s and E and G at 7.1 s.',
    );
  },
  SLOW,
);

test(
  'a hint is traced to its kill after the log has forgotten both',
  async () => {
    const shop = await shopAfter({}, 1000, kill('E'), 3000, STOP, 400_000);
    expect(await why(shop, 'hinted')).toBe('The cause: you killed E at 1.0 s.');
  },
  SLOW,
);

test.each([
  [[], 'No fault caused this.'],
  [[kill('A')], 'The replay found no fault behind this.'],
  [[{ skew: { node: 'A', ms: 500 } }], 'The replay found no fault behind this.'],
])(
  'two shoppers make siblings, and a fault is denied only if there was none (%#)',
  async (faults, verdict) => {
    const { finder } = await shopAfter(
      {},
      { shop: { carts: 1, requests_per_second: 20 } },
      ...faults,
      9000,
    );
    const { steps } = await (await finder()).example('siblings');
    expect(steps.at(-1).text).toBe(`Two shoppers changed the cart at the same time. ${verdict}`);
  },
  SLOW,
);

test.each([{}, { versioning: 'last-write-wins' }])(
  'each returned item was bought on one side of the partition (%o)',
  async (design) => {
    const { finder } = await shopAfter(design, 10_000, HALVES, 30_000, { heal: {} }, 15_000);
    const find = await finder();
    expect(find.moment.report.outcomes.items_returned).toBeGreaterThan(1);
    for (
      let story = await find.example('returned');
      story;
      story = await find.example('returned', story.earlier)
    ) {
      const text = textOf(story);
      const [, item] = /the cart has (\w+)/.exec(text) ?? [];
      expect(text).toMatch(new RegExp(`checks out with [^.]*${item}`));
      expect(text).toMatch(new RegExp(`making it “[^”]*${item}`));
      expect(text).toMatch(/The cause: you partitioned the network at 10.0 s/);
    }
  },
  SLOW,
);

test(
  'a read that finds nothing on fallback nodes names the rule, and both kills',
  async () => {
    const { finder } = await shopAfter({}, 1000, kill('E'), kill('F'), kill('K'), 12_000);
    expect(textOf(await (await finder()).example('missing'))).toMatch(
      /before [DG], for which the production profile would wait.\nThe cause: you killed E and F at 1.0 s./,
    );
  },
  SLOW,
);

test(
  'in production two kills hide no cart, and a miss after a third is not blamed on the paper',
  async () => {
    const shop = await shopAfter({ profile: 'production' }, 1000, kill('E'), kill('F'), 12_000);
    expect(await (await shop.finder()).example('missing')).toBeNull();
    await shop.run(kill('G'), 20_000);
    const failure = textOf(await (await shop.finder()).example('failed'));
    expect(failure).toMatch(/\n[EFG, and]+ do(es)? not respond. .* nothing, which does not count/);
    expect(textOf(await (await shop.finder()).example('missing'))).toMatch(
      /^(?!.*The paper).*sloppy quorum also counted/s,
    );
  },
  SLOW,
);

test(
  'Another visits each counted request once, and leaving restores the run',
  async () => {
    const { app, stories } = await shopAfter(
      { quorum: 'strict' },
      1000,
      HALVES,
      2000,
      { heal: {} },
      // The counts begin again only once the recovery has ended.
      20_000,
      HALVES,
      2300,
    );
    const { run, ui } = app;
    ui.select({ tab: 'key', key: 'cart-3' });
    ui.showView('merkle');
    const state = () => [
      run.frame.now,
      run.frame.digest,
      run.kept,
      ui.selection.key,
      ui.view,
      ui.spotlight,
    ];
    const [before, { reads, writes } = expect.fail()] = [state(), run.snap?.health?.outcomes];
    const count = reads.failed + writes.failed;
    expect(count).toBeGreaterThan(2);
    await stories.showExample('failed', count);
    const ends = [];
    for (let i = 0; i <= count; i++) {
      expect(run.frame.now).toBe(stories.story?.steps[0]?.at_ms);
      ends.push(stories.story?.steps.at(-1)?.at_ms ?? 0);
      await stories.anotherOffer().act();
    }
    expect([new Set(ends).size, ends.at(-1)]).toEqual([count, ends[0]]);
    expect(Math.min(...ends)).toBeGreaterThan(23_000);
    await stories.showExample('current', 1);
    // A clicker is pressed faster than the run can follow.
    await Promise.all([1, 1, 1, -1].map((by) => stories.player.move(by)));
    expect([stories.player.at, run.frame.now]).toEqual([2, stories.story?.steps[2]?.at_ms]);
    expect(app.past.here?.at_ms).toBe(before[0]);
    await stories.leave();
    expect(state()).toEqual(before);
  },
  SLOW,
);

test(
  'a command during a story acts at the moment that the user left, and a seek stays',
  async () => {
    const { app, stories, run } = await shopAfter({}, 1000, HALVES, 4000);
    await stories.showExample('missing', 1);
    await run(kill('A'));
    expect(stories.isOpen).toBe(false);
    expect(JSON.parse(app.run.kept).script.at(-1).at_ms).toBeCloseTo(5000);
    await stories.showExample('missing', 1);
    await app.playback.seek(2000);
    await expect.poll(() => stories.isOpen).toBe(false);
    expect(app.run.frame.now).toBe(2000);
  },
  SLOW,
);

test(
  'a write is followed to its hint, and the hint to its replica',
  async () => {
    const { finder, run, app } = await shopAfter({}, 1000, kill('E'), 12_000);
    const write = await (await finder()).nextWrite();
    expect(textOf(write)).toMatch(
      /suspects that E has failed.*[FGH] stores a hinted replica .* reach E/s,
    );
    expect(plainText(write.steps.at(-2).text)).toMatch(
      /^E is down, so the fallback node . .* sloppy quorum/,
    );
    expect(textOf(write)).not.toMatch(/as (a|the) fallback node/);
    await app.playback.seek(write?.steps.at(-1)?.at_ms ?? 0);
    await run(restart('E'));
    const handoff = write?.hint && (await (await finder()).nextHandoff(write.hint));
    await app.playback.seek(handoff?.steps.at(-1)?.at_ms ?? 0);
    const delivered = { kind: 'hint-delivered', key: write?.key, at_ms: app.run.frame.now };
    expect(app.run.snap?.recent).toContainEqual(expect.objectContaining(delivered));
  },
  SLOW,
);

test(
  'healing the network leaves the faults of nodes, their times and the counts as they were',
  async () => {
    const shop = await shopAfter(
      {},
      1000,
      kill('E'),
      { slow: { node: 'K', factor: 2 } },
      1000,
      HALVES,
      1000,
    );
    const { run, session } = shop.app;
    await shop.run({ reconnect: {} }, 6000);
    expect(
      run.snap?.faults.map(({ kind, from_ms, to_ms }) => [
        kind,
        Math.round(from_ms),
        to_ms && Math.round(to_ms),
      ]),
    ).toEqual([
      ['kill', 1000, undefined],
      ['slow', 1000, undefined],
      ['cut', 2000, 3000],
    ]);
    expect(run.snap?.health?.outcomes.from_ms).toBeCloseTo(1000);
    const log = await session.ask('log', {});
    expect(
      log.filter(({ kind, node, at_ms }) => kind === 'send' && node === 4 && at_ms > 1001),
    ).toEqual([]);
    expect(await why(shop, 'under_replicated')).toContain('you killed E at 1.0 s');
  },
  SLOW,
);

test(
  'a shopper at home finds no cart if fallback nodes answer first, which production avoids',
  async () => {
    const atHome = { shop: { carts: 120, requests_per_second: 30, away: 0 } };
    const after = (profile) => shopAfter({ profile }, 1000, atHome, EAST_CUT_OFF, 15_000);
    const story = await (await (await after('paper')).finder()).example('missing');
    expect(textOf(story)).toMatch(/answer before ., for which the production profile would wait/);
    const { reads } = (await after('production')).app.run.snap.health.outcomes;
    expect(reads.missing).toBe(0);
  },
  SLOW,
);

test(
  'after two reconnections, a story tells of one lost disk',
  async () => {
    const isolate = (node) => ({
      cut: { from: [node], to: [...'ABCDEFGHIJKL'.replace(node, '')] },
    });
    const reconnect = (node) => ({ reconnect: { nodes: [node] } });
    const shop = await shopAfter(
      {},
      1000,
      STOP,
      1000,
      kill('E', 'lose'),
      isolate('A'),
      isolate('H'),
    );
    await shop.run(1000, reconnect('A'), 1000, reconnect('H'), 1000);
    expect(await why(shop, 'under_replicated')).toBe(
      'The cause: you erased the disk of E at 2.0 s.',
    );
  },
  SLOW,
);

test(
  'a write that a slow node has forwarded twice is told once, with both coordinators',
  async () => {
    const instant = { service_ms: 0, replica_timeout_ms: 100 };
    const { finder } = await shopAfter(instant, 3000, { slow: { node: 'E', factor: 20 } }, 12_000);
    const text = textOf(await (await finder()).example('siblings'));
    expect(text).toMatch(
      /. and . made 2 versions of this one write.*The cause: you slowed down E/s,
    );
    expect(text).not.toContain('Two shoppers');
  },
  SLOW,
);

test.each([
  [[kill('C'), 3000, restart('C')]],
  [[EAST_CUT_OFF]],
  [[{ join: { name: 'M', zone: 'East', via: 'A' } }]],
])(
  'the bar that counts who suspects E opens the story of E, whatever came later (%#)',
  async (later) => {
    const { finder } = await shopAfter({}, 1000, kill('E'), 5000, ...later, 5000);
    expect(latestTopic((await finder()).moment)).toEqual({
      about: 'E',
      replay: { kind: 'fault', from_ms: expect.closeTo(1000) },
    });
  },
  SLOW,
);

test(
  'under last write wins, a stale read is told although its answer has the later timestamp',
  async () => {
    const lww = { versioning: 'last-write-wins' };
    const { finder, app } = await shopAfter(lww, 1000, EAST_CUT_OFF, 60_000);
    const [find, oracle] = [await finder(), new Oracle(app.run.kept)];
    const stories = [await find.example('stale_or_missing')];
    while (stories.length < 8)
      stories.push(await find.example('stale_or_missing', stories.at(-1).earlier));
    const concurrent = stories.filter((story) => textOf(story).includes('has a later timestamp'));
    expect(concurrent.length).toBeGreaterThan(1);
    for (const story of stories) {
      oracle.check(story);
      expect(causeOf(story), textOf(story)).toContain('you partitioned the network');
    }
    // A link of release 0.8 numbers only the reads that the versioning finds stale.
    oracle.sim.seek(find.moment.now);
    const { reads } = oracle.sim.outcomes();
    const released = await find.example('stale_or_missing', undefined, true);
    expect(released.ordinal).toBe(reads.stale + reads.missing);
    expect(stories[0].ordinal).toBeGreaterThan(1.3 * released.ordinal);
  },
  SLOW,
);

test(
  'the example of siblings has two different carts',
  async () => {
    for (const seconds of [20, 30]) {
      const shop = await shopAfter({}, 1000, HALVES, 1000 * seconds, { heal: {} }, 12_000);
      const find = await shop.finder();
      for (let latest = await find.candidate('siblings'), i = 0; i < 6; i++) {
        const plainest = await find.plainest('siblings', latest, 0);
        expect(plainest?.title).toBe('A read with siblings');
        expect(textOf(plainest)).not.toContain('an empty cart and an empty cart');
        latest = await find.candidate('siblings', latest.earlier);
      }
    }
  },
  SLOW,
);
