/** What the figures get from the engine, checked against the textbook's rules. */

// @ts-expect-error The page has no types for Node, on which this test runs.
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { SHOP, withPlacement } from '../../state/shop/scenario';
import { FIGURE as CLOCKS } from './clocks';
import { CLIENTS, COORDINATORS, ITEMS, type Move } from './clocks-trial';
import { runHashing } from './hashing-trial';
import { FIGURE as OVERLAP, resized, toggled } from './overlap';
import { NEW, OLD } from './overlap-trial';
import { upTo } from './parts';
import { app, show, trial } from './test-support';

const subsetsOf = (nodes: string) =>
  upTo(2 ** nodes.length)
    .slice(1)
    .map((bits) => [...nodes].filter((_, i) => bits & (1 << i)));

test('a trial leaves the page’s own run alone, also if its scenario is invalid', async () => {
  const before = await app.session.ask('digest', {});
  await trial({ until_ms: 500 }, [['ring']]);
  await expect(trial({ config: { n: 99 }, until_ms: 1 }, [])).rejects.toThrow('config.n');
  expect(await app.session.ask('digest', {})).toBe(before);
});

test.each([
  ['AB', 'AB'],
  ['ABC', 'ABC'],
  ['ABD', 'ABC'],
  ['ABCD', 'ABCD'],
  ['ABCDE', 'ABCDE'],
])(
  'a write to %s is missed by a read from %s if the quorums are disjoint',
  async (targets, replicas) => {
    const [n, isSloppy] = [replicas.length, targets !== replicas];
    let missedDespiteRule = 0;
    for (const writers of subsetsOf(targets)) {
      for (const readers of subsetsOf(replicas)) {
        const setup = { n, writers, readers };
        const { result, caption, isReached } = await show(OVERLAP, Number(isSloppy), setup);
        const isStale = !writers.some((node) => readers.includes(node));
        expect(result).toMatchObject({ writers, readers, isStale, value: isStale ? OLD : NEW });
        const updated = Object.keys(result.stored).filter((node) => result.stored[node] === NEW);
        expect(updated.sort()).toEqual(writers);
        const sum = writers.length + readers.length;
        expect(caption).toContain(`R + W = ${sum}, ${sum <= n ? 'not ' : ''}more than N = ${n}`);
        expect(caption.includes('Stale read')).toBe(isStale);
        expect(caption.includes('must share')).toBe(sum > n && !isSloppy);
        expect(isReached).toBe(sum > n && isStale === isSloppy);
        if (isStale && sum > n) missedDespiteRule++;
      }
    }
    expect(missedDespiteRule > 0).toBe(isSloppy);
  },
  60_000,
);

test('the overlap figure counts each pair of quorums once', async () => {
  const { caption } = await show(OVERLAP, 0, {
    n: 4,
    readers: ['A'],
    tried: ['A A', 'A C', 'B B'],
  });
  expect(caption).toContain('tried 3 of 16 pairs, and 1 missed');
});

test('a quorum keeps its size, and has distinct candidates, whatever is clicked', async () => {
  const candidates = ['A', 'B', 'D'];
  const [picks, node] = [fc.shuffledSubarray(['A', 'B', 'C', 'D']), fc.constantFrom(...candidates)];
  await fc.assert(
    fc.property(picks, fc.integer({ min: 1, max: 3 }), node, (earlier, size, clicked) => {
      const before = resized(earlier, candidates, size);
      const after = toggled(before, candidates, clicked);
      for (const quorum of [before, after]) {
        expect(candidates.filter((one) => quorum.includes(one))).toHaveLength(size);
        expect(quorum).toHaveLength(size);
      }
      expect(after.includes(clicked)).toBe(size === 3 || !before.includes(clicked));
    }),
    { seed: 1 },
  );
});

test('every clock is its context’s maximum, with the coordinator’s next counter', async () => {
  const move = fc.record({
    client: fc.constantFrom(...CLIENTS),
    via: fc.constantFrom(null, ...COORDINATORS),
  });
  type Model = { name: string; clock: Record<string, number>; cart: string[] };
  const check = async (later: Move[]) => {
    const moves: Move[] = [{ client: 'Ann', via: 'A' }, ...later];
    const known: Record<string, Model[]> = {};
    const made: (Model & { via: string; lost: string[] })[] = [];
    let stored: Model[] = [];
    for (const { client, via } of moves) {
      if (!via) {
        known[client] = stored;
        continue;
      }
      const read = known[client] ?? [];
      const clock: Model['clock'] = {};
      for (const [node, counter] of read.flatMap((one) => Object.entries(one.clock))) {
        clock[node] = Math.max(clock[node] ?? 0, counter);
      }
      clock[via] = 1 + made.filter((one) => one.via === via).length;
      const cart = ITEMS.filter(
        (item, i) => i === made.length || read.some((one) => one.cart.includes(item)),
      );
      const isAhead = (one: Model) =>
        Object.entries(one.clock).some(([node, counter]) => counter > (clock[node] ?? 0));
      const lost = stored.filter(
        (one) => !isAhead(one) && one.cart.some((item) => !cart.includes(item)),
      );
      const version = {
        name: `V${made.length + 1}`,
        via,
        clock,
        cart,
        lost: lost.map(({ name }) => name),
      };
      made.push(version);
      known[client] = [version];
      stored = [...stored.filter(isAhead), version];
    }
    const { result, isReached } = await show(CLOCKS, 1, { moves });
    expect(result.versions).toMatchObject(made);
    expect(result.versions.map(({ clock }) => clock)).toEqual(made.map(({ clock }) => clock));
    expect(result.latest).toEqual(stored.map(({ name }) => name));
    expect(isReached).toBe(stored.length > 1);
  };
  await fc.assert(fc.property(fc.array(move, { minLength: 3, maxLength: 6 }), check), {
    seed: 1,
    numRuns: 30,
  });
}, 60_000);

test('overwriting a sibling is no merge', async () => {
  const moves: Move[] = [...(CLOCKS.stages[2]?.start.moves ?? []), { client: 'Ann', via: 'C' }];
  const { result, caption, isReached } = await show(CLOCKS, 2, { moves });
  expect([result.latest, isReached]).toEqual([['V5'], false]);
  expect(caption).toContain('V4 is lost');
});

const md5 = (key: string) => createHash('md5').update(key).digest('hex');
const angleOf = (key: string) => Number.parseInt(md5(key).slice(0, 12), 16) / 16 ** 12;
const KEYS = Array.from({ length: 120 }, (_, i) => `cart:${i + 1}`).sort(
  (one, other) => angleOf(one) - angleOf(other),
);

test('a key belongs to the next node clockwise, and a join moves keys only to the new node', async () => {
  const { ranges } = await runHashing(trial, { key: '', joinsAt: null, tokens: null });
  const onNodes = ranges.map(({ to }) => Math.floor(to * 360));
  const place = fc.oneof(fc.integer({ min: 0, max: 359 }), fc.constantFrom(0, 359, ...onNodes));
  const check = async (key: string, joinsAt: number) => {
    const result = await runHashing(trial, { key, joinsAt, tokens: null });
    const ownerAt = (all: typeof ranges, angle: number) =>
      (all.find(({ to }) => to >= angle) ?? all[0])?.node;
    expect(result.typed).toMatchObject({ hash: md5(key), node: ownerAt(ranges, angleOf(key)) });
    const token = result.ranges.find(({ node }) => node === 6)?.to ?? -1;
    expect(Math.abs(((token * 360 - joinsAt + 540) % 360) - 180)).toBeLessThan(2.01);
    const old = result.ranges.filter(({ node }) => node < 6);
    expect(result.keys.map(({ ring, modulo }) => ({ ring, modulo }))).toEqual(
      KEYS.map((one) => ({
        ring: [ownerAt(old, angleOf(one)), ownerAt(result.ranges, angleOf(one))],
        modulo: [6n, 7n].map((nodes) => Number(BigInt(`0x${md5(one)}`) % nodes)),
      })),
    );
  };
  const key = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 10 });
  await fc.assert(fc.property(key, place, check), { seed: 1, numRuns: 25 });
});

test('more tokens even out the shares', async () => {
  const spreads = [];
  for (const tokens of [1, 2, 4, 8, 16, 32, 256]) {
    const { shares, ranges } = await runHashing(trial, { key: 'k', joinsAt: null, tokens });
    expect(ranges).toHaveLength(6 * tokens);
    expect(shares.reduce((sum, share) => sum + share)).toBeCloseTo(1);
    spreads.push(Math.max(...shares) / Math.min(...shares));
  }
  expect(spreads).toEqual(spreads.toSorted((a, b) => b - a));
  expect(spreads.at(-1)).toBeLessThan(1.25);
});

test('lesson 9 quotes how many sets of three disks hold all replicas of a cart in the shop', async () => {
  const carts = upTo(120).map((i) => ['key', `cart-${i}`] as const);
  const fatalSets = async (isVirtual: boolean) => {
    const config = withPlacement(SHOP.config ?? {}, isVirtual);
    const keys = await trial({ ...SHOP, config, until_ms: 3000 }, carts);
    expect(keys.map(({ holders }) => holders.length)).toEqual(carts.map(() => 3));
    expect(keys.every(({ alive }) => alive.length > 0)).toBe(true);
    return new Set(keys.map(({ holders }) => `${holders.map(({ node }) => node).sort()}`)).size;
  };
  const step = JSON.stringify(LESSONS[8]?.scenario.guide?.[3]);
  expect(step).toContain(`"${await fatalSets(false)} of ${(12 * 11 * 10) / 6}"`);
  expect(step).toContain(`"${await fatalSets(true)} do,`);
});
