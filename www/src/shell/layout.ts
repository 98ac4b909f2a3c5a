/** Renders the stage, and around it the screen of the active mode. */

import { html, nothing, type TemplateResult } from 'lit';
import { rowsOf } from '../features/timeline/branches';
import type { UiState } from '../state/ui-state';
import { frame } from '../ui/frame';
import { keyPanel, type Settings } from '../ui/keyhelp';
import { notice } from '../ui/notice';
import { pageHeader } from './header';
import type { Parts } from './parts';
import { Sheet } from './sheet';
import { type Drawer, widgetsOf } from './widgets';

const LAG_NOTE = html`<p class="playback-note lag-note" data-announce
  >Running slow<span>: cannot keep up</span></p>`;

export class Layout {
  #sheet = new Sheet(() => this.render());
  #drawer: Drawer = {
    isOpen: false,
    toggle: () => {
      this.#drawer.isOpen = !this.#drawer.isOpen;
      this.render();
    },
  };
  #parts!: Parts;

  constructor(private readonly render: () => void) {}

  /** Shows a new session. The open tab and the drawer stay as they are. */
  show(parts: Parts): void {
    this.#parts = parts;
    const { ui } = parts.app;
    ui.on('step', () => this.#sheet.choose('guide'));
    ui.on('inspect', () => this.#sheet.choose('insp'));
    ui.on('told', () => this.#sheet.choose('insp'));
    ui.on('opened', () => {
      const { firstTab } = parts.modes;
      if (firstTab) this.#sheet.choose(firstTab);
    });
  }

  template(preferences: Settings): TemplateResult {
    const parts = this.#parts;
    const { app, views, panic, settings, share, pages, experiments } = parts;
    const { fatal } = app.run;
    const screen = parts.modes.screen(widgetsOf(parts, preferences, this.#drawer));
    const { view, caption, controls, details, tabs } = screen;
    const isBusy =
      parts.router.isBusy ||
      app.guide.jumpTarget !== null ||
      views.isLoading ||
      parts.modes.whiteboard.isLoading ||
      Boolean(app.ui.stories?.isSearching);
    const isCovered = app.ui.place.page !== null;
    const keys = parts.areKeysShown ? keyPanel(preferences, parts.toggleKeys) : nothing;
    const cover = pages.template(() => [pageHeader(parts), keys]);
    const grid = frame(screen, {
      look: `${fatal ? 'stopped' : ''} ${app.speaker.isDark ? 'blank' : ''}`,
      stage: html`${views.template(view?.())} ${caption && (app.ui.room?.caption?.() ?? caption())} ${controls?.()}
        ${app.playback.player.isLagging ? LAG_NOTE : nothing}
        ${notice(app)} ${parts.download.template()} ${replayProgress(app.ui)} ${app.ui.room?.stage?.()} ${panic.template()}`,
      sheet: tabs && this.#sheet.template(tabs, details),
      dialogs: html`${app.ui.room?.bar()} ${settings.template()} ${share.template()} ${experiments.template()}
        ${isCovered ? nothing : keys}`,
      isCovered,
      isBusy,
      branches: rowsOf(app),
    });
    return html`${cover} ${grid}`;
  }
}

function replayProgress({ replay }: UiState): TemplateResult | typeof nothing {
  if (!replay) return nothing;
  const { from_ms = 0, at_ms, to_ms } = replay;
  return html`<label class="notice replaying">Replaying the run up to minute ${Math.ceil(to_ms / 60_000)}…
    <progress max=${to_ms - from_ms} value=${at_ms - from_ms}></progress></label>`;
}
