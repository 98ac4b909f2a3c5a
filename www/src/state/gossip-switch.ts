/** The switch Show gossip. It is stored with the whiteboard's other choices. */

import type { UiState } from './ui-state';

type Ui = Pick<UiState, 'asked' | 'changed'>;

export const showsGossip = ({ asked }: Pick<Ui, 'asked'>): boolean =>
  !(asked.whiteboard as { hidesGossip?: boolean } | undefined)?.hidesGossip;

export function toggleGossip(ui: Ui): void {
  ui.asked.whiteboard ??= { drafts: {} };
  Object.assign(ui.asked.whiteboard as object, { hidesGossip: showsGossip(ui) });
  ui.changed();
}
