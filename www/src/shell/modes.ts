/** The page's modes, in order of precedence. A new mode is a folder in features/ and a row here. */

import { ShopMode } from '../features/shop/mode';
import { ALL_OFFERS } from '../state/offers';
import type { Mode, Overlay, Screen, Widgets } from '../ui/mode';
import { excerptMode } from './excerpt';
import { learnMode } from './learn';
import type { Parts } from './parts';
import { WhiteboardMode } from './whiteboard-mode';

export class Modes {
  readonly whiteboard: WhiteboardMode;
  readonly #modes: readonly Mode[];

  constructor(private readonly parts: Parts) {
    const { app, host, explorer } = parts;
    this.whiteboard = new WhiteboardMode(parts);
    this.#modes = [
      excerptMode(parts),
      learnMode(parts),
      new ShopMode(app, host, () => explorer.shopPanels()),
    ];
    app.ui.offers = () => this.active.offers?.() ?? ALL_OFFERS;
  }

  get active(): Mode {
    if (this.whiteboard.isFreePlay) return this.whiteboard;
    return this.#modes.find(({ isActive }) => isActive) ?? this.whiteboard;
  }

  get overlay(): Overlay | null {
    const { storyMode } = this.parts.explorer;
    return storyMode?.isActive ? storyMode : null;
  }

  /** Learn has no tabs, so the mode beneath it chooses. */
  get firstTab(): string | undefined {
    return this.#modes.find(({ isActive, firstTab }) => isActive && firstTab)?.firstTab;
  }

  screen(widgets: Widgets): Screen {
    const { app, explorer } = this.parts;
    const screen = (this.overlay ?? this.active).screen(widgets);
    const panels = app.run.subject.kind === 'demonstration' ? explorer.shopPanels() : null;
    return panels?.arrange(screen, widgets) ?? screen;
  }
}
