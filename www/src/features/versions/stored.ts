/** Completes a key's version graph with the stored versions whose writes the engine has forgotten. */

import type { KeyView, LineageEntry } from '../../engine/types';
import { descendsFrom, includes } from '../../state/versions';

/** Of a forgotten write, only the version and its holders are known. */
export type Card = Pick<LineageEntry, 'version' | 'covers' | 'holders'> &
  Partial<LineageEntry> & { isSuperseded?: boolean };

export function withStored(made: readonly LineageEntry[], { holders, alive }: KeyView): Card[] {
  const stored = new Map(holders.flatMap(({ versions }) => versions.map((one) => [one.id, one])));
  for (const { version } of made) stored.delete(version[0].id);
  const added = [...stored.values()].map(
    (version): Card => ({
      version: [version],
      covers: [],
      holders: holders
        .filter(({ versions }) => includes(versions, version))
        .map(({ node, place = null, hint_for = null }) => ({ node, place, hint_for })),
    }),
  );
  const isAlive = ({ version }: Card) => includes(alive, version[0]);
  const older = added.filter((card) => !isAlive(card));
  const known = made.map((one) => ({ ...one, covers: one.covers.map((i) => i + older.length) }));
  const cards: Card[] = [...older, ...known, ...added.filter(isAlive)];
  const newest = cards.filter(isAlive);
  cards.forEach((card, i) => {
    if (!card.holders.length || isAlive(card) || cards.some(({ covers }) => covers.includes(i)))
      return;
    card.isSuperseded = true;
    // Some version of `alive` supersedes it. An arrow is drawn only if it is certain which.
    const heirs = newest.filter(
      ({ version }) => newest.length === 1 || descendsFrom(version[0].clock, card.version[0].clock),
    );
    if (heirs.length === 1) heirs[0]?.covers.push(i);
  });
  return cards;
}
