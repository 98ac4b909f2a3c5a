import type { Snapshot } from '../engine/protocol';
import { zoneNames } from '../state/shop/scenario';
import { shoppersOf } from '../state/shop/traffic';

/** In a larger ring, colours no longer tell nodes apart, and labels have no room. */
export const SMALL_RING = 12;

const ZONE_TINTS = 6;

/** Data centres have tints of their own, which are numbered downwards from -1. */
export const tintOfZone = (index: number): number => -1 - (Math.max(0, index) % ZONE_TINTS);

/** Returns the class that sets `--tint`. */
export const tintClass = (tint: number): string =>
  tint < 0 ? `tint-zone-${-tint}` : `tint-${tint % SMALL_RING}`;

/** The class that sets `--tint` to a node's colour. A live ring gives `tints`. */
export const tintOf = (node: number, tints?: readonly number[]): string =>
  tintClass(tints?.[node] ?? Math.max(0, node));

/** In a shop with data centres, returns the colour of each node's data centre. */
export function zoneTints({
  ring,
  live,
  actions = [],
}: Pick<Snapshot, 'ring' | 'live' | 'actions'>): number[] | undefined {
  const zones = shoppersOf(actions) ? zoneNames(ring.nodes, live?.zones) : [];
  if (zones.length === 0) return undefined;
  return ring.nodes.map(({ zone }) => tintOfZone(zones.indexOf(zone)));
}
