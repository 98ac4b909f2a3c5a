/** The shape of each state of a key. Its colour is in `ring/marks.css`. */

import type { KeyState } from '../engine/types';

/** From the best to the worst. */
export const KEY_STATES: readonly KeyState[] = [
  'replicated',
  'hinted',
  'under_replicated',
  'offline',
  'lost',
];

/** Returns the path of a state's shape, about `2 * r` across. */
export function shapeOf(state: KeyState, x: number, y: number, r: number): string {
  const n = (factor: number) => (r * factor).toFixed(1);
  const from = (dx: number, dy: number) => `M${(x + r * dx).toFixed(1)} ${(y + r * dy).toFixed(1)}`;
  const circle = (size: number) =>
    `${from(-size, 0)}a${n(size)} ${n(size)} 0 1 0 ${n(2 * size)} 0` +
    `a${n(size)} ${n(size)} 0 1 0 ${n(-2 * size)} 0`;
  switch (state) {
    case 'replicated':
      return circle(0.62);
    case 'hinted':
      return `${from(-0.85, -0.85)}h${n(1.7)}v${n(1.7)}h${n(-1.7)}z`;
    case 'under_replicated':
      return `${from(0, -1.05)}l${n(1.1)} ${n(1.95)}h${n(-2.2)}z`;
    case 'offline':
      return circle(0.8);
    case 'lost':
      return `${from(-0.8, -0.8)}l${n(1.6)} ${n(1.6)}m0 ${n(-1.6)}l${n(-1.6)} ${n(1.6)}`;
  }
}
