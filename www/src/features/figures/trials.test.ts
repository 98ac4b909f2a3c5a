/** What the figures get from the engine, checked against the textbook's rules. */

// @ts-expect-error The page has no types for Node, on which this test runs.
import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { openApp } from '../../state/test-engine';
import { COORDINATORS, runClocks, type Write } from './clocks-trial';
import { runHashing } from './hashing-trial';
import { resized, toggled } from './overlap';
import { NEW, OLD, runOverlap } from './overlap-trial';
import { runTail } from './tail-trial';
import { type RunTrial, trialsOn } from './trial';

let app: Awaited<ReturnType<typeof openApp>>;
let trial: RunTrial;
beforeAll(async () => {
  app = await openApp();
  trial = trialsOn(app.session);
});

const subsetsOf = (nodes: string) =>
  [1, 2, 3, 4, 5, 6, 7].map((bits) => [...nodes].filter((_, i) => bits & (1 << i)));

test('a trial leaves the page’s own run alone, also if its scenario is invalid', async () => {
  const before = await app.session.ask('digest', {});
  await trial({ until_ms: 500 }, [['ring']]);
  await expect(trial({ config: { n: 99 }, until_ms: 1 }, [])).rejects.toThrow('config.n');
  expect(await app.session.ask('digest', {})).toBe(before);
});

test.each([false, true])(
  'a read is stale if the quorums are disjoint (failure: %s)',
  async (hasFailure) => {
    let missedDespiteRule = 0;
    for (const writers of subsetsOf(hasFailure ? 'ABD' : 'ABC')) {
      for (const readers of subsetsOf('ABC')) {
        const result = await runOverlap(trial, { writers, readers, hasFailure });
        const isStale = !writers.some((node) => readers.includes(node));
        expect(result).toMatchObject({ writers, readers, isStale, value: isStale ? OLD : NEW });
        const updated = Object.keys(result.stored).filter((node) => result.stored[node] === NEW);
        expect(updated.sort()).toEqual(writers);
        if (isStale && writers.length + readers.length > 3) missedDespiteRule++;
      }
    }
    expect(missedDespiteRule > 0).toBe(hasFailure);
  },
);

test('a quorum keeps its size, and has distinct candidates, whatever is clicked', () => {
  const candidates = ['A', 'B', 'D'];
  const [picks, node] = [fc.shuffledSubarray(['A', 'B', 'C', 'D']), fc.constantFrom(...candidates)];
  fc.assert(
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
  const move = fc.tuple(fc.constantFrom(...COORDINATORS), fc.nat());
  const check = async (moves: [string, number][]) => {
    const writes: Write[] = [{ via: 'A', context: '' }];
    const clocks: Record<string, Record<string, number>> = { D1: { A: 1 } };
    const seen: Record<string, string[]> = { D1: [] };
    let result = await runClocks(trial, writes);
    for (const [via, choice] of moves) {
      const { id, names } = result.contexts[choice % result.contexts.length] ?? result.latest;
      const stored = result.latest.names;
      const name = `D${writes.push({ via, context: id })}`;
      const clock: Record<string, number> = {};
      for (const [node, counter] of names.flatMap((one) => Object.entries(clocks[one] ?? {}))) {
        clock[node] = Math.max(clock[node] ?? 0, counter);
      }
      clock[via] = writes.filter((write) => write.via === via).length;
      clocks[name] = clock;
      seen[name] = names.flatMap((one) => [one, ...(seen[one] ?? [])]);
      const isAhead = (one: string) =>
        Object.entries(clocks[one] ?? {}).some(([node, counter]) => counter > (clock[node] ?? 0));
      result = await runClocks(trial, writes);
      const lost = stored.filter((one) => !isAhead(one) && !seen[name]?.includes(one));
      expect(result.versions.at(-1)).toMatchObject({ name, read: names, lost });
      expect(result.versions.at(-1)?.clock).toEqual(clock);
      expect(result.latest.names).toEqual([...stored.filter(isAhead), name]);
    }
  };
  await fc.assert(fc.asyncProperty(fc.array(move, { maxLength: 6 }), check), {
    seed: 1,
    numRuns: 40,
  });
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
  await fc.assert(fc.asyncProperty(key, place, check), { seed: 1, numRuns: 25 });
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

test('a slow replica moves the tail and not the median, and most if writes wait for it', async () => {
  const [bypassed, awaited] = [
    await runTail(trial, { factor: 6, w: 2 }),
    await runTail(trial, { factor: 6, w: 3 }),
  ];
  const { usual } = bypassed;
  for (const { writes, median_ms, p999_ms } of [bypassed, awaited]) {
    const above = (ms: number) => writes.filter(({ latency_ms }) => latency_ms > ms).length;
    expect([writes.length, above(median_ms), above(p999_ms)]).toEqual([1000, 500, 1]);
    expect(median_ms).toBeLessThan(1.5 * usual.median_ms);
  }
  expect(bypassed.p999_ms).toBeGreaterThan(1.5 * usual.p999_ms);
  expect(awaited.p999_ms).toBeGreaterThan(3 * bypassed.p999_ms);
  const slowest = awaited.writes.toSorted((a, b) => b.latency_ms - a.latency_ms).slice(0, 100);
  expect(slowest.filter(({ hasSlowReplica }) => hasSlowReplica).length).toBeGreaterThan(95);
}, 60_000);
