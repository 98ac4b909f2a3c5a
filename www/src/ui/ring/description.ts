/** Says in words where a small ring's drawing places its nodes and its key. */

import { labelOf } from '../../../shared/position-labels.ts';
import { tokensOf } from '../../../shared/positions.ts';
import type { KeyView, Ring } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { SMALL_RING } from '../tint';
import { type Geometry, nodeTurn } from './geometry';
import { hasNumbers, keyText } from './numbers';

/** Returns an empty text for a ring with too many positions to listen to. */
export function describeRing(g: Geometry, run: RunView, ring: Ring, view: KeyView | null): string {
  const named = (node: number) =>
    [run.nodeName(node), ring.nodes[node]?.zone].filter(Boolean).join(' in ');
  const numbered = tokensOf(ring).map(({ turn, index, position }) => ({
    turn,
    text: `${named(index)} at ${labelOf(position, run.labels)}`,
  }));
  const drawn = g.onCircle
    ? ring.nodes.map((_, i) => ({ turn: nodeTurn(g, i), text: named(i) }))
    : [];
  const stops = hasNumbers(ring, run.labels) ? numbered : drawn;
  if (stops.length === 0 || stops.length > 2 * SMALL_RING) return '';
  if (view)
    stops.push({
      turn: view.angle,
      text: keyText({ ...view, key: run.keyName(view.key) }, ring, run.labels),
    });
  const texts = stops.sort((one, other) => one.turn - other.turn).map(({ text }) => text);
  return `Clockwise on the ring: ${texts.join(', ')}.`;
}
