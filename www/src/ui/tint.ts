import type { Snapshot } from '../engine/protocol';
import { zoneNames } from '../state/shop/scenario';
import { shoppersOf } from '../state/shop/traffic';

/** In a larger ring, colours no longer tell nodes apart, and labels have no room. */
export const SMALL_RING = 12;

const ZONE_TINTS = 5;

/**
 * A data centre also has a shape: the corners of its discs that are square, clockwise from 1 at the
 * top left. The most distinct shapes come first. With the tints, a look repeats after 80 data centres.
 */
const ZONE_CORNERS = ',1234,24,12,34,13,1,3,14,23,2,4,123,134,124,234'.split(',');

/** Data centres have tints of their own, which are numbered downwards from -1. */
export const tintOfZone = (index: number): number => -1 - Math.max(0, index);

const cornersOf = (tint = 0): string =>
  tint < 0 ? (ZONE_CORNERS[(-1 - tint) % ZONE_CORNERS.length] ?? '') : '';

/** Returns the classes that give a disc within text the shape of its data centre. */
export const shapeClass = (tint?: number): string =>
  [...cornersOf(tint)].map((corner) => ` corner-${corner}`).join('');

/** A ring draws the same few discs a hundred times in each rendering. */
const paths = new Map<string, string>();
const PATHS_MAX = 500;

/** Returns the path of a node's disc around the origin, in the shape of its data centre. */
export function discPath(radius: number, tint?: number): string {
  const corners = cornersOf(tint);
  const key = `${radius} ${corners}`;
  if (paths.size > PATHS_MAX) paths.clear();
  const path = paths.get(key) ?? roundedSquare(radius, corners);
  paths.set(key, path);
  return path;
}

function roundedSquare(radius: number, corners: string): string {
  // All shapes have about the same area.
  const half = radius * (1 - 0.025 * corners.length);
  const arcs = [-1, 1, 1, -1].map((x, i) => {
    const y = i < 2 ? -1 : 1;
    const r = corners.includes(`${i + 1}`) ? half * Math.min(0.36, radius / 40) : half;
    const ends = [
      [x * half, y * (half - r)],
      [x * (half - r), y * half],
    ].map((end) => end.map((it) => it.toFixed(2)).join(' '));
    const [from, to] = i % 2 ? ends.reverse() : ends;
    return `${i ? 'L' : 'M'}${from}A${r.toFixed(2)} ${r.toFixed(2)} 0 0 1 ${to}`;
  });
  return `${arcs.join('')}Z`;
}

/** Returns the class that sets `--tint`, and those of a data centre's shape. */
export const tintClass = (tint: number): string =>
  tint < 0
    ? `tint-zone-${((-1 - tint) % ZONE_TINTS) + 1}${shapeClass(tint)}`
    : `tint-${tint % SMALL_RING}`;

/** The class that sets `--tint` to a node's colour. A live ring gives `tints`. */
export const tintOf = (node: number, tints?: readonly number[]): string =>
  tintClass(tints?.[node] ?? Math.max(0, node));

/** In a shop with data centres, returns the colour of each node's data centre. */
export function zoneTints({
  ring,
  zones: order,
  actions = [],
}: Pick<Snapshot, 'ring' | 'zones' | 'actions'>): number[] | undefined {
  const zones = shoppersOf(actions) ? zoneNames(ring.nodes, order) : [];
  if (zones.length === 0) return undefined;
  return ring.nodes.map(({ zone }) => tintOfZone(zones.indexOf(zone)));
}
