/** The narrator's words that the first screen needs: its sentence, and the main button's labels. */

import type { Action } from './statements';

export const placementOf = (n: number): string =>
  `Ann’s cart belongs on the first ${n > 1 ? `${n} nodes` : 'node'} clockwise from its key.`;

const LABELS = {
  read: 'Read the cart',
  heal: 'Heal the network',
  'add-node': 'Add a node',
  'show-cart': 'Show Ann’s cart',
  continue: 'Continue',
  'start-lessons': 'Take the course',
};

export function labelOf(action: Action): string {
  switch (action.do) {
    case 'add':
      return action.client === 'Ann'
        ? `Add ${action.item}`
        : `${action.client} adds ${action.item} on the other side`;
    case 'kill':
      return `Kill ${action.node}${action.isSecond ? ' too' : ''}`;
    case 'restart': {
      const { length } = action.further ?? [];
      return `Restart ${[action.node, 'both'][length] ?? `all ${length + 1}`}`;
    }
    case 'repair':
      return action.label;
    default:
      return LABELS[action.do];
  }
}
