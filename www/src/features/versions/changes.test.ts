import { expect, test } from 'vitest';
import { changesOf, resurfacedIn } from './changes';
import type { Card } from './stored';

const card = (value: string, ...covers: number[]) =>
  ({ version: [{ value }], covers, holders: [] }) as Card;

/** One sibling replaces the eggs with tea, the other adds jam, and the last card is their union. */
const CARDS = [
  card('milk, eggs'),
  card('milk, tea', 0),
  card('milk, eggs, jam', 0),
  card('milk, tea, eggs, jam', 1, 2),
];

test('a card with one parent says what it added and removed', () => {
  const changes = CARDS.map((one) => changesOf(one, CARDS));
  expect(changes).toEqual([[], ['+\u00a0tea', '−\u00a0eggs'], ['+\u00a0jam'], []]);
});

test('only an item that a sibling had removed resurfaces in a merge', () => {
  expect(CARDS.map((one) => resurfacedIn(one, CARDS))).toEqual([[], [], [], ['eggs']]);
});
