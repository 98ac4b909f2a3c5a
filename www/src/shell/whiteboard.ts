/**
 * Shows any simulated run but the shop on the whiteboard, with the page's views, details and
 * timeline. In free play the whiteboard paces the run. Any other run keeps its own pace and caption.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { startsClients } from '../engine/actions';
import type { OpView } from '../engine/types';
import { checksBox } from '../features/checks/checks';
import { RING_TOOLS } from '../features/ring/tools';
import { Board } from '../features/whiteboard/board';
import { controlsWith } from '../features/whiteboard/controls';
import { BoardFigure } from '../features/whiteboard/figure';
import { insidePanel } from '../features/whiteboard/inside';
import { BoardScreen, styles } from '../features/whiteboard/screen';
import { storesTable } from '../features/whiteboard/stores';
import { simulatedPort } from '../ports/simulated/port';
import { CART } from '../state/content/scenarios';
import type { Clicker, KeyPress } from '../state/keys';
import { isWhiteboard } from '../state/layout';
import { pressNext } from '../state/ways';
import { originOf } from '../state/whiteboard-runs';
import { adopt } from '../ui/adopt';
import { engineSwitch, styles as switchStyles } from '../ui/engine-switch';
import { guideColumn, type Screen, standardTabs, type Widgets } from '../ui/mode';
import { withDiscs } from '../ui/node-tag';
import { hasNumbers } from '../ui/ring/numbers';
import { givenTurns } from '../ui/ring/turns';
import { SMALL_RING } from '../ui/tint';
import { headerWith } from './header';
import type { Parts } from './parts';
import ownStyles from './whiteboard.css?inline';

export class SimulatedWhiteboard {
  /** Present while the whiteboard's own ring is on the stage. */
  figure: BoardFigure | undefined;
  readonly #board: Board;
  readonly #screen: BoardScreen;
  #hasTimeline = false;
  /** Whether the inspector, the checks and the loads are unfolded. */
  #hasInspector = false;
  /** The step of a guide whose key its card has taken. */
  #step: unknown;

  /** `isShown` tells whether the whiteboard is the page's mode. */
  constructor(
    private readonly parts: Parts,
    private readonly isShown: () => boolean,
  ) {
    const { app, host } = parts;
    this.#board = new Board(simulatedPort(app), { isOpening: () => parts.router.isBusy });
    this.#screen = new BoardScreen(this.#board);
    adopt(host.shadowRoot, styles + switchStyles + ownStyles);
    app.ui.on('change', this.#changed);
    app.ui.on('inspect', this.#unfoldForRing);
    app.playback.drawers.add((real) => this.figure?.draw(real));
    this.#changed();
  }

  /** Whether a lesson, a tour, the editor, a class or a comparison has the clients' column. */
  get #hasColumn(): boolean {
    const { guide, ui } = this.parts.app;
    const isTaken = Boolean(ui.room?.title) || ui.place.draft !== null || ui.view === 'compare';
    return guide.isOpen || isTaken;
  }

  /** A run with many tokens, nodes or keys keeps the drawing that has room for them. */
  get #hasOwnRing(): boolean {
    const { app } = this.parts;
    const ring = app.run.snap?.ring;
    if (!this.isShown() || !['', 'ring'].includes(app.ui.view) || this.#hasColumn) return false;
    if (!ring) return isWhiteboard(app);
    const isLarge = ring.nodes.length > SMALL_RING || app.run.actions.some(startsClients);
    // On a ring with numbers, a newcomer needs a position, which only the toolbar's form takes.
    const isPlain = givenTurns(ring) !== null && !hasNumbers(ring, app.run.labels);
    return !isLarge && (isWhiteboard(app) || isPlain);
  }

  /** The other drawing picks the sides of a partition with the toolbar's form. */
  get #hasToolbar(): boolean {
    const { app } = this.parts;
    const hasRing = ['', 'ring', 'messages'].includes(app.ui.view);
    return !this.#hasOwnRing && (hasRing || !isWhiteboard(app));
  }

  #changed = (): void => {
    const { app } = this.parts;
    const { ui, guide, actions } = app;
    // A run that only plays its script keeps the key that the script is about.
    const isImprovised = isWhiteboard(app) || actions.issuer !== undefined;
    const followsRequests = isImprovised && !guide.isLesson && !ui.room?.title;
    if (this.isShown()) {
      this.#board.update({ followsRequests, needsKey: this.#hasOwnRing });
      // What only the inspector can show unfolds it.
      this.#hasInspector ||= ui.why !== null || ui.selection.message >= 0;
    } else this.#board.ring.watch([]);
    if (this.#hasOwnRing) return;
    this.figure?.stop();
    this.figure = undefined;
  };

  /** Only the inspector has the ring's figures, such as those of a load. */
  #unfoldForRing = (): void => {
    const { ui } = this.parts.app;
    if (!this.isShown() || ui.selection.tab !== 'ring') return;
    this.#hasInspector = true;
    ui.changed();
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

  /** The one card of a guide, a class or the editor. A task starts with its own key. */
  requestForm(): TemplateResult {
    const { step, isLesson } = this.parts.app.guide;
    const card = this.#board.card('');
    if (step !== this.#step && !this.parts.router.isBusy) {
      if (isLesson && step?.do) card.edit({ key: step.look?.key ?? CART });
      this.#step = step;
    }
    return html`<div class="board-lone-card">${card.template()}</div>`;
  }

  /** Proposes a merge in the card of the client that has read the siblings. */
  merge(get: OpView): void {
    const client = get.client === 'Bob' ? 'Bob' : 'Ann';
    this.#board.card(this.#hasColumn ? '' : client).proposeMerge(get);
  }

  screen(widgets: Widgets): Screen {
    if (this.#hasColumn) return this.#guidedScreen(widgets);
    const { app } = this.parts;
    const common = {
      view: this.#hasOwnRing ? this.#ring : undefined,
      controls: this.#hasToolbar ? () => this.#ringTools(widgets) : undefined,
      details: () => this.#details(widgets),
    };
    if (isWhiteboard(app)) {
      return this.#screen.screen({
        ...common,
        header: () => this.#header(),
        tools: () => this.#tools(),
        timeline: this.#hasTimeline ? widgets.timeline : undefined,
      });
    }
    return this.#screen.screen({
      ...common,
      header: () => widgets.header({ offersLearn: true }),
      about: () => widgets.scenarioGuide({ withChecks: false }),
      caption: () => this.#caption(widgets),
      tools: widgets.settings,
      timeline: () => this.#timeline(widgets),
    });
  }

  #guidedScreen(widgets: Widgets): Screen {
    const guide = () => widgets.guide(() => widgets.scenarioGuide({ withChecks: false }));
    const actions = () =>
      widgets.taskControls() ?? [this.requestForm(), widgets.tools([...RING_TOOLS, 'legend'])];
    const common: Screen = {
      look: 'whiteboard is-scripted',
      header: () => widgets.header({ offersLearn: true }),
      caption: widgets.sentence,
      details: () => this.#screen.details(() => this.#details(widgets)),
      timeline: () => this.#timeline(widgets),
    };
    return this.parts.app.ui.isPhone
      ? { ...common, tabs: standardTabs(widgets, guide, actions, 'Stores') }
      : { ...common, guide: () => guideColumn(guide()), controls: actions };
  }

  /** It unfolds for a run that has branches, because they are the way back. */
  #timeline(widgets: Widgets): unknown {
    return widgets.timeline({ isBrief: this.parts.app.past.branches.futures.length === 0 });
  }

  /** The script's events keep their captions, and an action of the visitor's gets the whiteboard's. */
  #caption(widgets: Widgets): unknown {
    const { run, actions, playback } = this.parts.app;
    const text = actions.issuer === 'visitor' && !playback.beats.text && this.#board.sentence;
    return text
      ? html`<p class="say" data-testid="sentence"><span>${withDiscs(run, text)}</span></p>`
      : widgets.sentence();
  }

  /** With many tokens, a join and a partition have more choices than the whiteboard's buttons. */
  #ringTools(widgets: Widgets): TemplateResult {
    return controlsWith(this.#board, widgets.tools([...RING_TOOLS, 'legend']));
  }

  /** The table and the open node would answer a lesson's question. */
  #details(widgets: Widgets): TemplateResult {
    const { app } = this.parts;
    const { guide, ui } = app;
    const board = this.#board;
    const isAsked =
      (guide.phase === 'asked' && !guide.isIntro) ||
      Boolean(ui.room?.step?.question && ui.room.title);
    const toggle = (): void => {
      this.#hasInspector = !this.#hasInspector;
      if (!this.#hasInspector) ui.select({});
      ui.changed();
    };
    const details = () => html`<div class="board-inspector">
      ${guide.isLesson ? nothing : widgets.health({ isCompact: true })} ${widgets.inspector()}
      ${guide.isLesson ? nothing : checksBox(app)}
      ${this.#hasToolbar || this.#hasColumn ? nothing : widgets.tools(['load'])}</div>`;
    return html`${widgets.viewDetails()} ${isAsked || board.keys.length === 0 ? nothing : storesTable(board)}
      ${isAsked || this.#hasInspector ? nothing : insidePanel(board)}
      <div class="board-tools board-fold">
        <button class="quiet" aria-expanded=${this.#hasInspector} @click=${toggle}
          title="Details, Why?, the events, the checks and loads">Inspector<i class="caret"></i></button>
        ${isWhiteboard(app) && !this.#hasColumn && !ui.isPhone ? this.#runTools() : nothing}</div>
      ${this.#hasInspector ? details() : nothing}`;
  }

  #header(): TemplateResult {
    const { app } = this.parts;
    const { ui } = app;
    const origin = originOf(app);
    const back = origin
      ? html`<button class="btn" title="Key: O" @click=${ui.link(origin.to)}>${origin.label}</button>`
      : nothing;
    const bar = html`<div class="bar">${ui.isPhone ? nothing : this.#tools()} ${back}</div>`;
    return headerWith(this.parts, ui.isPhone && !origin ? nothing : bar, 'top');
  }

  #tools(): TemplateResult {
    const { app, views, settings, host } = this.parts;
    const hasRealNodes = app.ui.isWhole && !app.ui.room && !originOf(app);
    return html`<div class="board-tools">${hasRealNodes ? engineSwitch(host, 'whiteboard') : nothing} ${views.menu()}
      <button class="nrw" aria-haspopup="dialog" aria-expanded=${settings.isOpen}
        @click=${settings.toggle}>Settings<i class="caret"></i></button>
      ${app.ui.isPhone ? this.#runTools() : nothing}</div>`;
  }

  /** The header has no room for them, so a wide screen has them beside the inspector's button. */
  #runTools(): TemplateResult {
    const { app } = this.parts;
    const toggleTimeline = (): void => {
      this.#hasTimeline = !this.#hasTimeline;
      app.ui.changed();
    };
    return html`<button class="quiet" aria-expanded=${this.#hasTimeline} @click=${toggleTimeline}
        >Timeline<i class="caret"></i></button>
      <button class="quiet" title="Edit the JSON of this run" @click=${app.ui.link({ draft: '' })}
        >Editor</button>`;
  }

  /** In free play, a clicker's Back returns to the lesson. */
  clicker(): Clicker {
    const { app } = this.parts;
    if (!isWhiteboard(app)) return { next: () => app.ui.guard(pressNext(app)) };
    return { ...this.#screen.clicker(), back: this.#back };
  }

  shortcut(press: KeyPress): (() => void) | null {
    if (!isWhiteboard(this.parts.app)) return null;
    const isBack = !press.typing && press.key.toLowerCase() === 'o';
    return (isBack && this.#back) || this.#screen.shortcut(press);
  }

  get #back(): (() => void) | undefined {
    const origin = originOf(this.parts.app);
    return origin && this.parts.app.ui.link(origin.to);
  }
}
