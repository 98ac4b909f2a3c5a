import { expect, test } from 'vitest';
import type { KeyView, Lineage } from '../../engine/types';
import { pausedShop } from '../../state/paused-shop.test-support';
import { HALVES, kill, STOP } from '../../state/shop.test-support';
import { descendsFrom } from '../../state/versions';
import { withStored } from './stored';

test('each stored version has one card, which is current exactly if the engine says so', async () => {
  const { app, play } = await pausedShop();
  await play(15_000, HALVES);
  await play(500, ...[1, 2, 3, 4, 5].map((i) => ({ put: { key: `cart-${i}`, value: 'own' } })));
  let arrows = 0;
  for (let i = 0; i < 120; i++) {
    const read = (reader: 'key' | 'lineage') =>
      app.session.ask('read', { question: [reader, `cart-${i}`] });
    const [view, { made }] = [(await read('key')) as KeyView, (await read('lineage')) as Lineage];
    expect(made.length, 'the shoppers’ writes').toBeGreaterThan(0);
    for (const cards of [withStored(made, view), withStored([], view)]) {
      const covered = cards.flatMap(({ covers }) => covers);
      const current = cards.filter(
        (card, at) => card.holders.length && !card.isSuperseded && !covered.includes(at),
      );
      expect(current.map(({ version }) => version[0].id).sort()).toEqual(
        view.alive.map(({ id }) => id).sort(),
      );
      expect(cards.flatMap(({ holders }) => holders)).toHaveLength(
        view.holders.flatMap(({ versions }) => versions).length,
      );
      for (const { version, covers } of cards) {
        for (const old of covers)
          expect(descendsFrom(version[0].clock, cards[old]?.version[0].clock ?? {})).toBe(true);
      }
      arrows += covered.length;
    }
  }
  expect(arrows).toBeGreaterThan(20);
});

test('a forgotten version on a dead node leaves the arrows of the known writes intact', async () => {
  const { app, play } = await pausedShop();
  const key = 'cart-109';
  await play(1000, STOP, kill('E'));
  await play(1000, { get: { as: 'read', key } });
  await play(1000, { put: { as: 'first', key, value: 'tea', context: 'read' } });
  await play(1000, { put: { as: 'second', key, value: 'figs', context: 'first' } });
  const read = (reader: 'key' | 'lineage') => app.session.ask('read', { question: [reader, key] });
  const known = ((await read('lineage')) as Lineage).made
    .slice(-2)
    .map((one, i) => ({ ...one, covers: i ? [0] : [] }));
  const cards = withStored(known, (await read('key')) as KeyView);
  expect(cards.map(({ op, covers }) => [op, covers])).toEqual([
    [undefined, []],
    ['first', []],
    ['second', [1, 0]],
  ]);
});
