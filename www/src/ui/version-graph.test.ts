import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrange, type Card } from './version-graph';

const cardsOf = (...parents: number[][]): Card[] =>
  parents.map((supersedes) => ({ supersedes, height: 100 }));

test('siblings share a column, and their merge is centred in the next', () => {
  const { cards, columns } = arrange(cardsOf([], [0], [0], [1, 2]));
  expect(columns).toBe(3);
  expect(cards.map(({ column }) => column)).toEqual([0, 1, 1, 2]);
  const [, first = 0, second = 0, merged] = cards.map(({ y }) => y);
  expect(merged).toBe((first + second) / 2);
});

test('all current versions are in the last column, however old', () => {
  expect(arrange(cardsOf([], [0], [0], [2])).cards.map(({ column }) => column)).toEqual([
    0, 2, 1, 2,
  ]);
});

const GRAPHS: fc.Arbitrary<Card[]> = fc
  .array(fc.tuple(fc.integer({ min: 40, max: 240 }), fc.array(fc.nat(), { maxLength: 3 })), {
    minLength: 1,
    maxLength: 24,
    size: 'max',
  })
  .map((rows) =>
    rows.map(([height, picks], i) => ({
      height,
      supersedes: i ? [...new Set(picks.map((pick) => pick % i))] : [],
    })),
  );

test('in any graph, edges join the right cards, and nothing else touches a card', async () => {
  const property = fc.property(GRAPHS, (given) => {
    const { cards, edges, height } = arrange(given);
    const touching = (column: number, y: number, half: number): number[] =>
      cards.flatMap((card, i) => {
        const reach = half + (given[i]?.height ?? 0) / 2 + 4;
        return card.column === column && Math.abs(card.y - y) < reach ? [i] : [];
      });
    for (const [i, { column, y }] of cards.entries()) {
      const half = (given[i]?.height ?? 0) / 2;
      expect(touching(column, y, half)).toEqual([i]);
      expect(Math.min(y, height - y)).toBeGreaterThan(half);
    }
    const met = edges.map((edge) => edge.flatMap(({ column, y }) => touching(column, y, 0)).join());
    const wanted = given.flatMap(({ supersedes }, i) => supersedes.map((old) => `${old},${i}`));
    expect(met.sort()).toEqual(wanted.sort());
    for (const edge of edges) {
      expect(new Set(edge.map(({ column }, i) => column - i)).size).toBe(1);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});
