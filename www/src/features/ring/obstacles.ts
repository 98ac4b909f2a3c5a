/** The parts of Explore's stage that labels must avoid, relative to the centre of the ring. */

import type { Belief } from '../../engine/types';
import { layBeliefs } from '../../ui/ring/beliefs';
import type { Geometry } from '../../ui/ring/geometry';
import { boxAround } from '../../ui/ring/placement';
import type { Box } from '../../ui/ring/words';
import { SMALL_RING } from '../../ui/tint';

/** Measures the lists and buttons in the corners. */
export function overlayBoxes(view: Element): Box[] {
  const stage = view.getBoundingClientRect();
  const [x, y] = [stage.left + stage.width / 2, stage.top + stage.height / 2];
  // A slide show may scale the element with a transform.
  const scale = view.clientWidth / stage.width;
  return [...view.querySelectorAll('.plist, .legend, .lens, .flows, .tools button')]
    .map((overlay) => overlay.getBoundingClientRect())
    .filter(({ width }) => width > 0)
    .map(({ left, right, top, bottom }) => ({
      ...{ left: (left - x) * scale, right: (right - x) * scale },
      ...{ top: (top - y) * scale, bottom: (bottom - y) * scale },
    }));
}

/** The marks that show what other nodes believe about a node. */
export function beliefBoxes(g: Geometry, beliefs: readonly Belief[]): Box[] {
  if (g.nodes > SMALL_RING) return [];
  const pips = layBeliefs(g, beliefs, new Set()).pips.flat();
  const points = pips.flatMap(({ sign, letter }) => [sign, letter]);
  return points.map((point) => boxAround(point, { width: 12, height: 12 }));
}
