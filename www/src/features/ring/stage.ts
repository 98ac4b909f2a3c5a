/** The stage: ring, messages, corners, and what the pointer and the keys do on it. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import { isBackground } from '../../engine/frame';
import type { Question } from '../../engine/protocol';
import type { Belief, KeyView, Ring } from '../../engine/types';
import type { App } from '../../state/app';
import { hasControls, isLearn } from '../../state/layout';
import { isFirst, toTry } from '../../state/prompt';
import { reused } from '../../state/same';
import { GLYPHS } from '../../ui/glyphs';
import { lookOf, nodeLabel } from '../../ui/names';
import { drawBeliefs } from '../../ui/ring/beliefs';
import { Crowd, RANKS } from '../../ui/ring/crowd';
import { drawCuts, sides } from '../../ui/ring/cuts';
import { drawStacks, holdersOutside, isNarrow, type Stack, stacksOf } from '../../ui/ring/extras';
import {
  type Geometry,
  hitRadius,
  measure,
  nearestNode,
  ontoCircle,
  type Point,
  pt,
  reach,
} from '../../ui/ring/geometry';
import { drawKey, drawWalk } from '../../ui/ring/key';
import { drawDot, drawNode, type NodeDrawing } from '../../ui/ring/nodes';
import { Painter } from '../../ui/ring/painter';
import { readPalette } from '../../ui/ring/palette';
import { type RimFocus, rim } from '../../ui/ring/rim';
import { sceneOf } from '../../ui/ring/scene';
import { turnsOf } from '../../ui/ring/turns';
import type { Box } from '../../ui/ring/words';
import { drawZones, zoneBoxes } from '../../ui/ring/zones';
import { SMALL_RING } from '../../ui/tint';
import type { View } from '../../ui/view';
import { annotations } from './annotations';
import { beliefKey, flowsNote, keyList, legend, listSide } from './corners';
import { Hand } from './hand';
import { NodeMenu } from './node-menu';
import { beliefBoxes, overlayBoxes } from './obstacles';
import { Tools } from './tools';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide'>;

const NO_WALK: KeyView['walk'] = [];
/** What the keyboard reaches on the ring. */
const THINGS = '[data-node], [data-key], [data-message]';
const TIGHT_PX = 760;
/** What lists and legends in the corners take of a stage's width, both sides together. */
const CORNERS_PX = 225;
/** A list and a legend one above the other. */
const LISTS_PX = 260;
/** In a row beside the tools the legend has no room any more. */
const NARROW_PX = 560;

/** Learn hides these while it follows a key. */
const BACKGROUND = [...GLYPHS.keys()].filter(isBackground);

export class Stage implements View {
  readonly tools: Tools;
  #hand: Hand;
  #menu: NodeMenu;
  /** The lists and buttons in the corners. */
  #overlays: readonly Box[] = [];
  #areOverlaysStale = false;
  #app: Deps;
  #isBare: boolean;
  #host: HTMLElement;
  #view: Ref<HTMLElement> = createRef();
  #canvas: Ref<HTMLCanvasElement> = createRef();
  #painter: Painter | null = null;
  /** Where labels stand: words keep clear of them. */
  #taken: readonly Box[] = [];
  #watch: ResizeObserver;
  #box = { width: 0, height: 0 };
  #measured: Geometry | null = null;
  #crowd = new Crowd();
  #stop = 0;
  #drag: { a: Point; b: Point } | null = null;
  #reduced = matchMedia('(prefers-reduced-motion: reduce)');
  #coarse = matchMedia('(pointer: coarse)');

  /** A bare one is the ring alone: what stands in its corners takes no room. */
  constructor(app: Deps, host: HTMLElement, isBare = false) {
    this.#app = app;
    this.#host = host;
    this.#isBare = isBare;
    this.tools = new Tools(app);
    this.#hand = new Hand(app);
    this.#menu = new NodeMenu(app);
    this.#watch = new ResizeObserver(() => this.#measure());
  }

  /** After the first render, when there is something to measure and to draw on. */
  rendered(): void {
    const view = this.#view.value;
    if (view) {
      this.#hand.rendered(view);
      this.#menu.rendered(view);
      this.#areOverlaysStale = true;
    }
    const canvas = this.#canvas.value;
    if (!canvas || !this.#view.value || this.#painter) return;
    const failed = (why: Error) => this.#app.ui.say(why);
    this.#painter = new Painter(canvas, readPalette(this.#host), failed);
    this.#watch.observe(this.#view.value);
  }

  stop(): void {
    this.#watch.disconnect();
    this.#painter?.stop();
    this.#painter = null;
  }

  questions(): Record<string, Question> {
    return this.#hand.questions();
  }

  themed(): void {
    this.#painter?.repaint(readPalette(this.#host));
    this.#app.playback.player.wake();
  }

  get #isPlain(): boolean {
    return !this.#isBare && isLearn(this.#app);
  }

  get #tight(): boolean {
    if (this.#isPlain) return false;
    const { width, height } = this.#box;
    // Beside a ring that is as high as a low stage there is room all the same.
    const hasCorners = width - height >= CORNERS_PX && height >= LISTS_PX;
    return !this.#app.ui.isPhone && !this.#isBare && width < TIGHT_PX && !hasCorners;
  }

  /** The corners are there, and narrow: what stands in them is shorter. */
  get #narrow(): boolean {
    return !this.#app.ui.isPhone && !this.#tight && this.#box.width < TIGHT_PX;
  }

  /** Newcomers read in the empty middle what to try, where that has room for words. */
  get tellsFirst(): boolean {
    return !this.#app.ui.isPhone;
  }

  /** Where it has no room here the guide has it. */
  get #hasLegend(): boolean {
    return !this.#app.ui.isPhone && this.#box.width >= NARROW_PX;
  }

  #measure(): void {
    const view = this.#view.value;
    if (!view) return;
    this.#box = { width: view.clientWidth, height: view.clientHeight };
    this.#app.ui.changed();
  }

  #measureOverlays(): void {
    const [view, before] = [this.#view.value, this.#overlays];
    const { frame } = this.#app.run;
    const hasLabels = view && !this.#isPlain && frame.nodes <= SMALL_RING && this.#app.run.acted;
    this.#overlays = reused(before, hasLabels ? overlayBoxes(view) : []);
    this.#areOverlaysStale = false;
    if (this.#overlays !== before) this.#app.ui.changed();
  }

  #geometry(): Geometry {
    const ring = this.#app.run.snap?.ring;
    const box = { ...this.#box, phone: this.#app.ui.isPhone, inset: this.#tight ? 78 : 0 };
    const turns = ring ? turnsOf(ring) : null;
    const [nodes, partitions] = [ring?.nodes.length ?? 0, ring?.partitions ?? 1];
    const banded = measure({ ...box, plain: this.#isPlain }, nodes, partitions, ring?.ends, turns);
    const hasOneTokenEach = turns && partitions === nodes && !ring?.owners.includes(null);
    this.#measured = reused(this.#measured, hasOneTokenEach ? ontoCircle(banded, turns) : banded);
    return this.#measured;
  }

  draw(real: number): void {
    const { frame, snap } = this.#app.run;
    if (!snap || !this.#painter) return;
    if (this.#areOverlaysStale) this.#measureOverlays();
    // Once for each of the screen's frames, as it remembers: what is drawn and written only reads.
    const geometry = this.#geometry();
    const hasNews = this.#crowd.look(frame, {
      geometry,
      hidden: this.#app.ui.hidden,
      playing: this.#app.playback.player.playing,
      reduced: this.#reduced.matches,
      real,
    });
    // While time stands still nothing else has the page written anew.
    if (hasNews) this.#app.ui.changed();
    const acts = this.#hand.box(geometry, this.#reduced.matches);
    if (this.#view.value) this.#hand.draw(this.#view.value, geometry, this.#reduced.matches);
    const told = {
      geometry,
      ratio: Math.min(window.devicePixelRatio || 1, 2),
      reduced: this.#reduced.matches,
      flowsFrom: this.#crowd.from,
      taken: acts ? [...this.#taken, acts] : this.#taken,
    };
    const scene = sceneOf(this.#app, snap, told);
    // A bare ring has no hero, and so no words in its middle.
    if (this.#isBare) scene.acted = false;
    if (geometry.plain) scene.hidden = snap.key ? BACKGROUND : [];
    this.#painter.draw(real, frame, scene);
  }

  // ── drawing ─────────────────────────────────────────────────────────────────────────────────

  template(): TemplateResult {
    const { snap } = this.#app.run;
    const look = this.#tight ? 'tight' : this.#narrow && !this.#isPlain ? 'narrow' : '';
    return html`<div class="view ${look}" ${ref(this.#view)}
        @pointerdown=${this.#down} @pointermove=${this.#move} @pointerup=${this.#up}
        @pointercancel=${this.#cancel}>
        ${keyed(this, html`<canvas ${ref(this.#canvas)} aria-hidden="true"></canvas>`)}
        ${snap ? this.#ring() : nothing}
        ${this.#menu.template(this.#geometry())}
        ${this.#isPlain ? this.#learnOverlays() : this.#exploreOverlays()}
    </div>`;
  }

  #learnOverlays(): TemplateResult {
    const tools = () => html`<div class="br">${this.tools.buttons()}</div>${this.tools.panel()}`;
    return html`${hasControls(this.#app) ? tools() : nothing}`;
  }

  #exploreOverlays(): TemplateResult {
    const { snap, link } = this.#app.run;
    const view = snap?.key?.key === this.#app.ui.selection.key ? snap.key : null;
    const isReal = link !== null;
    const isShort = this.#box.width < TIGHT_PX;
    return html`${isFirst(this.#app) && this.tellsFirst ? this.#first() : nothing}
        ${view ? keyList(this.#app, view, listSide(this.#geometry(), view), isShort) : nothing}
        ${this.#hasLegend ? legend(this.#app) : nothing} ${flowsNote(this.#crowd, this.#geometry())}
        <div class="br">${beliefKey(this.#app)} ${isReal ? nothing : this.tools.buttons()}</div>
        ${isReal ? nothing : this.tools.panel()}
        ${this.#hand.acts(this.#geometry(), this.#reduced.matches)}`;
  }

  /** Between the nodes, however small the ring is. */
  #first(): TemplateResult {
    const size = `font-size:min(var(--t-6),${Math.round(0.145 * this.#geometry().orbit)}px)`;
    return html`<p class="first" .style=${size}>${toTry(this.#app)}</p>`;
  }

  #ring(): TemplateResult {
    const { snap } = this.#app.run;
    const { selection } = this.#app.ui;
    if (!snap) return html``;
    const g = this.#geometry();
    const { ring } = snap;
    const view = snap.key && selection.key === snap.key.key ? snap.key : null;

    const focusNode = selection.tab === 'node' ? selection.node : -1;
    const label = `Ring of ${ring.nodes.length} nodes, ${ring.partitions} partitions`;
    const hit = hitRadius(g, this.#coarse.matches);
    const beliefs = g.plain ? [] : snap.beliefs;
    const taken = [...zoneBoxes(g, ring), ...this.#overlays, ...beliefBoxes(g, beliefs)];
    this.#taken = taken;
    const stacks = this.#stacks();
    const look = `${g.plain || g.onCircle ? 'solid' : ''} ${g.nodes <= SMALL_RING ? 'tinted' : ''}`;
    const keys = this.#keyNames();
    const before = ring.nodes.length + keys.length;
    const isReal = this.#app.run.link !== null;
    return html`<svg class="ring ${look}"
      viewBox="${-g.width / 2} ${-g.height / 2} ${g.width} ${g.height}"
        role="group" aria-label=${label} @keydown=${this.#keys} @click=${this.#click}
        @focusin=${this.#focused}>
      ${this.#rim(g, ring, {
        walk: view?.walk ?? NO_WALK,
        node: view ? -1 : focusNode,
        planned: this.#app.ui.planned,
        zeroTaken:
          snap.beliefs.some((b) => b.about === 0) ||
          (isNarrow(g, stacks.length) && stacks.some((stack) => stack.holder === 0)),
      })}
      ${svg`<circle class="dial" r=${g.out - g.band} />`}
      ${guard([g, ring.nodes], () => drawZones(g, ring))}
      ${drawCuts(g, ring.cuts ?? [])}
      ${drawCuts(g, ring.clogs ?? [], 'clog')}
      ${view ? drawWalk(g, view, ring.n) : nothing}
      ${ring.nodes.map((_, i) => this.#drawNode(g, i, hit))}
      ${this.#beliefs(g, beliefs, holdersOutside(g, stacks))}
      ${drawStacks(g, stacks, taken)}
      ${annotations(this.#app, g, view, taken)}
      ${keys.map((key, i) =>
        drawKey(g, {
          key,
          angle: this.#app.run.spots.get(key)?.angle ?? 0,
          hit: reach(g, this.#coarse.matches),
          selected: key === selection.key,
          stop: this.#stop === ring.nodes.length + i,
        }),
      )}
      ${isReal || g.plain ? nothing : this.#hand.things(g, (i) => this.#stop === before + i)}
      ${this.#drag ? this.#draft(this.#drag) : nothing}
    </svg>`;
  }

  #beliefs(g: Geometry, beliefs: readonly Belief[], holders: ReadonlySet<number>) {
    const drawn = () => drawBeliefs(g, beliefs, holders, (i) => this.#app.run.nodeName(i));
    return guard([g, beliefs, [...holders].join()], drawn);
  }

  /** Its cells are many, and seldom change. */
  #rim(g: Geometry, ring: Ring, focus: RimFocus) {
    return guard([g, ring, ...Object.values(focus)], () => rim(g, ring, focus));
  }

  /** Anew when anything of it has changed: of a thousand that is few. */
  #drawNode(g: Geometry, index: number, hit: number) {
    const node = this.#node(index, hit);
    const draw = g.dots ? drawDot : drawNode;
    const drawn = () => draw(g, { ...node, label: nodeLabel(this.#app, index) });
    return guard([g, ...Object.values(node), ...this.#app.run.frame.nodeData(index)], drawn);
  }

  #node(index: number, hit: number): Omit<NodeDrawing, 'label'> {
    const { snap, frame } = this.#app.run;
    const { selection } = this.#app.ui;
    const view = snap?.key && selection.key === snap.key.key ? snap.key : null;
    const step = view?.walk.find((w) => w.node === index && w.place);
    return {
      index,
      hit,
      name: this.#app.run.nodeName(index),
      look: lookOf(this.#app, index),
      diskLost: frame.nodeDiskLost(index),
      queue: frame.nodeQueue(index),
      away: view !== null && !step,
      selected: selection.node === index && selection.tab === 'node',
      stop: this.#stop === index,
      note: this.#app.run.real?.name === this.#app.run.nodeName(index) ? 'this tab' : '',
      place: step?.place ?? 0,
      stand: (step?.place ?? 0) > (snap?.ring.n ?? 0),
    };
  }

  #stacks(): Stack[] {
    const nodes = Object.entries(this.#app.run.snap?.state.nodes ?? {});
    return nodes.flatMap(([name, node]) => {
      const owners = node.hints.map((hint) => hint.for);
      return owners.length ? stacksOf(this.#app.run.nodeIndex(name), owners) : [];
    });
  }

  #keyNames(): string[] {
    const { spots, snap } = this.#app.run;
    const { selection } = this.#app.ui;
    const used = new Set(this.#isPlain ? [] : snap?.ops.map((op) => op.key));
    const names = [...used].filter((key) => spots.has(key) && key !== selection.key);
    names.sort((a, b) => (spots.get(a)?.angle ?? 0) - (spots.get(b)?.angle ?? 0));
    return selection.key && spots.has(selection.key) ? [...names, selection.key] : names;
  }

  #draft(drag: { a: Point; b: Point }) {
    const { a, b } = drag;
    return svg`<path class="cutl draft" d="M${pt(a)}L${pt(b)}" />`;
  }

  // ── pointer ─────────────────────────────────────────────────────────────────────────────────

  #point(event: MouseEvent): Point {
    const box = this.#view.value?.getBoundingClientRect();
    if (!box) return { x: 0, y: 0 };
    return {
      x: event.clientX - box.left - box.width / 2,
      y: event.clientY - box.top - box.height / 2,
    };
  }

  #down = (event: PointerEvent): void => {
    const target = event.target as Element;
    if (event.button !== 0 || !target.classList?.contains('dial')) return;
    // Nobody can cut a real network from here.
    if (this.#app.run.link || !hasControls(this.#app)) return;
    const a = this.#point(event);
    this.#drag = { a, b: a };
    this.#view.value?.setPointerCapture(event.pointerId);
  };

  #move = (event: PointerEvent): void => {
    if (!this.#drag) return;
    this.#drag = { a: this.#drag.a, b: this.#point(event) };
    this.#app.ui.changed();
  };

  #up = (event: PointerEvent): void => {
    const drag = this.#drag;
    this.#drag = null;
    if (!drag) return;
    const b = this.#point(event);
    const g = this.#geometry();
    const length = Math.hypot(b.x - drag.a.x, b.y - drag.a.y);
    if (length < 6) this.#chooseAt(b);
    const [left, right] = sides(g, drag.a, b);
    if (length > g.s * 0.35 && left.length && right.length)
      void this.tools.cutter.cut(left, right, false);
    this.#app.ui.changed();
  };

  #cancel = (): void => {
    this.#drag = null;
    this.#app.ui.changed();
  };

  #click = (event: MouseEvent): void => {
    const thing = (event.target as Element).closest<SVGGElement>(THINGS);
    // Who has no pointer means the thing itself.
    const isPointer = event.detail > 0 && thing?.dataset.node !== undefined;
    if (isPointer && this.#geometry().dots) this.#chooseAt(this.#point(event));
    else this.#choose(thing);
  };

  /** Among dots a pointer means the nearest one; in the empty dial it means nothing. */
  #chooseAt(at: Point): void {
    const g = this.#geometry();
    const message = this.#messageAt(g, at);
    if (message >= 0) {
      this.#hand.choose(message);
      return;
    }
    const node = g.dots ? nearestNode(g, at, reach(g, this.#coarse.matches)) : -1;
    const things = this.#things();
    if (node < 0 && g.plain) return;
    if (node < 0) this.#app.ui.unselect();
    else this.#choose(things.find((thing) => thing.dataset.node === String(node)) ?? null);
  }

  /** Among flows nobody means one message. */
  #messageAt(g: Geometry, at: Point): number {
    if (g.plain || this.#app.run.link || this.#crowd.from < RANKS) return -1;
    const within = Math.max(16, reach(g, this.#coarse.matches));
    return this.#hand.at(g, at, within, this.#reduced.matches);
  }

  #choose(thing: SVGGElement | null): void {
    if (!thing) return;
    const { node, key, message } = thing.dataset;
    if (message !== undefined) {
      this.#hand.choose(Number(message));
      return;
    }
    // The editor hides the inspector, which has a node's actions.
    const hasMenu =
      this.#isPlain || this.#host.shadowRoot?.querySelector('.app > .insp')?.clientWidth === 0;
    if (node !== undefined && hasMenu) this.#menu.open(Number(node), thing);
    if (key !== undefined) this.#app.ui.select({ tab: 'key', key });
    else this.#app.ui.select({ tab: 'node', node: Number(node) });
    this.#app.ui.emit('inspect');
  }

  // ── keyboard: one Tab stop, arrows move round the ring and on through its keys ──────────────

  #focused = (event: FocusEvent): void => {
    const thing = (event.target as Element).closest<SVGGElement>(THINGS);
    const stop = thing ? this.#things().indexOf(thing) : -1;
    if (stop < 0 || stop === this.#stop) return;
    this.#stop = stop;
    this.#app.ui.changed();
  };

  #things(): SVGGElement[] {
    const svgRoot = this.#view.value?.querySelector('svg.ring');
    return [...(svgRoot?.querySelectorAll<SVGGElement>(THINGS) ?? [])];
  }

  #keys = (event: KeyboardEvent): void => {
    if (this.#hand.key(event)) return;
    const things = this.#things();
    const here = things.findIndex((thing) => thing.contains(event.target as Node));
    if (here < 0) return;
    const moves: Record<string, number> = {
      ArrowRight: 1,
      ArrowDown: 1,
      ArrowLeft: -1,
      ArrowUp: -1,
    };
    const move = moves[event.key];
    if (event.key === 'Enter') this.#choose(things[here] ?? null);
    else if (event.key === 'Home') things[0]?.focus();
    else if (event.key === 'End') things.at(-1)?.focus();
    else if (move) things[(here + move + things.length) % things.length]?.focus();
    else return;
    event.preventDefault();
  };
}
