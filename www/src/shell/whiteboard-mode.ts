/** The whiteboard as a mode, which shows any run that no other mode takes. Its code loads on first use. */

import { nothing } from 'lit';
import { isWhiteboard } from '../state/layout';
import { guideColumn, type Mode, type Screen, type Widgets } from '../ui/mode';
import type { Parts } from './parts';
import type { SimulatedWhiteboard } from './whiteboard';

export class WhiteboardMode implements Mode {
  readonly isActive = true;
  readonly place = 'whiteboard';
  /** Absent until its code has loaded. */
  loaded: SimulatedWhiteboard | undefined;
  #isRequested = false;

  constructor(private readonly parts: Parts) {}

  /** Whether free play is open or about to open. It has no other layout. */
  get isFreePlay(): boolean {
    return this.parts.app.ui.place.subject.kind === 'whiteboard';
  }

  get isNarrated(): boolean {
    return this.isFreePlay;
  }

  clicker: Mode['clicker'] = () => this.loaded?.clicker() ?? null;

  shortcut: Mode['shortcut'] = (press) => this.loaded?.shortcut(press) ?? null;

  /** The one card of a lesson. */
  requestForm(): unknown {
    this.#request();
    return this.loaded?.requestForm() ?? nothing;
  }

  screen(widgets: Widgets): Screen {
    this.#request();
    const hasRun = !this.isFreePlay || isWhiteboard(this.parts.app);
    if (this.loaded && hasRun) return this.loaded.screen(widgets);
    // The editor keeps its element, and with it the focus, while its text changes the mode.
    const guide = () => guideColumn(widgets.guide(() => nothing));
    if (widgets.isEditing) return { look: '', header: widgets.plainHeader, guide };
    return { look: 'learn', header: widgets.plainHeader };
  }

  get isLoading(): boolean {
    return this.#isRequested && !this.loaded;
  }

  #request(): void {
    if (this.#isRequested) return;
    this.#isRequested = true;
    const { parts } = this;
    const load = async (): Promise<void> => {
      const { SimulatedWhiteboard } = await import('./whiteboard');
      this.loaded = new SimulatedWhiteboard(parts, () => parts.modes.active === this);
      parts.app.ui.changed();
    };
    parts.app.ui.guard(load());
  }
}
