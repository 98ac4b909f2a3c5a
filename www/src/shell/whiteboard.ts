/** Connects the whiteboard to the simulator, and to the page's views, settings and timeline. */

import { html, nothing, type TemplateResult } from 'lit';
import { answer } from '../features/inspector/why';
import { Board } from '../features/whiteboard/board';
import { BoardFigure } from '../features/whiteboard/figure';
import { BoardScreen, styles } from '../features/whiteboard/screen';
import { SimulatedBoard } from '../features/whiteboard/simulated';
import type { Clicker, KeyPress } from '../state/keys';
import { isWhiteboard } from '../state/layout';
import { originOf } from '../state/whiteboard-runs';
import { adopt } from '../ui/adopt';
import type { Screen, Widgets } from '../ui/mode';
import { headerWith } from './header';
import type { Parts } from './parts';

export class SimulatedWhiteboard {
  /** Present while the ring is on the stage. */
  figure: BoardFigure | undefined;
  readonly #board: Board;
  readonly #screen: BoardScreen;
  #hasTimeline = false;

  constructor(private readonly parts: Parts) {
    const { app, host } = parts;
    this.#board = new Board(new SimulatedBoard(app));
    this.#screen = new BoardScreen(this.#board);
    adopt(host.shadowRoot, styles);
    app.ui.on('change', this.#changed);
    app.playback.drawers.add((real) => this.figure?.draw(real));
  }

  get #hasRing(): boolean {
    const { app } = this.parts;
    return isWhiteboard(app) && ['', 'ring'].includes(app.ui.view);
  }

  #changed = (): void => {
    if (isWhiteboard(this.parts.app)) this.#board.update();
    if (this.#hasRing) return;
    this.figure?.stop();
    this.figure = undefined;
  };

  /** Each ring paints in a worker of its own, so the page's usual ring ends when this one begins. */
  #ring = (): TemplateResult => {
    const { views, host } = this.parts;
    if (!this.figure) {
      views.stop();
      views.close();
      this.figure = new BoardFigure(this.#board, host);
    }
    return this.figure.template();
  };

  screen(widgets: Widgets): Screen {
    const { app } = this.parts;
    const { ui } = app;
    const origin = originOf(app);
    const back = origin
      ? html`<button class="btn" title="Key: O" @click=${ui.link(origin.to)}>${origin.label}</button>`
      : nothing;
    const bar = html`<div class="bar">${ui.isPhone ? nothing : this.#tools()} ${back}</div>`;
    return this.#screen.screen({
      header: () => headerWith(this.parts, ui.isPhone && !origin ? nothing : bar, 'top'),
      view: this.#hasRing ? this.#ring : undefined,
      details: () => [answer(app), widgets.viewDetails()],
      tools: () => this.#tools(),
      timeline: this.#hasTimeline ? widgets.timeline : undefined,
    });
  }

  #tools(): TemplateResult {
    const { app, views, settings } = this.parts;
    const toggleTimeline = (): void => {
      this.#hasTimeline = !this.#hasTimeline;
      app.ui.changed();
    };
    return html`<div class="board-tools">${views.menu()}
      <button class="nrw" aria-haspopup="dialog" aria-expanded=${settings.isOpen}
        @click=${settings.toggle}>Settings<i class="caret"></i></button>
      <button class="quiet" aria-expanded=${this.#hasTimeline} @click=${toggleTimeline}
        >Timeline<i class="caret"></i></button></div>`;
  }

  /** A clicker's Back returns to the lesson. */
  clicker(): Clicker {
    return { ...this.#screen.clicker(), back: this.#back };
  }

  shortcut(press: KeyPress): (() => void) | null {
    const isBack = !press.typing && press.key.toLowerCase() === 'o';
    return (isBack && this.#back) || this.#screen.shortcut(press);
  }

  get #back(): (() => void) | undefined {
    const origin = originOf(this.parts.app);
    return origin && this.parts.app.ui.link(origin.to);
  }
}
