import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compare, radixOf, readNumber } from '../exact-number.ts';
import { Sim } from '../lab/test-support.ts';
import { labelOf, positionOf } from '../position-labels.ts';
import { replicasOf, walkOf } from './numbered-ring.ts';
import type { Entry, Settings } from './paste/sheet.ts';
import { NOTATIONS } from './paste/test-support.ts';
import { problemOf } from './problem.ts';
import { answerOf, scenarioOfProblem, WRITE } from './problem-answer.ts';
import { advance, runTo } from './run.ts';

const entry = (role: Entry['role'], name: string, ...positions: string[]) => ({
  role,
  name,
  positions,
});
const rank = fc.integer({ min: 1, max: 99 });

/** The last token joins. A key is on a token now and then. */
const problems = fc
  .record({
    ranks: fc.uniqueArray(rank, { minLength: 4, maxLength: 9 }),
    keys: fc.uniqueArray(rank, { minLength: 1, maxLength: 4 }),
    notation: fc.constantFrom(...Object.values(NOTATIONS)),
    n: fc.integer({ min: 1, max: 3 }),
  })
  .map(({ ranks, keys, notation, n }) => {
    const tokens = ranks.map((at, i) => ({
      at,
      node: i + 1 < ranks.length ? `${'ABCD'[i % 4]}` : 'X',
    }));
    const entries = [
      ...tokens.map(({ at, node }) => entry(node === 'X' ? 'join' : 'node', node, notation(at))),
      ...keys.map((at) => entry('key', '', notation(at))),
    ];
    return { tokens, keys, notation, n, problem: problemOf(entries, { n: `${n}` }) };
  });

function clockwise(tokens: { at: number; node: string }[], key: number, n: number): string[] {
  const distance = ({ at }: { at: number }) => (at - key + 100) % 100;
  return [
    ...new Set(tokens.toSorted((a, b) => distance(a) - distance(b)).map(({ node }) => node)),
  ].slice(0, n);
}

test('the answer agrees with a walk over the ranks, in every notation', async () => {
  const property = fc.property(problems, ({ tokens, keys, notation, n, problem }) => {
    const answer = answerOf(Sim, problem);
    const text = (at: number) => notation(at).replace('-', '−');
    expect(answer.keys).toMatchObject(
      keys.map((key) => ({
        subject: `The key at ${text(key)}`,
        replicas: clockwise(tokens.slice(0, -1), key, n),
        afterJoin: clockwise(tokens, key, n),
      })),
    );
    const takes = (key: number) => clockwise(tokens, key, n).includes('X');
    const named = [...`${answer.join.at(-1)}`.matchAll(/key at (\S+?)(?=,| and |\.(?: |$))/g)];
    expect(named.map(([, at]) => at)).toEqual(keys.filter(takes).map(text));
    const start = tokens.find(({ at }) => !takes(at) && takes(at + 1));
    const share =
      start && `after ${text(start.at)}, up to and including ${text(tokens.at(-1)?.at ?? 0)}.`;
    expect(answer.join[0]).toContain(share ?? 'every position');
  });
  await fc.assert(property, { seed: 3, numRuns: 300 });
});

test('the ring that opens stores the keys where the answer says, before and after the join', async () => {
  const property = fc.property(problems, ({ n, problem }) => {
    const scenario = scenarioOfProblem(problem);
    const names = scenario.script?.flatMap(({ put }) => put?.as ?? []) ?? [];
    const stored = runTo(Sim, scenario, WRITE.done_ms, (sim) => {
      const walks = () => names.map((name) => replicasOf(walkOf(sim, sim.op(name).key, n)));
      const before = walks();
      advance(sim, 20_000);
      return walks().map((afterJoin, i) => ({ replicas: before[i], afterJoin }));
    });
    expect(answerOf(Sim, problem).keys).toMatchObject(stored);
  });
  await fc.assert(property, { seed: 4, numRuns: 100 });
});

test('a number typed later gets a position in the right order, and a known one its own', async () => {
  const property = fc.property(
    problems,
    fc.array(rank, { maxLength: 3 }),
    ({ tokens, keys, notation, problem }, later) => {
      const { labels } = problem.ring;
      const positions = new Map<number, number>();
      for (const at of [...tokens.map(({ at }) => at), ...keys, ...later]) {
        const position = positionOf(notation(at), labels);
        if (labels) labels[position] ??= notation(at);
        expect(positions.get(at) ?? position).toBe(position);
        positions.set(at, position);
      }
      const rising = [...positions].sort(([a], [b]) => a - b).map(([, position]) => position);
      expect(rising).toEqual([...new Set(rising)].sort((a, b) => a - b));
    },
  );
  await fc.assert(property, { seed: 5, numRuns: 500 });
});

test('a typed number that has no place is refused', () => {
  const labels = { 0: '0', 7: '0.5', 8: '0.6', 4095: '1' };
  for (const [text, cause] of [
    ['0.55', 'no room'],
    ['2', 'outside'],
    ['-1', 'outside'],
    ['5%', 'not a position'],
    ['x', 'not a position'],
  ]) {
    expect(() => positionOf(`${text}`, labels)).toThrow(cause);
  }
});

test.each([
  ['2^5', '32'],
  ['2³', '8'],
  ['2**-2', '¼'],
  ['3·2^4', '0x30'],
  ['-2^63', '−9223372036854775808'],
  ['2^8 - 1', '0b11111111'],
  ['2^7/4', '32°'],
  ['1.5e3', '１５００'],
  ['.50', '1/2'],
])('%s equals %s', (a, b) => {
  const [one, other] = [readNumber(a), readNumber(b)];
  expect(one && other && compare(one, other)).toBe(0);
});

test.each(['', '1,200', '1/0', '1e3', '1½', '5-3', '1 2', '2^9999', '1.2.3'])(
  '%j is no number',
  (text) => {
    expect(readNumber(text)).toBeNull();
  },
);

test('the sample of a scenario with labels opens, and keeps them', () => {
  const file = new URL('../../../tests/fixtures/released/labelled-ring.json', import.meta.url);
  const sample = JSON.parse(readFileSync(file, 'utf8'));
  const [kept, walk] = runTo(Sim, sample, WRITE.done_ms, (sim) => {
    return [JSON.parse(sim.scenario()), walkOf(sim, sim.op(WRITE.name).key, 2)] as const;
  });
  expect(walk.map(({ position }) => kept.position_labels[position])).toEqual(['3/4', '1/8']);
});

const RING = [entry('node', 'A', '-6'), entry('node', 'B', '3')];

test('small whole numbers stay as they are, and settings that are not given suit the ring', () => {
  const { config, position_labels } = scenarioOfProblem(problemOf(RING, {}));
  expect([config, position_labels]).toMatchObject([
    { hash_space: [-8, 7], n: 2, r: 2, w: 2 },
    undefined,
  ]);
});

test('a key at the open end of a range belongs to the next range', () => {
  const entries = [
    entry('node', 'A', '<25'),
    entry('node', 'B', '<50'),
    entry('key', '', '24', '25', '50'),
  ];
  expect(
    answerOf(Sim, problemOf(entries, { n: '1' })).keys.flatMap(({ replicas }) => replicas),
  ).toEqual([...'ABA']);
});

test.each<[Settings, Entry[], string]>([
  [{ n: '3' }, [], 'from 1 to 2, the number of nodes'],
  [{ n: '1', w: '2' }, [], 'which is N'],
  [{ low: '0' }, [], 'A at −6 is below the ring’s start'],
  [{ high: '7' }, [entry('key', '', '9')], 'The key at 9 is beyond'],
  [{ low: '7', high: '7' }, [], 'must be above'],
  [{}, [entry('key', '', '1,200')], 'is not a number'],
  [{}, [entry('key', '', '5%')], 'no percent sign'],
  [{}, [entry('join', 'C', '6/2')], 'is on a token of B'],
  [{}, [entry('join', 'B', '5')], 'B is already a node'],
])('%j with %j is refused', (settings, more, cause) => {
  expect(() => problemOf([...RING, ...more], settings)).toThrow(cause);
});

const many = (role: Entry['role'], count: number) =>
  entry(role, role === 'key' ? '' : 'Z', ...Array.from({ length: count }, (_, i) => `${i + 10}`));

test.each<[Settings, Entry[], string | null]>([
  [{}, [many('key', 50)], null],
  [{}, [many('key', 51)], 'at most 50 keys'],
  [{}, [many('node', 998)], null],
  [{}, [many('node', 999)], 'at most 1000 tokens'],
  [{ low: '-6', high: '3', n: ' ' }, [], null],
  [{ r: '0' }, [], 'R must be from 1'],
  [{}, [entry('node', '', '1')], 'A node needs a name'],
  [{}, [entry('key', '')], 'A key has no position'],
  [{}, [entry('node', 'C')], 'C has no position'],
])('limit %# holds exactly', (settings, more, cause) => {
  const check = expect(() => problemOf([...RING, ...more], settings));
  if (cause) check.toThrow(cause);
  else check.not.toThrow();
});

test('a ring needs a node, and only positions need the percent sign', () => {
  expect(() => problemOf([entry('key', '', '1')], {})).toThrow('Enter the nodes');
  expect(() => problemOf([entry('node', 'A', '5%')], { low: '0' })).not.toThrow();
});

test.each([
  [['0', '7'], { low: 0, high: 7 }],
  [['1', '8'], { low: 0, high: 15 }],
  [['-4', '3'], { low: -4, high: 3 }],
  [['1', '9999'], { high: 4095, labels: expect.anything() }],
])('the tokens %j get the smallest usual ring', (tokens, ring) => {
  expect(problemOf([entry('node', 'A', ...tokens)], {}).ring).toMatchObject(ring);
});

test.each([
  ['90°', 0.25],
  ['25%', 0.25],
  ['3/4', 0.75],
  ['-0.5', 0.25],
  ['0.0', 0],
])('%s is drawn at %d of the circle', (token, part) => {
  const [{ position = -1 } = {}] = problemOf([entry('node', 'A', token)], {}).ring.tokens;
  expect(position / 4095).toBeCloseTo(part, 1);
});

test('the answer says which keys move, and its drawing marks one walk or the joins', () => {
  const answer = (...more: Entry[]) => answerOf(Sim, problemOf([...RING, ...more], { n: '1' }));
  const [join, moved, stays] = [
    entry('join', 'C', '0'),
    entry('key', 'k', '-1'),
    entry('key', 'j', '2'),
  ];
  expect(answer(join).join).toHaveLength(1);
  expect(answer(join, moved).join[1]).toBe('That moves k at −1.');
  expect(answer(join, moved, stays).join[1]).toBe('That moves k at −1. No other key moves.');
  expect(answer(join, stays).join[1]).toBe('No key moves.');
  expect(answer(join, moved).line).toMatchObject({ notes: { 0: 'joins' }, keys: [-1] });
  expect(answer(moved, stays).line.notes).toEqual({});
  const { keys, join: none, line } = answer(moved);
  expect([keys[0]?.afterJoin, none, Object.keys(line.notes ?? {})]).toEqual([undefined, [], ['3']]);
});

test('the scenario has the labels of a scaled ring, and each newcomer’s own tokens', () => {
  const joins = [entry('join', 'C', '0.5'), entry('join', 'D', '1', '2')];
  const { script = [], position_labels } = scenarioOfProblem(problemOf([...RING, ...joins], {}));
  const labelsOf = (tokens?: number[] | null) => tokens?.map((at) => position_labels?.[at]);
  expect(script?.map(({ join }) => labelsOf(join?.tokens))).toEqual([['0.5'], ['1', '2']]);
});

test('a new number takes the last free position, at its share of the gap', () => {
  expect(positionOf('0.55', { 7: '0.5', 9: '0.6' })).toBe(8);
  expect(positionOf('-1', { 1: '0' })).toBe(0);
  const labels = { 0: '0', 1001: '100' };
  expect(positionOf('10', labels)).toBeLessThan(positionOf('90', labels));
  expect(() => positionOf('x', undefined)).toThrow('Enter a whole number');
});

test('one hexadecimal number makes all of them so, and a number has limits', () => {
  expect([radixOf(['10', 'ff']), radixOf(['10', '1e3'])]).toEqual([16, 10]);
  const texts = ['9'.repeat(160), '9'.repeat(161), '2^1024', '2^1025', '1/2/3', '1/x'];
  expect(texts.map((text) => readNumber(text) !== null)).toEqual([
    true,
    false,
    true,
    false,
    false,
    false,
  ]);
});

test('a thousand scaled tokens keep apart, and only their positions have labels', () => {
  const halves = Array.from({ length: 1000 }, (_, i) => `${i}.5`);
  const { tokens, labels } = problemOf([entry('node', 'A', ...halves)], { high: '2^64' }).ring;
  const positions = tokens.map(({ position }) => position);
  expect(positions).toEqual([...new Set(positions)].sort((a, b) => a - b));
  expect(Math.max(...positions)).toBeLessThan(4095);
  expect([positions[0] ?? 0, 4000].map((at) => labelOf(at, labels))).toEqual(['0.5', '']);
});

test('a node that joins between all tokens stores every position', () => {
  const problem = problemOf([...RING, entry('join', 'C', '0', '5')], { n: '2' });
  expect(answerOf(Sim, problem).join).toEqual(['With N = 2, C stores every position.']);
});

test('without a given N, the answer names the owner first', () => {
  const ring = [...RING, entry('node', 'C', '5'), entry('key', '', '0')];
  const [key] = answerOf(Sim, problemOf(ring, {})).keys;
  expect(key?.replicas).toEqual(['B']);
  expect(key?.explanation.slice(1)).toEqual([
    'So B owns the key.',
    'With N = 3, its replicas would be B, C and A.',
  ]);
  expect(answerOf(Sim, problemOf([...ring, entry('join', 'D', '4')], {})).join).toEqual([
    'D owns the positions after 3, up to and including 4.',
    'No key moves.',
  ]);
});

test('a node with more tokens than the engine allows is still one replica', () => {
  const entries = [...RING, many('node', 200), entry('key', '', '70', '209')];
  const { keys } = answerOf(Sim, problemOf(entries, { n: '3' }));
  expect(keys.map(({ replicas }) => replicas.join(''))).toEqual(['ZAB', 'ZAB']);
});
