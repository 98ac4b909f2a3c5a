/** Writes each key's name beside its diamond on the ring. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { centreRoom, centreSize } from '../../ui/ring/annotations';
import { type Geometry, nodeAt, type Point, polar, pt, shifted } from '../../ui/ring/geometry';
import { keyAt } from '../../ui/ring/key';
import { drawLabel, typeset } from '../../ui/ring/label';
import { boxAround, nearestIn, type Size } from '../../ui/ring/placement';
import { type Box, overlap } from '../../ui/ring/words';

export interface NamedKey {
  name: string;
  angle: number;
}

/** How far a name may stand from its diamond, in lines. */
const DISTANCES = [0, 0.7, 1.5, 2.5, 3.5];
/** In turns, from the preferred direction. */
const DEVIATIONS = [0, 0.5, 0.06, -0.06, 0.44, -0.44, 0.12, -0.12, 0.19, -0.19, 0.25, -0.25];

const distance = (one: Point, other: Point): number => Math.hypot(one.x - other.x, one.y - other.y);

/** Lists the places for a name, the best first. `turn` is the preferred direction from the diamond. */
function placesAround(diamond: Point, turn: number, gap: number, size: Size): Box[] {
  return DISTANCES.flatMap((lines) =>
    DEVIATIONS.map((deviation) => {
      const way = polar(turn + deviation, 1);
      const half = (Math.abs(way.x) * size.width + Math.abs(way.y) * size.height) / 2;
      const offset = polar(turn + deviation, gap + half + lines * size.height);
      return boxAround(shifted(diamond, offset), size);
    }),
  );
}

/** Appends the room that the diamonds and the names take to `taken`. */
export function drawKeyNames(
  g: Geometry,
  keys: readonly NamedKey[],
  taken: Box[],
): SVGTemplateResult[] {
  const gap = 9 * g.k;
  const nodes = Array.from({ length: g.nodes }, (_, node) => nodeAt(g, node));
  const style = { size: centreSize(g) * 1.15, scale: g.textScale, isShort: false, isNarrow: false };
  taken.push(
    ...keys.map(({ angle }) => boxAround(keyAt(g, angle), { width: gap, height: gap * 1.5 })),
  );
  const isFree = (box: Box): boolean =>
    Math.max(-box.left, box.right) <= g.width / 2 &&
    Math.max(-box.top, box.bottom) <= g.height / 2 &&
    [centreRoom(g), ...taken].every((other) => overlap(box, other) === 0) &&
    nodes.every((node) => distance(nearestIn(box, node), node) > g.disc + 3);
  return keys.map(({ name, angle }) => {
    const diamond = keyAt(g, angle);
    const label = typeset(
      { of: 'Hash', look: 'bare', lines: [{ kind: 'role', text: name }] },
      style,
    );
    // Near a node, the outside of the ring belongs to that node's card.
    const hasRoomOutside = nodes.every((node) => distance(node, diamond) > 3.2 * g.disc);
    const places = placesAround(diamond, hasRoomOutside ? angle : angle + 0.5, gap, label);
    const box = places.find(isFree) ?? places[0] ?? boxAround(diamond, label);
    taken.push(box);
    const end = nearestIn(box, diamond);
    const line = svg`<path class="board-pointer" d="M${pt(diamond)}L${pt(end)}" />`;
    return svg`${distance(end, diamond) > 3 * gap ? line : nothing}${drawLabel(label, box)}`;
  });
}
