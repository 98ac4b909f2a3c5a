/** Where clients stand. Each keeps its place, near the node that it used first. */

import type { RunView } from '../../state/run-store';
import { clockwise, type Geometry, nodeAt, type Point } from './geometry';
import type { Label } from './label';
import type { ClientLabel } from './labels';
import { nearestIn } from './placement';
import type { Box } from './words';

export interface SeatedClient extends ClientLabel {
  /** The node that it used first; -1 if it has used none. */
  home: number;
  /** Whether it stands in the lower half. */
  isLow: boolean;
}

/** If two clients want the same half, the one that came first keeps it. */
export function seated(run: RunView, g: Geometry, clients: readonly ClientLabel[]): SeatedClient[] {
  const start = ({ first }: ClientLabel) => first?.started_ms ?? 0;
  const seats: SeatedClient[] = [];
  for (const client of clients.toSorted((one, other) => start(one) - start(other))) {
    const home = run.nodeIndex(client.first?.via ?? '');
    const isLow = seats[0] ? !seats[0].isLow : home >= 0 && nodeAt(g, home).y > 0;
    seats.push({ ...client, home, isLow });
  }
  return seats;
}

/** Left of the ring if there is room, otherwise in a corner. `row` runs from -0.5 to 0.5. */
export function clientSpots(g: Geometry, size: number, row: number, isLow: boolean): Point[] {
  const [x, y] = [g.width / 2, g.height / 2];
  const end = isLow ? y : -y;
  const corners = [end, -end].flatMap((y) => [
    { x: -x, y },
    { x, y },
  ]);
  const room = x - g.out;
  if (room < size * 10) return corners;
  return [{ x: -g.out - room * 0.56, y: row * g.orbit * 1.3 }, ...corners];
}

/** In a ring with data centres, a client stands in the corner that is nearest to its own. */
export function zoneSpots(run: RunView, g: Geometry, home: number): Point[] {
  const nodes = run.snap?.ring.nodes ?? [];
  const zone = nodes[home]?.zone;
  if (!zone || nodes.every((node) => node.zone === zone)) return [];
  const members = nodes.flatMap((node, i) => (node.zone === zone ? nodeAt(g, i) : []));
  const side = (axis: 'x' | 'y') => Math.sign(members.reduce((sum, at) => sum + at[axis], 0));
  return [{ x: (side('x') * g.width) / 2, y: (side('y') * g.height) / 2 }];
}

/** Of two rings, a client stands in a corner of the half that has its node. */
export function sideSpots({ split, width, height }: Geometry, node: number): Point[] | undefined {
  if (!split || node < 0) return undefined;
  const sign = split.sides[1]?.includes(node) ? 1 : -1;
  const [x, y] = [width / 2, height / 2];
  if (split.isStacked) {
    return [sign * y, (sign * y) / 2].flatMap((at) => [
      { x: -x, y: at },
      { x, y: at },
    ]);
  }
  return [y, -0.72 * y].flatMap((at) => [1, 0.5].map((share) => ({ x: sign * x * share, y: at })));
}

/** Whether an arrow from a client's card to a node would cross a network partition. */
export function isCutOff(run: RunView, g: Geometry, card: Box, node: number): boolean {
  const distance = (other: number) => {
    const at = nodeAt(g, other);
    const { x, y } = nearestIn(card, at);
    return Math.hypot(x - at.x, y - at.y);
  };
  const nearest = clockwise(g).reduce((a, b) => (distance(b) < distance(a) ? b : a), node);
  const isBetween = (one: readonly number[], other: readonly number[]) =>
    one.includes(nearest) && other.includes(node);
  return (run.snap?.ring.cuts ?? []).some(
    ({ from, to }) => isBetween(from, to) || isBetween(to, from),
  );
}

/** During a network partition the arrow may be missing, so the card names the client's node. */
export const withNode = (client: Label, node?: string | null): Label => ({
  ...client,
  lines: client.lines.map((line, i) =>
    i ? line : { ...line, text: `${line.text} · via ${node}` },
  ),
});
