/**
 * Shows any simulated run but the shop on the whiteboard, with the page's views, details and
 * timeline. In free play the whiteboard paces the run. Any other run keeps its own pace and caption.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { startsClients } from '../engine/actions';
import type { OpView } from '../engine/types';
import { checksBox } from '../features/checks/checks';
import { Board } from '../features/whiteboard/board';
import { BoardList, titleOf } from '../features/whiteboard/board-list';
import { ringControls } from '../features/whiteboard/controls';
import { differencesPanel } from '../features/whiteboard/differences';
import { BoardFigure } from '../features/whiteboard/figure';
import { lowerPanel } from '../features/whiteboard/inside';
import { BoardScreen, styles } from '../features/whiteboard/screen';
import { storesTable } from '../features/whiteboard/stores';
import { simulatedPort } from '../ports/simulated/port';
import type { Direction } from '../state/board-steps';
import { CART } from '../state/content/scenarios';
import { keyOf } from '../state/key-press';
import type { Clicker, KeyPress } from '../state/keys';
import { isWhiteboard } from '../state/layout';
import { type StoredBoard, storedBoards } from '../state/stored-boards';
import { pressNext } from '../state/ways';
import { originOf } from '../state/whiteboard-origin';
import { openBoardFile } from '../state/whiteboard-runs';
import { adopt } from '../ui/adopt';
import type { Screen, Tool, Widgets } from '../ui/mode';
import { withDiscs } from '../ui/node-tag';
import { hasNumbers } from '../ui/ring/numbers';
import { givenTurns } from '../ui/ring/turns';
import { SMALL_RING } from '../ui/tint';
import type { Parts } from './parts';
import { runButton, settingsButton, switchOf } from './ring-header';
import ownStyles from './whiteboard.css?inline';

const TEXT_FIELDS = 'input:not([type=range], [type=checkbox]), textarea, [contenteditable=true]';

function directionOf(event: KeyboardEvent): Direction | undefined {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined;
  const key = keyOf(event).toLowerCase();
  if (key === 'z') return event.shiftKey ? 'redo' : 'undo';
  return key === 'y' && !event.shiftKey ? 'redo' : undefined;
}

export class SimulatedWhiteboard {
  /** Present while the whiteboard's own ring is on the stage. */
  figure: BoardFigure | undefined;
  readonly #board: Board;
  readonly #screen: BoardScreen;
  readonly #port: ReturnType<typeof simulatedPort>;
  readonly #boards: BoardList;
  readonly #listeners = new AbortController();
  /** The stored board that a new one offers to continue, and the place for which it was looked up. */
  #last: { asked: object; board?: StoredBoard } | undefined;
  #hasTimeline = false;
  /** Whether the inspector and the checks are unfolded. */
  #hasInspector = false;
  /** The step of a guide whose key its card has taken. */
  #step: unknown;

  /** `isShown` tells whether the whiteboard is the page's mode. */
  constructor(
    private readonly parts: Parts,
    private readonly isShown: () => boolean,
  ) {
    const { app, host } = parts;
    const port = simulatedPort(app);
    this.#port = port;
    this.#boards = new BoardList({
      openId: () => port.history?.storedAs?.id,
      open: (board) => this.#open(board),
      onDelete: () => port.history?.storeAgain(),
      changed: () => app.ui.changed(),
    });
    const { signal } = this.#listeners;
    const storeMoment = (): void => port.history?.storeMoment();
    window.addEventListener('pagehide', storeMoment, { signal });
    document.addEventListener('visibilitychange', storeMoment, { signal });
    (app.ui.isWhole ? window : host).addEventListener('keydown', this.#undoKeys, { signal });
    this.#board = new Board(port, { isOpening: () => parts.router.isBusy });
    this.#screen = new BoardScreen(this.#board);
    adopt(host.shadowRoot, styles + ownStyles);
    app.ui.on('change', this.#changed);
    app.ui.on('inspect', this.#unfoldForRing);
    app.playback.drawers.add((real) => this.figure?.draw(real));
    this.#changed();
  }

  stop(): void {
    this.#port.history?.storeMoment();
    this.#listeners.abort();
    this.figure?.stop();
  }

  #open({ file, id, stamp }: StoredBoard): void {
    const { app } = this.parts;
    const { history } = this.#port;
    if (history?.storedAs?.id === id && history.storedAs.stamp === stamp) return;
    history?.storeMoment();
    app.ui.guard(openBoardFile(app, file, { id, stamp }));
  }

  /** Says that the board could not be stored, or offers the last one in place of an untouched new one. */
  #offer(): unknown {
    const { app } = this.parts;
    const { history } = this.#port;
    if (history?.isUnstored) {
      return html`<span role="alert">This board is not kept: the browser’s storage is full or denied.</span>
        ${this.#boards.button()}`;
    }
    const isNew = history?.storesBoards && !history.can('undo') && !history.can('redo');
    if (!isNew || history.storedAs || originOf(app) || this.parts.router.isBusy) return nothing;
    if (this.#last?.asked !== app.ui.asked)
      this.#last = { asked: app.ui.asked, board: storedBoards()[0] };
    const { board } = this.#last;
    const open = () =>
      this.#open(storedBoards().find(({ id }) => id === board?.id) ?? (board as StoredBoard));
    return board
      ? html`<button class="quiet board-continue" @click=${open}>Continue <b translate="no">${titleOf(board)}</b></button>`
      : nothing;
  }

  /** In a text field, these keys undo the typing. */
  #undoKeys = (event: Event): void => {
    const direction = directionOf(event as KeyboardEvent);
    const [target] = event.composedPath() as Element[];
    const isElsewhere = target?.closest?.(`${TEXT_FIELDS}, dialog, [role=dialog]`);
    if (!direction || isElsewhere || !this.#port.history || this.parts.app.ui.place.page) return;
    event.preventDefault();
    void this.#board.go(direction);
  };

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
      offer: () => this.#offer(),
      dialog: () => this.#boards.template(),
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
    const boards = this.#port.history?.storesBoards ? this.#boards.button() : nothing;
    return ringControls(this.#board, [tools.length > 0 ? widgets.tools(tools) : nothing, boards]);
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
    const details = () => html`<div class="board-inspector">${widgets.tools(['add'])}
      ${guide.isLesson ? nothing : widgets.health({ isCompact: true })} ${widgets.inspector()}
      ${guide.isLesson ? nothing : checksBox(app)}</div>`;
    return html`${differencesPanel(board)} ${widgets.viewDetails()} ${isAsked || board.keys.length === 0 ? nothing : storesTable(board)}
      ${isAsked || this.#hasInspector ? nothing : lowerPanel(board)}
      <div class="board-tools board-fold">
        <button class="quiet" aria-expanded=${this.#hasInspector} @click=${toggle}
          title="Details, Why?, the events and the checks">Inspector<i class="caret"></i></button>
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
