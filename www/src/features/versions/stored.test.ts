import { expect, test } from 'vitest';
import type { KeyView, Lineage } from '../../engine/types';
import { pausedShop } from '../../state/paused-shop.test-support';
import { HALVES } from '../../state/shop.test-support';
import { descendsFrom, nameOf } from '../../state/versions';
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
    for (const cards of [withStored(made, view), withStored([], view)]) {
      const covered = cards.flatMap(({ covers }) => covers);
      const current = cards.filter(
        (card, at) => card.holders.length && !card.isSuperseded && !covered.includes(at),
      );
      expect(current.map(({ version }) => nameOf(version[0])).sort()).toEqual(
        view.alive.map(nameOf).sort(),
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
