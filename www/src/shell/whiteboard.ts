/**
 * Shows any simulated run but the shop on the whiteboard, with the page's views, details and
 * timeline. In free play the whiteboard paces the run. Any other run keeps its own pace and caption.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { startsClients } from '../engine/actions';
import type { OpView } from '../engine/types';
import { checksBox } from '../features/checks/checks';
import { Board } from '../features/whiteboard/board';
import { ringControls } from '../features/whiteboard/controls';
import { BoardFigure } from '../features/whiteboard/figure';
import { insidePanel } from '../features/whiteboard/inside';
import { BoardScreen, styles } from '../features/whiteboard/screen';
import { storesTable } from '../features/whiteboard/stores';
import { simulatedPort } from '../ports/simulated/port';
import { CART } from '../state/content/scenarios';
import type { Clicker, KeyPress } from '../state/keys';
import { isWhiteboard } from '../state/layout';
import { pressNext } from '../state/ways';
import { originOf } from '../state/whiteboard-origin';
import { adopt } from '../ui/adopt';
import type { Screen, Tool, Widgets } from '../ui/mode';
import { withDiscs } from '../ui/node-tag';
import { hasNumbers } from '../ui/ring/numbers';
import { givenTurns } from '../ui/ring/turns';
import { SMALL_RING } from '../ui/tint';
import type { Parts } from './parts';
import { runButton, settingsButton, switchOf } from './ring-header';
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
    adopt(host.shadowRoot, styles + ownStyles);
    app.ui.on('change', this.#changed);
    app.ui.on('inspect', this.#unfoldForRing);
    app.playback.drawers.add((real) => this.figure?.draw(real));
    this.#changed();
  }

  /** Whether a guide or a class leads the visitor. `BoardFigure` cannot draw a guide's marks. */
  get #isGuided(): boolean {
    const { guide, ui } = this.parts.app;
    return guide.isOpen || Boolean(ui.room?.title);
  }

  /** A task and a participant of a class have one card in place of two. */
  get #hasOneCard(): boolean {
    const { guide, ui } = this.parts.app;
    return Boolean(ui.room?.title) || (guide.isOpen && guide.steps.some((step) => step.do));
  }

  /** Any other ring needs the drawing for many tokens, nodes or keys. */
  get #isPlain(): boolean {
    const { app } = this.parts;
    const ring = app.run.snap?.ring;
    if (this.#hasOneCard) return false;
    if (!ring) return isWhiteboard(app);
    const isLarge = ring.nodes.length > SMALL_RING || app.run.actions.some(startsClients);
    const isPlain = givenTurns(ring) !== null && !hasNumbers(ring, app.run.labels);
    return !isLarge && (isWhiteboard(app) || originOf(app) !== undefined || isPlain);
  }

  get #showsRing(): boolean {
    return ['', 'ring'].includes(this.parts.app.ui.view);
  }

  get #hasOwnRing(): boolean {
    return this.isShown() && this.#showsRing && !this.#isGuided && this.#isPlain;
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

  /** The one card of a guide or a class. A task starts with its own key. */
  requestForm(look = 'board-lone-card'): TemplateResult {
    const { step, isLesson } = this.parts.app.guide;
    const card = this.#board.card('');
    if (step !== this.#step && !this.parts.router.isBusy) {
      if (isLesson && step?.do) card.edit({ key: step.look?.key ?? CART });
      this.#step = step;
    }
    return html`<div class=${look}>${card.template()}</div>`;
  }

  /** Proposes a merge in the card of the client that has read the siblings. */
  merge(get: OpView): void {
    const client = get.client === 'Bob' ? 'Bob' : 'Ann';
    this.#board.card(this.#hasOneCard ? '' : client).proposeMerge(get);
  }

  screen(widgets: Widgets): Screen {
    const { app } = this.parts;
    const isFree = isWhiteboard(app);
    const guide = () => widgets.scenarioGuide({ withChecks: false });
    const screen = this.#screen.screen({
      header: widgets.header,
      view: this.#hasOwnRing ? this.#ring : undefined,
      about: isFree || originOf(app) ? undefined : guide,
      panel: this.#isGuided || widgets.isEditing ? () => widgets.guide(guide) : undefined,
      foldsCards: widgets.isEditing,
      card: this.#hasOneCard
        ? () => widgets.taskControls() ?? this.requestForm('board-card')
        : undefined,
      caption: isFree ? undefined : () => this.#caption(widgets),
      controls: () => this.#controls(widgets),
      details: () => this.#details(widgets),
      tools: () => this.#phoneTools(widgets),
      timeline: isFree && !this.#hasTimeline ? undefined : () => this.#timeline(widgets),
    });
    // A presenter's caption stands below the ring.
    return app.ui.room?.caption ? { ...screen, caption: () => nothing, footer: undefined } : screen;
  }

  /** It unfolds for a run that has branches, because they are the way back. */
  #timeline(widgets: Widgets): unknown {
    const { app } = this.parts;
    const isBrief = !isWhiteboard(app) && app.past.branches.futures.length === 0;
    return widgets.timeline({ isBrief });
  }

  /** The script's events keep their captions. A visitor's action, and a lesson's run, get the whiteboard's. */
  #caption(widgets: Widgets): unknown {
    const { app, door } = this.parts;
    const { run, actions, playback } = app;
    const isNarrated = actions.issuer === 'visitor' || originOf(app) !== undefined;
    const hasOther = this.#isGuided || door.writing?.sentence || playback.beats.text;
    const text = isNarrated && !hasOther && this.#board.sentence;
    return text
      ? html`<p class="say" data-testid="sentence"><span>${withDiscs(run, text)}</span></p>`
      : widgets.sentence();
  }

  /** Free play ends a fault beside its caption, and only single messages need the legend. */
  #controls(widgets: Widgets): unknown {
    const { app } = this.parts;
    if (widgets.taskControls()) return nothing;
    const hasGlyphs = app.ui.view === 'messages' || (this.#showsRing && !this.#hasOwnRing);
    const tools: Tool[] = isWhiteboard(app) ? [] : ['heal'];
    if (hasGlyphs) tools.push('legend');
    return ringControls(this.#board, tools.length > 0 ? widgets.tools(tools) : nothing);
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
    const details = () => html`<div class="board-inspector">${widgets.tools(['add', 'load'])}
      ${guide.isLesson ? nothing : widgets.health({ isCompact: true })} ${widgets.inspector()}
      ${guide.isLesson ? nothing : checksBox(app)}</div>`;
    return html`${widgets.viewDetails()} ${isAsked || board.keys.length === 0 ? nothing : storesTable(board)}
      ${isAsked || this.#hasInspector ? nothing : insidePanel(board)}
      <div class="board-tools board-fold">
        <button class="quiet" aria-expanded=${this.#hasInspector} @click=${toggle}
          title="Details, Why?, the events, the checks and loads">Inspector<i class="caret"></i></button>
        ${ui.isPhone ? nothing : this.#runTools()}</div>
      ${this.#hasInspector ? details() : nothing}`;
  }

  /** What a phone's header has no room for. */
  #phoneTools(widgets: Widgets): TemplateResult {
    const { parts } = this;
    const menus = isWhiteboard(parts.app)
      ? [runButton(parts), parts.views.menu(), settingsButton(parts)]
      : nothing;
    return html`<div class="board-tools">${switchOf(parts)} ${menus} ${this.#runTools()}</div>
      ${isWhiteboard(parts.app) ? nothing : widgets.settings()}`;
  }

  /** The header has no room for them, so a wide screen has them beside the inspector's button. */
  #runTools(): TemplateResult | typeof nothing {
    const { app, door } = this.parts;
    const toggleTimeline = (): void => {
      this.#hasTimeline = !this.#hasTimeline;
      app.ui.changed();
    };
    const timeline = html`<button class="quiet" aria-expanded=${this.#hasTimeline} @click=${toggleTimeline}
      >Timeline<i class="caret"></i></button>`;
    const editor = html`<button class="quiet" title="Edit the JSON of this run"
      @click=${app.ui.link({ draft: '' })}>Editor</button>`;
    if (this.#isGuided) return nothing;
    return html`${isWhiteboard(app) ? timeline : nothing} ${door.writing ? nothing : editor}`;
  }

  /** In free play, a clicker's Back returns to the lesson. */
  clicker(): Clicker {
    const { app } = this.parts;
    if (!isWhiteboard(app)) return { next: () => app.ui.guard(pressNext(app)) };
    return { ...this.#screen.clicker(), back: this.#back };
  }

  shortcut(press: KeyPress): (() => void) | null {
    const isBack = !press.typing && press.key.toLowerCase() === 'o';
    if (isBack && this.#back) return this.#back;
    return isWhiteboard(this.parts.app) ? this.#screen.shortcut(press) : null;
  }

  get #back(): (() => void) | undefined {
    const origin = originOf(this.parts.app);
    return origin && this.parts.app.ui.link(origin.to);
  }
}
