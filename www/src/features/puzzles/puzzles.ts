/** The view of the puzzles: their list, or one puzzle around the ring. */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import type { ControllingView, NodeAction, View } from '../../ui/view';
import { Attempt } from './attempt';
import { PUZZLES, type Puzzle, puzzleOf } from './catalogue';
import { Controls } from './controls';
import { puzzleList } from './list';
import { Play } from './play';
import puzzleStyles from './puzzles.css?inline';
import { faultsOf, followsRules, type Question } from './question';
import resultStyles from './results.css?inline';
import { Searcher } from './searcher';

type MakeRing = (app: App & { nodeActions(node: string): NodeAction[] }) => View;

/** Whether this is a built-in puzzle to which nobody has added a fault. */
function isUntouched(question: Question, puzzle?: Puzzle): boolean {
  return !!puzzle && faultsOf(question).length === 0 && followsRules(question, puzzle.question);
}

export class Puzzles implements ControllingView {
  readonly styles = resultStyles + puzzleStyles;
  readonly keys: ControllingView['keys'];
  readonly #searcher = new Searcher();
  readonly #attempt: Attempt;
  readonly #controls: Controls;
  readonly #makeRing: () => View;
  /** The ring exists only beside a puzzle, because its canvas goes away with it. */
  #open: { play: Play; ring: View } | null = null;
  #isOpening = false;
  /** What takes the focus after the next render, unless a control still has it. */
  #focus = '';

  constructor(
    private readonly app: App,
    private readonly host: HTMLElement,
    makeRing: MakeRing,
  ) {
    const attempt = new Attempt(app, () => {
      if (!this.#open?.play.isDefending) this.#focus = '[data-main]';
      this.#open?.play.acted();
    });
    this.#attempt = attempt;
    this.#controls = new Controls(app, attempt);
    this.#makeRing = () => makeRing({ ...app, nodeActions: this.#controls.nodeActions });
    const ifOpen = (action: () => unknown) => () => {
      if (this.#open && !this.#open.play.isDefending) action();
    };
    this.keys = {
      toggle: ifOpen(attempt.next),
      next: ifOpen(attempt.next),
      step: (way) => ifOpen(way < 0 ? attempt.undo : attempt.next)(),
      marker: (way) => ifOpen(way < 0 ? attempt.undo : attempt.skip)(),
      kill: ifOpen(() => this.#kill()),
    };
    app.ui.on('opened', this.#opened);
    app.ui.guard(app.playback.pause());
    if (attempt.question.search.puzzle) this.#enter();
    this.#focus = this.#open ? 'h2' : '[data-main]';
  }

  template(): TemplateResult {
    if (!this.#open) {
      const back = this.app.ui.link({ subject: { kind: 'first-minute' } });
      return puzzleList(({ question }) => this.#choose(question), back);
    }
    const { play, ring } = this.#open;
    const isOver = play.isDefending || (this.#attempt.isOver && !this.#attempt.isBusy);
    return html`<div class="puzzle ${play.isDefending ? 'defending' : ''}"
      aria-busy=${this.#attempt.isBusy || this.#isOpening}>
      <section class="brief" aria-label="Puzzle">${play.header()}</section>
      <div class="board">${ring.template()}</div>
      <section class="your-move" aria-label="Your move"
        >${isOver ? play.outcome() : this.#controls.template()}</section>
      <section class="notes" aria-label="Help and results" tabindex="0">${play.notes()}</section>
    </div>`;
  }

  rendered(): void {
    // The whiteboard shows the same run with its own controls.
    if (this.app.ui.offers().inspector) {
      this.app.ui.showView('');
      return;
    }
    this.#open?.ring.rendered?.();
    if (this.#isOpening) return;
    if (this.#open) void this.#attempt.showEnding();
    void this.#open?.play.judge();
    const root = this.host.shadowRoot;
    const target = this.#focus && root?.querySelector<HTMLElement>(`.stage ${this.#focus}`);
    if (!target) return;
    if (!root?.activeElement?.matches('.your-move *, .board *'))
      target.focus({ preventScroll: true });
    if (target.matches('.reveal')) target.scrollIntoView({ block: 'nearest' });
    this.#focus = '';
  }

  draw(realMs: number): void {
    this.#open?.ring.draw?.(realMs);
  }

  themed(): void {
    this.#open?.ring.themed?.();
  }

  stop(): void {
    this.app.ui.off('opened', this.#opened);
    this.#close();
    this.#searcher.close();
  }

  #choose(question: Question): void {
    const open = async () => {
      this.#isOpening = true;
      await this.#attempt.open(question).finally(() => {
        this.#isOpening = false;
      });
      this.#focus = 'h2';
      this.host.shadowRoot?.querySelector('.puzzle')?.scrollTo(0, 0);
      (this.host.shadowRoot?.activeElement as HTMLElement | null)?.blur();
      void this.#open?.play.findBest();
      this.app.ui.changed();
    };
    const { ui, run } = this.app;
    const other = PUZZLES.find((one) => one.question === question && one !== puzzleOf(run.subject));
    if (other) ui.guard(ui.go({ subject: { kind: 'puzzle', id: other.id } }));
    else if (!this.#isOpening) ui.guard(open());
  }

  /** Any run can be opened meanwhile: by a script, or by the browser's Back button. */
  #opened = (): void => {
    this.#attempt.reset();
    if (this.#attempt.question.search.puzzle) this.#enter();
    else if (this.app.ui.view === 'puzzles') this.app.ui.showView('');
  };

  #enter(): void {
    if (this.#open?.play.continuesWith(this.#attempt.question)) {
      this.#open.play.opened();
      return;
    }
    this.#open?.play.close();
    const ways = {
      open: (question: Question) => this.#choose(question),
      list: this.app.ui.link({ subject: { kind: 'puzzles' } }),
      focus: (selector: string) => {
        this.#focus = selector;
        (this.host.shadowRoot?.activeElement as HTMLElement | null)?.blur();
        this.app.ui.changed();
      },
    };
    const play = new Play(this.app, this.#attempt, this.#searcher, ways);
    this.#open = { play, ring: this.#open?.ring ?? this.#makeRing() };
    play.opened();
    // A shared attempt or somebody's own puzzle starts no search until the reader asks.
    if (isUntouched(this.#attempt.question, puzzleOf(this.app.run.subject))) void play.findBest();
    this.app.ui.changed();
  }

  #close(): void {
    this.#attempt.reset();
    this.#open?.play.close();
    this.#open?.ring.stop?.();
    this.#open = null;
  }

  #kill(): void {
    const focused = this.host.shadowRoot?.activeElement?.closest<SVGElement>('[data-node]');
    const node = this.app.run.nodeName(Number(focused?.dataset.node ?? this.app.ui.selection.node));
    if (node) this.#controls.kill(node);
  }
}
