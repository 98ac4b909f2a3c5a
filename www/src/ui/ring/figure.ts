/**
 * The picture of a ring, simulated or live: ranges, nodes, values, hints and messages in flight.
 * It draws what the run store holds. The simulator's stage adds its own instruments.
 */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import type { Snapshot } from '../../engine/protocol';
import type { Belief, KeyView, Ring } from '../../engine/types';
import type { App } from '../../state/app';
import { busyPercent } from '../../state/capacity';
import { reused } from '../../state/same';
import { CIRCLE_MAX, isShop } from '../../state/shop/scenario';
import { lookOf, nodeLabel } from '../names';
import { textScale } from '../text-scale';
import { SMALL_RING } from '../tint';
import type { NodeAction } from '../view';
import { onEachRing } from './activity';
import { annotations, centreBox, type Labelling } from './annotations';
import { drawBeliefs } from './beliefs';
import { RANKS } from './crowd';
import { drawCuts } from './cuts';
import { describeRing } from './description';
import type { DetectionLayer, detectionLayer } from './detection';
import { drawStacks, holdersOutside, type Stack, stacksOf } from './extras';
import {
  cardHeadroom,
  type Geometry,
  hitRadius,
  isShown,
  measure,
  nearestNode,
  ontoCircle,
  type Point,
  reach,
} from './geometry';
import { drawKey, drawWalk } from './key';
import type { Marks } from './marks';
import { NodeMenu } from './node-menu';
import { drawDot, drawNode, type NodeDrawing } from './nodes';
import { drawNumbers, hasNumbers, tokenNumbers } from './numbers';
import { Painter } from './painter';
import { readPalette } from './palette';
import { Pointing } from './pointing';
import { type RimFocus, rim } from './rim';
import { type Scene, wordsOf } from './scene';
import type { ShopLayer } from './shop-layer';
import type { OpenCount } from './side-panels';
import type { Transfers } from './transfers';
import { givenTurns, tintsOf, turnsOf } from './turns';
import type { Box } from './words';
import { drawZones, zoneBoxes } from './zones';

type Deps = Pick<App, 'run' | 'ui'> & Partial<Pick<App, 'guide'>>;

const NO_WALK: KeyView['walk'] = [];
/** What the keyboard reaches on the ring. */
const THINGS = '[data-node], [data-key], [data-message]';

const ARROWS: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export class RingFigure {
  protected readonly host: HTMLElement;
  protected readonly view: Ref<HTMLElement> = createRef();
  protected readonly menu: NodeMenu;
  protected readonly reduced = matchMedia('(prefers-reduced-motion: reduce)');
  protected readonly coarse = matchMedia('(pointer: coarse)');
  protected box = { width: 0, height: 0 };
  /** Where labels stand: words keep clear of them. */
  protected taken: readonly Box[] = [];
  /** The one Tab stop of the ring, as an index into what the keyboard reaches. */
  protected tabStop = 0;
  readonly #app: Deps;
  readonly #canvas: Ref<HTMLCanvasElement> = createRef();
  readonly #watch = new ResizeObserver(() => this.#measure());
  readonly #pointing = new Pointing(() => this.#app.ui.changed());
  #painter: Painter | null = null;
  #centre: Box | null = null;
  #measured: Geometry | null = null;
  /** Only a shop or a story needs it. It is null while it loads. */
  #loadedLayer?: ShopLayer | null;
  /** Only a ring whose keys have marks needs it. It is null while it loads. */
  #loadedMarks?: Marks | null;
  /** Only Ann's cart needs it. It is null while it loads. */
  #drawDetection?: typeof detectionLayer | null;

  /** `actions` returns the menu of a clicked node. */
  constructor(app: Deps, host: HTMLElement, actions: (node: string) => NodeAction[]) {
    this.#app = app;
    this.host = host;
    this.menu = new NodeMenu(app, actions);
  }

  /** After the first render, when there is something to measure and to draw on. */
  rendered(): void {
    const [view, canvas] = [this.view.value, this.#canvas.value];
    if (view) this.menu.rendered(view, this.geometry());
    if (!canvas || !view || this.#painter) return;
    this.#painter = new Painter(canvas, readPalette(this.host), this.#app.ui.say);
    this.#watch.observe(view);
  }

  stop(): void {
    this.#watch.disconnect();
    this.#painter?.stop();
    this.#painter = null;
  }

  themed(): void {
    this.#painter?.repaint(readPalette(this.host));
  }

  /** Draws the frame's messages. Call it once for each animation frame. */
  draw(real: number): void {
    const { frame, snap, acted } = this.#app.run;
    if (!snap || !this.#painter) return;
    this.moveFlights();
    const scene: Scene = {
      ...wordsOf(snap),
      rate: 1000,
      playing: true,
      acted,
      chosen: -1,
      hidden: [],
      flowsFrom: RANKS,
      geometry: this.geometry(),
      ratio: Math.min(window.devicePixelRatio || 1, 2),
      reduced: this.reduced.matches,
      taken: this.taken,
      centre: this.#centre,
    };
    Object.assign(scene, this.sceneChanges(real, scene, snap));
    this.shop?.nameMessages(real, scene);
    this.#painter.draw(real, frame, scene);
  }

  /** Moves the flights of a recovery. */
  moveFlights(): void {
    if (this.view.value) this.shop?.move(this.view.value);
  }

  template(): TemplateResult {
    return html`<div class=${this.viewClass} ${ref(this.view)}>${this.layers()}</div>`;
  }

  // ── what a subclass may change ──────────────────────────────────────────────────────────────

  /** Whether it has Learn's style. */
  protected get isPlain(): boolean {
    return true;
  }

  /** Whether it shows the recovery of all keys, rather than single requests. */
  protected get isOverview(): boolean {
    return isShop(this.#app.run);
  }

  /** Whether nodes with one given token each stay on the circle, also after a removal. */
  protected get standsAtTokens(): boolean {
    return this.isOverview;
  }

  /** Whether every key has a mark. */
  protected get hasMarks(): boolean {
    return this.isOverview || !this.isPlain;
  }

  /** Whether it stands beside the ring of another design. */
  protected get isCompared(): boolean {
    return false;
  }

  /** The run's time that passes in one unit of real time. */
  protected get speed(): number {
    return 1;
  }

  protected showKey(key: string): void {
    this.#app.ui.select({ tab: 'key', key });
  }

  /** Opens an example of a count on one side of a partition. */
  protected openCount?: OpenCount;

  /** A larger ring shows no values. */
  protected get smallMax(): number {
    return this.isOverview ? CIRCLE_MAX : SMALL_RING;
  }

  /** Whether the keys' marks are inside the ring, where they leave no room for a key's walk. */
  protected get hasInnerMarks(): boolean {
    return false;
  }

  protected get showsWalk(): boolean {
    return !this.hasInnerMarks;
  }

  protected get labelling(): Labelling {
    return 'all';
  }

  /** Replaces the picture of the latest request, and a lesson's transfers. */
  protected transfers(): Transfers | null {
    return null;
  }

  protected sceneChanges(_real: number, _scene: Scene, _snap: Snapshot): Partial<Scene> {
    return {};
  }

  /** Returns further places that labels must keep clear of. */
  protected obstacles(_g: Geometry, _beliefs: readonly Belief[]): readonly Box[] {
    return [];
  }

  /** Draws on top of the ring. `stops` is how many things the keyboard reaches before these. */
  protected extras(_g: Geometry, _stops: number): unknown {
    return nothing;
  }

  /** A node or a key was clicked, or chosen with Enter. */
  protected choose(thing: SVGGElement): void {
    if (thing.dataset.node === undefined) return;
    this.menu.open(Number(thing.dataset.node), thing);
    this.#app.ui.changed();
  }

  /** Among dots a pointer means the nearest one. Returns false if none is near. */
  protected chooseAt(at: Point): boolean {
    const g = this.geometry();
    const node = g.dots ? nearestNode(g, at, reach(g, this.coarse.matches)) : -1;
    const thing = this.#things().find(({ dataset }) => dataset.node === String(node));
    if (thing) this.choose(thing);
    return node >= 0;
  }

  /** One Tab stop; the arrows move round the ring and on through its keys. */
  protected onKey(event: KeyboardEvent): void {
    const things = this.#things();
    const here = things.findIndex((thing) => thing.contains(event.target as Node));
    const [thing, move] = [things[here], ARROWS[event.key]];
    if (!thing) return;
    if (event.key === 'Enter') this.choose(thing);
    else if (event.key === 'Home') things[0]?.focus();
    else if (event.key === 'End') things.at(-1)?.focus();
    else if (move) things[(here + move + things.length) % things.length]?.focus();
    else return;
    event.preventDefault();
  }

  // ── drawing ─────────────────────────────────────────────────────────────────────────────────

  /** On a phone, a story's cards need the room, and so does the key form during a partition. */
  get #hasKey(): boolean {
    const { isPhone, spotlight, keySide } = this.#app.ui;
    return this.isOverview && !(isPhone && (spotlight || keySide()));
  }

  protected get viewClass(): string {
    return this.#hasKey ? 'view has-key' : 'view';
  }

  get #layer(): ShopLayer | null | undefined {
    const { ui } = this.#app;
    if (this.#loadedLayer === undefined && (this.isOverview || ui.spotlight)) {
      this.#loadedLayer = null;
      import('./shop-layer').then(({ ShopLayer }) => {
        this.#loadedLayer = new ShopLayer(this.#app);
        ui.changed();
      }, ui.say);
    }
    return this.#loadedLayer;
  }

  get #marks(): Marks | null | undefined {
    const { ui } = this.#app;
    if (this.#loadedMarks === undefined && this.hasMarks) {
      this.#loadedMarks = null;
      import('./marks').then(({ Marks }) => {
        this.#loadedMarks = new Marks();
        ui.changed();
      }, ui.say);
    }
    return this.hasMarks ? this.#loadedMarks : null;
  }

  /** Returns the marks above the nodes, which the cards keep clear of. */
  protected overlay(g: Geometry): DetectionLayer | undefined {
    const { run, ui } = this.#app;
    const detection = this.isOverview ? undefined : ui.detection();
    if (detection && this.#drawDetection === undefined) {
      this.#drawDetection = null;
      import('./detection').then(({ detectionLayer }) => {
        this.#drawDetection = detectionLayer;
        ui.changed();
      }, ui.say);
    }
    return detection && this.#drawDetection?.(g, run, detection);
  }

  protected get shop(): ShopLayer | null | undefined {
    return this.isOverview ? this.#layer : null;
  }

  protected layers(): TemplateResult {
    const { run, ui } = this.#app;
    const [g, { shop, isCompared, speed }] = [this.geometry(), this];
    const isFixed = ui.spotlight || ui.excerpt || isCompared;
    const choice = { selectedKey: ui.selection.key, showKey: (key: string) => this.showKey(key) };
    const hasCards = this.keyView !== null;
    shop?.update(g, { isCompared, speed, hasCards, choice: isFixed ? undefined : choice });
    const note = !ui.spotlight && (ui.recovery?.showing?.note ?? ui.presentersPlayback);
    return html`${keyed(this, html`<canvas ${ref(this.#canvas)} aria-hidden="true"></canvas>`)}
      ${run.snap ? this.#ring(run.snap, g) : nothing}
      ${shop?.captions(g, this.#hasKey, isFixed || ui.room?.title ? undefined : this.openCount)}
      ${note ? html`<p class="playback-note" data-announce>${note}</p>` : nothing} ${this.menu.template()}`;
  }

  protected geometry(): Geometry {
    const { ring } = this.#app.run.snap ?? {};
    const { isOverview, smallMax, hasInnerMarks } = this;
    const style = { phone: this.#app.ui.isPhone, plain: this.isPlain, smallMax };
    const box = { ...this.box, ...style, textScale: textScale(), hasInnerMarks };
    const given =
      ring && this.standsAtTokens && ring.nodes.length <= smallMax ? givenTurns(ring) : null;
    const turns = given ?? (ring ? turnsOf(ring, smallMax) : null);
    const [nodes, partitions] = [ring?.nodes.length ?? 0, ring?.partitions ?? 1];
    const banded = measure(box, nodes, partitions, ring?.ends, turns);
    const hasOneTokenEach = given || (partitions === nodes && !ring?.owners.includes(null));
    const hasCards = this.#app.ui.spotlight && this.#app.ui.selection.key;
    const headroom = hasCards ? cardHeadroom(box) : 0;
    const placed =
      turns && hasOneTokenEach ? ontoCircle(banded, turns, isOverview, headroom) : banded;
    const whole = { ...placed, tints: tintsOf(this.#app.run.snap) };
    const arranged = this.shop?.arrange(whole, this.keyView !== null, this.isCompared);
    this.#measured = reused(this.#measured, arranged ?? whole);
    return this.#measured;
  }

  /** The selected key's view, once the snapshot has caught up with the selection. */
  protected get keyView(): KeyView | null {
    const view = this.#app.run.snap?.key;
    return view?.key === this.#app.ui.selection.key ? view : null;
  }

  #measure(): void {
    const view = this.view.value;
    if (!view) return;
    this.box = { width: view.clientWidth, height: view.clientHeight };
    this.#app.ui.changed();
  }

  #ring(snap: Snapshot, g: Geometry): TemplateResult {
    const { selection } = this.#app.ui;
    const { ring } = snap;
    const view = this.keyView;
    const focusNode = selection.tab === 'node' ? selection.node : -1;
    const hit = hitRadius(g, this.coarse.matches);
    const beliefs = g.plain ? [] : (snap.beliefs ?? []);
    const { isOverview, shop } = this;
    const { run, ui } = this.#app;
    const stacks = isOverview ? [] : this.#stacks();
    const numbers = isOverview ? [] : tokenNumbers(g, ring, view, stacks, run.labels);
    const detection = this.overlay(g);
    const taken = [
      ...(detection?.boxes ?? []),
      ...(isOverview ? (shop?.obstacles(g, view) ?? []) : zoneBoxes(g, ring)),
      ...numbers,
      ...this.obstacles(g, beliefs),
    ];
    this.taken = taken;
    this.#centre = isOverview ? null : centreBox(this.#app, g, view, this.labelling);
    const keys = this.keyNames();
    const nodes = [...ring.nodes.keys()].filter((node) => isShown(g, node));
    const focus = {
      walk: (focusNode < 0 && view?.walk) || NO_WALK,
      node: focusNode,
      planned: ui.planned,
      ...this.#pointing.on(ring),
    };
    const above = () => [
      this.#layer?.spotlight(g),
      isOverview && snap.health && !view
        ? nothing
        : annotations(this.#app, g, view, taken, this.labelling, this.transfers()),
      detection?.drawing,
      shop?.aboveNodes(g, view),
    ];
    // Questions ask about numbered positions, so those are also spoken.
    return html`<p class="unseen" ?data-announce=${hasNumbers(ring, run.labels)}
      >${isOverview ? nothing : describeRing(g, run, ring, view)}</p><svg class="ring"
      viewBox="${-g.width / 2} ${-g.height / 2} ${g.width} ${g.height}"
        role="group" aria-label="Ring of ${ring.nodes.length} nodes, ${ring.partitions} partitions"
        @keydown=${this.#keys} @click=${this.#click} @focusin=${this.#focused}
        @focusout=${this.#pointing} @pointerover=${this.#pointing} @pointerleave=${this.#pointing}>
      ${onEachRing(g, (one) => svg`${this.#rim(one, ring, focus)}<circle class="dial" r=${g.out - g.band} />`)}
      ${isOverview ? nothing : guard([g, ring.nodes], () => drawZones(g, ring))}
      ${isOverview ? shop?.belowNodes(g) : drawCuts(g, ring.cuts ?? [])}
      ${onEachRing(g, (one) => drawCuts(one, ring.clogs ?? [], 'clog'))}
      ${snap.health && !g.split && !(ui.spotlight && view) ? this.#marks?.draw(g, snap.health, { isDimmed: isOverview && view !== null, circled: shop?.circledKeys }) : nothing}
      ${view && !g.onCircle && this.showsWalk ? onEachRing(g, (one) => drawWalk(one, view, ring.n)) : nothing}
      ${nodes.map((node, i) => this.#drawNode(g, node, hit, this.tabStop === i))}
      ${drawNumbers(g, numbers)}
      ${this.#beliefs(g, beliefs, holdersOutside(g, stacks))}
      ${drawStacks(g, stacks, taken)}
      ${g.split && g.split.apart < 1 ? nothing : above()}
      ${keys.map((key, i) =>
        drawKey(g, {
          name: this.#app.run.keyName(key),
          key,
          angle: this.#app.run.spots.get(key)?.angle ?? 0,
          hit: reach(g, this.coarse.matches),
          selected: key === selection.key,
          stop: this.tabStop === nodes.length + i,
        }),
      )}
      ${this.extras(g, nodes.length + keys.length)}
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
  #drawNode(g: Geometry, index: number, hit: number, stop: boolean) {
    const { frame, snap } = this.#app.run;
    const node = this.#node(index, hit, stop);
    const draw = g.dots ? drawDot : drawNode;
    const drawn = () => draw(g, { ...node, label: nodeLabel(this.#app, index) });
    const place = snap?.places?.[index];
    return guard([g, place, ...Object.values(node), ...frame.nodeData(index)], drawn);
  }

  #node(index: number, hit: number, stop: boolean): Omit<NodeDrawing, 'label'> {
    const { snap, frame } = this.#app.run;
    const { selection, picked, spotlight } = this.#app.ui;
    const view = this.keyView;
    const step = view?.walk.find((w) => w.node === index && w.place);
    return {
      index,
      hit,
      name: this.#app.run.nodeName(index),
      look: lookOf(this.#app, index),
      diskLost: frame.nodeDiskLost(index),
      queue: this.isOverview ? 0 : frame.nodeQueue(index),
      isBystander: spotlight?.cast?.includes(index) === false,
      busy: busyPercent(this.#app.run, index),
      selected: picked?.has(index) ?? (selection.node === index && selection.tab === 'node'),
      stop,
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

  /** Returns the keys that have a diamond on the ring. */
  protected keyNames(): string[] {
    const { spots, snap } = this.#app.run;
    const { selection } = this.#app.ui;
    const used = new Set(this.isPlain ? [] : snap?.ops.map((op) => op.key));
    const names = [...used].filter((key) => spots.has(key) && key !== selection.key);
    names.sort((a, b) => (spots.get(a)?.angle ?? 0) - (spots.get(b)?.angle ?? 0));
    return selection.key && spots.has(selection.key) ? [...names, selection.key] : names;
  }

  // ── pointer and keyboard ────────────────────────────────────────────────────────────────────

  /** Returns where a pointer is, relative to the centre of the ring. */
  protected point(event: MouseEvent): Point {
    const box = this.view.value?.getBoundingClientRect();
    if (!box) return { x: 0, y: 0 };
    // A slide show may scale the element with a transform.
    const scale = this.box.width / box.width;
    return {
      x: (event.clientX - box.left - box.width / 2) * scale,
      y: (event.clientY - box.top - box.height / 2) * scale,
    };
  }

  #click = (event: MouseEvent): void => {
    const thing = (event.target as Element).closest<SVGGElement>(THINGS);
    // Who has no pointer means the thing itself.
    const isPointer = event.detail > 0 && thing?.dataset.node !== undefined;
    if (isPointer && this.geometry().dots) this.chooseAt(this.point(event));
    else if (thing) this.choose(thing);
    else this.chooseMark(this.point(event));
  };

  /** Selects the key whose mark is near a point. Returns false if there is none. */
  protected chooseMark(at: Point): boolean {
    const g = this.geometry();
    const key = !g.split && this.#marks?.keyAt(at, reach(g, this.coarse.matches));
    if (key) this.#app.ui.select({ tab: 'key', key });
    return Boolean(key);
  }

  #keys = (event: KeyboardEvent): void => this.onKey(event);

  #focused = (event: FocusEvent): void => {
    this.#pointing.handleEvent(event);
    const thing = (event.target as Element).closest<SVGGElement>(THINGS);
    const stop = thing ? this.#things().indexOf(thing) : -1;
    if (stop < 0 || stop === this.tabStop) return;
    this.tabStop = stop;
    this.#app.ui.changed();
  };

  #things(): SVGGElement[] {
    const svgRoot = this.view.value?.querySelector('svg.ring');
    return [...(svgRoot?.querySelectorAll<SVGGElement>(THINGS) ?? [])];
  }
}
