import type { Snapshot } from '../engine/protocol';
import { zoneNames } from '../state/shop/scenario';
import { shoppersOf } from '../state/shop/traffic';

/** In a larger ring, colours no longer tell nodes apart, and labels have no room. */
export const SMALL_RING = 12;

/** The class that sets `--tint` to a node's colour. A live ring gives `tints`. */
export const tintOf = (node: number, tints?: readonly number[]): string =>
  `tint-${(tints?.[node] ?? node) % SMALL_RING}`;

/** The first three are blue, grey and orange, which differ with any colour vision. */
const ZONE_TINTS = [0, 6, 2, 1, 5, 3, 4, 7, 8, 9, 10, 11];

export const tintOfZone = (index: number): number => ZONE_TINTS[index % SMALL_RING] ?? 0;

/** In a shop with data centres, returns the colour of each node's data centre. */
export function zoneTints({
  ring,
  actions = [],
}: Pick<Snapshot, 'ring' | 'actions'>): number[] | undefined {
  const zones = shoppersOf(actions) ? zoneNames(ring.nodes) : [];
  if (zones.length === 0) return undefined;
  return ring.nodes.map(({ zone }) => tintOfZone(zones.indexOf(zone)));
}
