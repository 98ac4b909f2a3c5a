/** The whiteboard as a mode. Its code loads when it is first shown. */

import { isWhiteboard } from '../state/layout';
import type { Mode } from '../ui/mode';
import type { RingFigure } from '../ui/ring/figure';
import type { Parts } from './parts';
import type { SimulatedWhiteboard } from './whiteboard';

export function whiteboardMode(parts: Parts): Mode & { readonly figure?: RingFigure } {
  const { ui } = parts.app;
  let isRequested = false;
  let loaded: SimulatedWhiteboard | undefined;
  const load = async (): Promise<void> => {
    isRequested = true;
    loaded = new (await import('./whiteboard')).SimulatedWhiteboard(parts);
    ui.changed();
  };
  return {
    get isActive() {
      return ui.place.subject.kind === 'whiteboard' && ui.place.draft === null;
    },
    isNarrated: true,
    clicker: () => loaded?.clicker() ?? null,
    shortcut: (press) => loaded?.shortcut(press) ?? null,
    get figure() {
      return loaded?.figure;
    },
    screen(widgets) {
      if (!isRequested) ui.guard(load());
      return loaded && isWhiteboard(parts.app)
        ? loaded.screen(widgets)
        : { look: 'learn', header: widgets.plainHeader };
    },
  };
}
