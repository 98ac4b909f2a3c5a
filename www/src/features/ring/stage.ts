/** The simulator's stage: the ring's picture, partitions by dragging, and selected messages. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import { isBackground, isGossip, isRestoring, LOST_KIND } from '../../engine/frame';
import type { Question, Snapshot } from '../../engine/protocol';
import type { Belief } from '../../engine/types';
import type { App } from '../../state/app';
import { showsGossip } from '../../state/gossip-switch';
import { lessonLook } from '../../state/lesson-look';
import { isFirst, toTry } from '../../state/prompt';
import { CIRCLE_MAX, LINE_MS } from '../../state/shop/scenario';
import { figure } from '../../state/text';
import { GLYPHS } from '../../ui/glyphs';
import type { Labelling } from '../../ui/ring/annotations';
import { layBeliefs } from '../../ui/ring/beliefs';
import { Crowd, RANKS } from '../../ui/ring/crowd';
import { lengthInside, sides } from '../../ui/ring/cuts';
import { RingFigure } from '../../ui/ring/figure';
import { focusOf } from '../../ui/ring/focus';
import { type Geometry, type Point, pt, reach } from '../../ui/ring/geometry';
import { boxAround } from '../../ui/ring/placement';
import type { Scene } from '../../ui/ring/scene';
import type { OpenCount } from '../../ui/ring/side-panels';
import type { Box } from '../../ui/ring/words';
import { SMALL_RING } from '../../ui/tint';
import type { NodeAction, View } from '../../ui/view';
import { partition, togglePicked } from './cutter';
import { Hand } from './hand';
import { nodeFaults } from './node-faults';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide'> & {
  /** Replaces the usual actions, where a puzzle limits them. */
  nodeActions?(node: string): NodeAction[];
};

/** The room that the note on flows takes, in the lower left corner. See `.flows` in tools.css. */
const flowsNoteSize = (pageWidth: number) =>
  pageWidth > 480 ? { width: 130, height: 44 } : { width: 84, height: 68 };

/** Learn hides these while it follows a key, or shows news in a large ring. */
const BACKGROUND = [...GLYPHS.keys()].filter(isBackground);

/** A what-if waits for anti-entropy, so it shows the records that this sends. */
const CHATTER = BACKGROUND.filter((kind) => !GLYPHS[kind]?.name.endsWith('records'));

const GOSSIP = [...GLYPHS.keys()].filter(isGossip);

const ALL_KINDS = [LOST_KIND, ...GLYPHS.keys()];
/** At real time the overview draws only the messages that restore a replica. */
const ROUTINE = ALL_KINDS.filter((kind) => !isRestoring(kind));
/** At a lower speed than this, single messages can be followed. */
const SLOW_RATE = 200;

export class Stage extends RingFigure implements View {
  #hand: Hand;
  #app: Deps;
  #isBare: boolean;
  #crowd = new Crowd();
  #drag: { a: Point; b: Point } | null = null;

  /** A bare stage shows no words of its own, as in Compare. */
  constructor(app: Deps, host: HTMLElement, isBare = false) {
    super(app, host, (node) => app.nodeActions?.(node) ?? nodeFaults(app, node));
    this.#app = app;
    this.#isBare = isBare;
    this.#hand = new Hand(app);
  }

  override rendered(): void {
    const view = this.view.value;
    if (view) this.#hand.rendered(view);
    super.rendered();
  }

  questions(): Record<string, Question> {
    // At a low speed the messages themselves are drawn.
    const hasSample = this.isOverview && this.#app.playback.player.rate >= SLOW_RATE;
    const hasNews = this.isOverview && !this.#isBare && this.#app.run.frame.nodes <= CIRCLE_MAX;
    return {
      ...this.#hand.questions(),
      ...(hasSample && { requestSample: ['requestSample'] }),
      ...(hasNews && { newsSpread: ['newsSpread'], gossipExchanges: ['gossipExchanges', LINE_MS] }),
    };
  }

  override themed(): void {
    super.themed();
    this.#app.playback.player.wake();
  }

  protected override get isPlain(): boolean {
    const isLesson = this.#app.ui.room?.step !== undefined || this.#app.ui.spotlight !== null;
    return this.isOverview || (!this.#isBare && (isLesson || !this.#app.ui.offers().detail));
  }

  protected override get labelling(): Labelling {
    return this.#isBare ? 'none' : 'all';
  }

  protected override get isCompared(): boolean {
    return this.#isBare;
  }

  protected override get speed(): number {
    return this.#app.playback.player.rate / 1000;
  }

  protected override openCount: OpenCount = (kind, { outcomes, nodes }) => {
    const { stories, guard } = this.#app.ui;
    const ordinals =
      (kind === 'failed' ? outcomes?.failed_examples : outcomes?.stale_examples) ?? [];
    if (stories)
      guard(
        kind === 'hints' ? stories.followWrite(nodes) : stories.showExampleAmong(kind, ordinals),
      );
  };

  /** Newcomers read in the empty middle what to try, where that has room for words. */
  get tellsFirst(): boolean {
    return !this.#app.ui.isPhone;
  }

  protected override sceneChanges(real: number, scene: Scene, snap: Snapshot): Partial<Scene> {
    const { run, ui, playback, guide } = this.#app;
    const { geometry, reduced } = scene;
    const { rate, playing } = playback.player;
    // Once for each of the screen's frames, as it remembers: what is drawn and written only reads.
    const sight = { geometry, hidden: ui.hidden, playing, reduced, real };
    // While time stands still nothing else has the page written anew.
    if (this.#crowd.look(run.frame, sight)) ui.changed();
    const acts = this.#hand.box(geometry, reduced);
    if (this.view.value) this.#hand.draw(this.view.value, geometry, reduced);
    // In a large ring, words about one message would cover the picture of gossip.
    const showsSpread = !geometry.isSmall && focusOf(run, this.keyView?.key ?? '').news;
    // Words about a message that is still in flight would distract from a step's result.
    const isStepOver =
      geometry.plain &&
      guide.isLesson &&
      (guide.detour ? !guide.detour.isRunning : guide.phase === 'over');
    const quiet = guide.detour || ui.offers().leader === 'tour' ? CHATTER : BACKGROUND;
    const plainlyHidden = snap.key || showsSpread ? quiet : [];
    if (this.isOverview) {
      const { spotlight } = ui;
      const usual = this.shop?.showsRecovery || geometry.split ? ALL_KINDS : ROUTINE;
      const unwanted = spotlight || rate < SLOW_RATE ? [LOST_KIND, ...BACKGROUND] : usual;
      const hidden = this.shop?.isKeyFull && !spotlight ? ALL_KINDS : unwanted;
      return { rate, playing, acted: false, hidden, onlyOp: spotlight?.op };
    }
    return {
      rate,
      playing,
      // A bare ring has no hero, and so no words in its middle.
      acted: run.acted && !this.#isBare && !showsSpread && !isStepOver,
      chosen: ui.selection.message,
      hidden: geometry.plain ? plainlyHidden : [...ui.hidden, ...(showsGossip(ui) ? [] : GOSSIP)],
      // Where such a message goes would answer a step's question.
      hidesDeparting: lessonLook(this.#app) !== undefined,
      flowsFrom: this.#crowd.from,
      taken: acts ? [...this.taken, acts] : this.taken,
    };
  }

  // ── drawing ─────────────────────────────────────────────────────────────────────────────────

  override template(): TemplateResult {
    return html`<div class=${this.viewClass} ${ref(this.view)}
        @pointerdown=${this.#down} @pointermove=${this.#move} @pointerup=${this.#up}
        @pointercancel=${this.#cancel}>
        ${this.layers()} ${this.isPlain ? nothing : this.#exploreOverlays()}
    </div>`;
  }

  #exploreOverlays(): TemplateResult {
    const hasPrompt = isFirst(this.#app) && this.tellsFirst && !this.#isBare;
    const flows = html`<p class="flows" title="The width of a flow shows its number of messages"
      ><b>${figure(this.#crowd.inFlight)} messages</b> drawn as flows</p>`;
    return html`${hasPrompt ? this.#first() : nothing} ${this.#hasFlowsNote ? flows : nothing}
        ${this.#hand.acts(this.geometry(), this.reduced.matches)}`;
  }

  get #hasFlowsNote(): boolean {
    return !this.isPlain && !this.#isBare && this.#crowd.from < RANKS;
  }

  /** Between the nodes, however small the ring is. */
  #first(): TemplateResult {
    const size = `font-size:min(var(--t-6),${Math.round(0.145 * this.geometry().orbit)}px)`;
    return html`<p class="first" .style=${size}>${toTry(this.#app)}</p>`;
  }

  protected override obstacles(g: Geometry, beliefs: readonly Belief[]): readonly Box[] {
    if (g.nodes > SMALL_RING) return [];
    const pips = layBeliefs(g, beliefs, new Set()).pips.flat();
    const marks = pips.flatMap(({ sign, letter }) => [sign, letter]);
    const size = flowsNoteSize(this.#app.ui.width);
    const corner = { x: (size.width - g.width) / 2, y: (g.height - size.height) / 2 };
    const note = this.#hasFlowsNote ? [boxAround(corner, size)] : [];
    return [...note, ...marks.map((mark) => boxAround(mark, { width: 12, height: 12 }))];
  }

  protected override extras(g: Geometry, stops: number): unknown {
    const drag = this.#drag;
    return [
      g.plain ? nothing : this.#hand.things(g, (i) => this.tabStop === stops + i),
      drag ? svg`<path class="cutl draft" d="M${pt(drag.a)}L${pt(drag.b)}" />` : nothing,
    ];
  }

  // ── pointer and keyboard ────────────────────────────────────────────────────────────────────

  #down = (event: PointerEvent): void => {
    const target = event.target as Element;
    if (event.button !== 0 || !target.closest('svg.ring') || target.closest('[role=button]'))
      return;
    if (!this.#app.ui.offers().controls) return;
    const a = this.point(event);
    this.#drag = { a, b: a };
    this.view.value?.setPointerCapture(event.pointerId);
  };

  #move = (event: PointerEvent): void => {
    if (!this.#drag || this.geometry().split) return;
    this.#drag = { a: this.#drag.a, b: this.point(event) };
    this.#app.ui.changed();
  };

  #up = (event: PointerEvent): void => {
    const drag = this.#drag;
    this.#drag = null;
    if (!drag) return;
    const b = this.point(event);
    const g = this.geometry();
    const length = Math.hypot(b.x - drag.a.x, b.y - drag.a.y);
    if (length < 6 && !g.split && Math.hypot(b.x, b.y) > g.out - g.band) this.chooseMark(b);
    else if (length < 6) this.chooseAt(b);
    const [left, right] = sides(g, drag.a, b);
    if (!g.split && lengthInside(g, drag.a, b) > g.s * 0.35 && left.length && right.length)
      partition(this.#app, left, right);
    this.#app.ui.changed();
  };

  #cancel = (): void => {
    this.#drag = null;
    this.#app.ui.changed();
  };

  /** A message comes before a node. In Explore, the empty dial clears the selection. */
  protected override chooseAt(at: Point): boolean {
    const g = this.geometry();
    const message = this.#messageAt(g, at);
    if (message >= 0) this.#hand.choose(message);
    const isChosen = message >= 0 || super.chooseAt(at) || this.chooseMark(at);
    if (!isChosen && this.hasMarks) this.#app.ui.unselect();
    return isChosen;
  }

  /** Among flows nobody means one message. */
  #messageAt(g: Geometry, at: Point): number {
    if (g.plain || this.#crowd.from < RANKS) return -1;
    const within = Math.max(16, reach(g, this.coarse.matches));
    return this.#hand.at(g, at, within, this.reduced.matches);
  }

  protected override choose(thing: SVGGElement): void {
    const { node, key, message } = thing.dataset;
    if (message !== undefined) {
      this.#hand.choose(Number(message));
      return;
    }
    // A change of layout can hide the form that asks for nodes.
    const form = this.host.shadowRoot?.querySelector('form .sides');
    if (!form?.getClientRects().length) this.#app.ui.picked = null;
    if (node !== undefined && this.#app.ui.picked) {
      togglePicked(this.#app, Number(node));
      return;
    }
    if (node !== undefined && (this.isOverview || !this.#isBare))
      this.menu.open(Number(node), thing);
    // The overview keeps its panel in sight until the user asks for details. A story stays open.
    if (node !== undefined && (this.isOverview || this.#app.ui.spotlight)) {
      this.#app.ui.changed();
      return;
    }
    if (key !== undefined) this.#app.ui.select({ tab: 'key', key });
    else this.#app.ui.select({ tab: 'node', node: Number(node) });
    this.#app.ui.emit('inspect');
  }

  protected override onKey(event: KeyboardEvent): void {
    if (!this.#hand.key(event)) super.onKey(event);
  }
}
