/** The measures of the whiteboard's ring, which leave room for the cards around it. */

import { type Geometry, ontoCircle } from '../../ui/ring/geometry';
import { SMALL_RING } from '../../ui/tint';

/** No client stands beside this ring, so it may take this much more of the stage's width. */
const WIDENING = 1.1;
/** The pixels that a card needs above or below the ring, and beside it. */
const CARD_ROOM = { large: { height: 58, width: 140 }, phone: { height: 24, width: 96 } };
/** On a smaller ring, the nodes would cover the count in the centre. */
const RADIUS_MIN = 96;

/** Shrinks the band, with the nodes just inside it, so that their cards fit outside. */
function withinCards(g: Geometry): Geometry {
  const room = g.phone ? CARD_ROOM.phone : CARD_ROOM.large;
  const fitting = Math.min(
    g.height / 2 - room.height * g.textScale,
    g.width / 2 - room.width * g.textScale,
  );
  const cardsFrom = Math.max(RADIUS_MIN, fitting);
  // The numbers of the preference list stand between the band and the cards.
  const badge = cardsFrom - 10 * g.k;
  if (badge >= g.badge) return g;
  const out = badge - 11 * g.k;
  const band = Math.max(6, out * 0.055);
  const inside = out - band - (g.phone ? 2 : 14);
  const sine = Math.sin(Math.PI / Math.max(2, g.nodes));
  const disc = Math.min(Math.max(14, inside * 0.15), (inside * sine) / (1 + sine) - 1.5);
  return { ...g, cardsFrom, badge, out, band, disc, orbit: inside - disc };
}

/** Adapts the measures of a ring to the whiteboard. */
export function boardGeometry(g: Geometry): Geometry {
  if (!g.onCircle) return g.dots || g.nodes > SMALL_RING ? g : withinCards(g);
  if (g.phone || !g.turns) return g;
  const wide = ontoCircle({ ...g, width: g.width * WIDENING }, g.turns);
  return { ...wide, width: g.width, cardsFrom: wide.out };
}
