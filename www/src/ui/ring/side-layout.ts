/** Arranges the shop's two rings, with room for each side's title and counts. */

import { type Geometry, ORIGIN, type Point } from './geometry';
import { type Halves, halvesOf } from './two-rings';

export interface SideLayout extends Halves {
  /** Whether the counts stand inside their ring or beside it. A key's cards replace them. */
  counts: 'inside' | 'beside' | 'none';
  /** It includes the nodes. */
  radius: number;
  ringCentres: Point[];
}

/** The room above a ring for its title, and below it for its hints. */
export const TITLE_PX = 46;
const MARGIN_PX = 12;
/** A smaller ring has no room for the counts. */
const COUNTS_FROM_PX = 120;
/** Cards take this room on two sides of a ring, unless that leaves it less than the least radius. */
const CARD_PX = 90;
const RADIUS_MIN_PX = 105;
const DISC_MIN_PX = 8;

export function sideLayout(g: Geometry, hasCards: boolean): SideLayout {
  const halves = halvesOf(g);
  const { width, height, centres } = halves;
  const roomy = Math.min(width / 2 - MARGIN_PX, height / 2 - TITLE_PX * g.textScale);
  const tight = Math.max(20, Math.min(height / 2 - MARGIN_PX / 2, width * 0.25));
  const isRoomy = roomy >= COUNTS_FROM_PX * g.textScale;
  if (hasCards) {
    // A large ring has no cards, but numbers the key's replicas outside its band.
    const besideCards = Math.max(width / 2 - 1.5 * CARD_PX, height / 2 - TITLE_PX - CARD_PX);
    const inner = g.isSmall ? Math.min(roomy, besideCards) : roomy - 2 * MARGIN_PX;
    const radius = isRoomy ? Math.max(RADIUS_MIN_PX, inner) : tight * 0.85;
    return { ...halves, counts: 'none', radius, ringCentres: centres };
  }
  if (isRoomy) return { ...halves, counts: 'inside', radius: roomy, ringCentres: centres };
  const ringCentres = centres.map(({ x, y }) => ({ x: x - width * 0.23, y }));
  return { ...halves, counts: 'beside', radius: tight, ringCentres };
}

/** Gives the whole stage to the ring of one side, with room for cards to its left and right. */
export function oneSideLayout({ width, height }: Geometry): SideLayout {
  const radius = Math.max(20, Math.min(height / 2 - MARGIN_PX, width / 2 - CARD_PX));
  const centres = [ORIGIN];
  return { width, height, isStacked: true, centres, counts: 'none', radius, ringCentres: centres };
}

/** Returns the same ring within a radius. Its nodes keep their angles, and shrink as little as they can. */
export function shrunk(g: Geometry, radius: number): Geometry {
  const sorted = g.turns?.toSorted((one, other) => one - other);
  const gaps = sorted?.map((turn, i) => (turn - (sorted.at(i - 1) ?? 0) + 1) % 1);
  // The share of the orbit that a disc may take without touching its neighbour.
  const share = Math.min(0.22, 0.93 * Math.sin(Math.PI * Math.min(...(gaps ?? [1 / g.nodes]))));
  const scale = radius / g.out;
  const band = g.band * scale;
  const room = g.onCircle ? radius : radius - band - 4;
  const fitting = Math.min(
    g.disc,
    Math.max(Math.min(17, radius * 0.16), radius * 0.125),
    (room * share) / (1 + share),
  );
  const disc = g.rows > 1 ? g.disc * scale : fitting;
  const orbit = g.rows > 1 ? g.orbit * scale : room - disc;
  const out = g.onCircle ? orbit + band / 2 : radius;
  return {
    ...{ ...g, orbit, disc, band, out },
    s: g.s * scale,
    k: Math.max(0.72, g.k * scale),
    badge: out + g.badge - g.out,
    rowApart: g.rowApart * scale,
    dots: g.dots || disc < DISC_MIN_PX,
  };
}
