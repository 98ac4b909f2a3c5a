/** The sequence: one operation's messages, a lane for each node, time downwards. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import type { Question } from '../../engine/protocol';
import type { Hop, Sequence } from '../../engine/types';
import type { App } from '../../state/app';
import { CartChoice } from '../../state/cart-choice';
import { requestName } from '../../state/request-names';
import { isShop } from '../../state/shop/scenario';
import { drawGlyph } from '../../ui/glyph-svg';
import { glyphOf } from '../../ui/glyphs';
import { lookOf } from '../../ui/names';
import { type Geometry, measure } from '../../ui/ring/geometry';
import { nodeBody, nodeOutlines } from '../../ui/ring/nodes';
import { tintsOf } from '../../ui/ring/turns';
import { Roving } from '../../ui/roving';
import { cartBarStyles, withCartBar } from '../../ui/shop/cart-bar';
import { textScale } from '../../ui/text-scale';
import { tintOf } from '../../ui/tint';
import type { MakeView, View } from '../../ui/view';
import { CartRequests } from './cart-requests';
import {
  drawClient,
  drawLifeline,
  drawNote,
  drawTally,
  drawTime,
  drawWay,
  drawZones,
  lineOf,
  nameOf,
  type Plan,
  summary,
  Words,
} from './draw';
import { type Line, markAt, restsOf } from './marks';
import { piecesOf, yOf } from './scale';
import styles from './sequence.css?inline';
import { conditionsOf, initialState } from './states';
import { busy, lanes, shopSentence } from './story';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'session'>;

const LANE_PX = 44;
const TOP = 60;
const PHONE_PX = 560;

/** A sign on its way: where it rests, and when it gets there. */
interface Moving {
  line: Line;
  hop: Hop;
  rest: number;
}

class SequenceView implements View {
  readonly styles = styles + cartBarStyles;
  readonly #cart: CartChoice;
  readonly #requests: CartRequests;
  #app: Deps;
  #box: Ref<HTMLElement> = createRef();
  #watch = new ResizeObserver(() => this.#measure());
  #size = { width: 0, height: 0 };
  #roving: Roving;
  #plan: Plan | null = null;
  #moving: Moving[] = [];
  /** The height of the present, as it was drawn last. */
  #drawn = '';

  constructor(app: Deps) {
    this.#app = app;
    this.#cart = new CartChoice(app);
    this.#requests = new CartRequests(app);
    this.#roving = new Roving('data-thing', () => app.ui.changed());
  }

  questions(): Record<string, Question> {
    return isShop(this.#app.run) ? {} : { sequence: ['sequence', this.#app.ui.selection.op] };
  }

  stop(): void {
    this.#watch.disconnect();
  }

  rendered(): void {
    if (isShop(this.#app.run)) this.#app.ui.guard(this.#requests.update(this.#cart.key));
    const box = this.#box.value;
    if (!box) return;
    this.#watch.observe(box);
    this.#roving.check(box);
    this.#drawn = '';
    this.draw();
  }

  #measure(): void {
    const box = this.#box.value;
    if (!box || (box.clientWidth === this.#size.width && box.clientHeight === this.#size.height))
      return;
    this.#size = { width: box.clientWidth, height: box.clientHeight };
    this.#app.ui.changed();
  }

  /** Between two renders only the present moves, and what is on its way. */
  draw(): void {
    const box = this.#box.value;
    const plan = this.#plan;
    if (!box || !plan) return;
    const { now } = this.#app.run.frame;
    const y = yOf(plan.pieces, now).toFixed(1);
    const drawn = `${y} ${now > this.#end(plan)}`;
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    // Whatever happened at this very moment is to be seen whole.
    box.querySelector('#past rect')?.setAttribute('height', String(Number(y) + 7));
    const line = box.querySelector('.now');
    line?.setAttribute('transform', `translate(0 ${y})`);
    // Later than all that is drawn, the present has no place here.
    line?.classList.toggle('over', now > this.#end(plan));
    const signs = box.querySelectorAll('[data-sign]');
    for (const [i, { line, hop, rest }] of this.#moving.entries()) {
      const whole = hop.ends_ms - hop.sent_ms;
      const u = whole > 0 ? Math.max(0, (now - hop.sent_ms) / whole) : 1;
      const at = markAt(line, Math.min(u, rest));
      signs[i]?.setAttribute('transform', `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`);
    }
  }

  #end = (plan: Plan): number => plan.pieces.at(-1)?.to ?? 0;

  template(): TemplateResult {
    if (isShop(this.#app.run)) return this.#inShop();
    const told = this.#app.run.snap?.answers?.sequence;
    const isLoading = told === undefined || (told !== null && !this.#size.width);
    return html`<div class="view" aria-busy=${isLoading} ${ref(this.#box)}>
      ${told && this.#size.width ? this.#drawing(told) : nothing}
      ${told === null ? this.#empty() : nothing}</div>`;
  }

  #inShop(): TemplateResult {
    const [requests, { key }] = [this.#requests, this.#cart];
    const { shown, all } = requests;
    const button = (text: string, to?: Sequence) => html`<button class="btn" aria-disabled=${!to}
      @click=${() => to && requests.show(to)}>${text}</button>`;
    const controls = html`${button('‹ Earlier', requests.neighbour(-1))}
      ${button('Later ›', requests.neighbour(1))}`;
    const read = () => this.#app.actions.act({ get: { key } });
    const none =
      all &&
      html`${key} has had no recent request.
      <button class="btn" @click=${read}>Read it now</button>`;
    const view = html`<div class="cart-request" aria-busy=${!all}>
      <p data-announce="running">${shown ? shopSentence(shown.op) : none}</p>
      <div class="view" ${ref(this.#box)}
        >${shown && this.#size.width ? this.#drawing(shown) : nothing}</div></div>`;
    return withCartBar(this.#app, key, view, controls);
  }

  #empty(): TemplateResult {
    return html`<p class="first">Send a put or a get to see its messages.</p>`;
  }

  #planOf(told: Sequence): Plan {
    const { width, height } = this.#size;
    const phone = width < PHONE_PX;
    // Late in a run, the times on the axis have more digits.
    const client = (phone ? (told.op.started_ms < 99_000 ? 58 : 76) : 96) * textScale();
    const names = this.#app.run.snap?.ring.nodes.map(({ name }) => name) ?? [];
    const room = width - client - (phone ? 24 : 64);
    const shown = lanes(told, names, Math.floor(room / LANE_PX));
    const apart = Math.min(170, room / Math.max(1, shown.length));
    return {
      width,
      height,
      top: TOP,
      client,
      lanes: new Map(shown.map((node, i) => [node, client + (i + 1) * apart])),
      pieces: piecesOf(busy(told, this.#app.run.frame.now), TOP + 22, height - 26),
      phone,
    };
  }

  #drawing(told: Sequence): TemplateResult {
    const plan = this.#planOf(told);
    this.#plan = plan;
    const { op, hops, notes } = told;
    const { width, height } = plan;
    const names = this.#app.run.snap?.ring.nodes.map(({ name }) => name) ?? [];
    const via = names.indexOf(op.via ?? '');
    const drawn = hops.filter(({ from, to }) => plan.lanes.has(from) && plan.lanes.has(to));
    const lines = drawn.map((hop) => lineOf(plan, hop));
    const rests = restsOf(lines);
    this.#moving = drawn.map((hop, i) => ({
      hop,
      line: lines[i] as Line,
      rest: rests[i] as number,
    }));
    const words = new Words(width, plan.client - 14);
    for (const { line, rest, hop } of this.#moving) {
      const at = markAt(line, rest);
      words.keep(at.x, at.y, 11);
      if (hop.end === 'held') words.keep(line.x2, line.y2, 11);
    }
    const coordinator = names.indexOf(op.coordinator ?? op.via ?? '');
    // What counts has the first choice of a place for its words, and stands above all signs.
    const counted = [
      drawTally(plan, op, coordinator, words),
      ...notes.map((note) => drawNote(plan, note, names, words)),
    ];
    const client = drawClient(plan, op, via, words, requestName(op, isShop(this.#app.run)));
    const signs = this.#moving.map((one) => this.#sign(one, names, words));
    return html`<svg class="ring seq"
        viewBox="0 0 ${width} ${height}" role="group"
        aria-label=${summary(told, this.#app.run.keyName(told.op.key))}
        @keydown=${this.#keys} @click=${this.#click}
        @focusin=${this.#roving.focused}>
      <clipPath id="past"><rect width=${width} y="0" /></clipPath>
      ${drawZones(plan, this.#app.run.snap?.ring.nodes.map(({ zone }) => zone) ?? [])}
      ${drawTime(plan)}
      <text class="head" x=${plan.client} y="30">client</text>
      <path class="life" d="M${plan.client} ${TOP - 12}V${height}" />
      ${[...plan.lanes].map(([node, x], i) => this.#lane(plan, node, x, i === 0, words))}
      ${this.#moving.map(({ line, hop }) => this.#way(line, hop))}
      <g class="now"><path d="M${plan.client - 14} 0H${width - 10}" />
        <text class="r" x=${width - 12} y="-6">now</text></g>
      ${client} ${signs} ${counted}
    </svg>`;
  }

  #lane(plan: Plan, node: number, x: number, isFirst: boolean, words: Words) {
    const app = this.#app;
    const name = app.run.nodeName(node);
    const begin = plan.pieces[0]?.from ?? 0;
    const end = Math.min(this.#end(plan), app.run.frame.now);
    const conditions = conditionsOf(app.run.snap?.faults ?? [], name, [begin, end]);
    const look = this.#hadLeft(node, begin) ? 'left' : initialState(conditions, begin);
    const later = conditions.filter(({ from }) => from > begin).map(({ state }) => state);
    const label = `Node ${name}, ${[look, ...later].join(', then ')} during this operation`;
    const disc = plan.phone ? 14 : 17;
    const box = {
      width: plan.width,
      height: plan.height,
      phone: plan.phone,
      textScale: textScale(),
    };
    const g: Geometry = { ...measure(box, 1, 1), disc, tints: tintsOf(app.run.snap) };
    const thing = `node-${node}`;
    const selected = app.ui.selection.tab === 'node' && app.ui.selection.node === node;
    const body = nodeBody(g, {
      index: node,
      name,
      label: '',
      look,
      diskLost: false,
      selected,
      stop: false,
      place: 0,
      stand: false,
      queue: 0,
      hit: 22,
    });
    return svg`${drawLifeline(plan, x, conditions, words)}
      <g class="node ${look} ${tintOf(node, g.tints)} ${selected ? 'sel' : ''}"
        role="button" data-thing=${thing}
        tabindex=${this.#roving.index(thing, isFirst)} aria-label=${label}
        aria-pressed=${selected} transform="translate(${x} 27)">
        <circle class="hit" r="22" />${body}${nodeOutlines(g, node)}</g>`;
  }

  #hadLeft(node: number, at_ms: number): boolean {
    const { run } = this.#app;
    const change = run.snap?.ring.changes?.find((one) => one.node === run.nodeName(node));
    return lookOf(this.#app, node) === 'left' && (change?.at_ms ?? 0) <= at_ms;
  }

  #way(line: Line, hop: Hop) {
    const thing = `hop-${hop.id}`;
    const isChosen = this.#app.ui.selection.event?.id === hop.id;
    const ends = { due: 'in flight', arrived: 'arrived', lost: 'lost', held: 'held' }[hop.end];
    return svg`<g class="hop ${isChosen ? 'sel' : ''}" role="button" data-thing=${thing}
      data-ends="${hop.from} ${hop.to}" tabindex=${this.#roving.index(thing, false)}
      aria-pressed=${isChosen}
      aria-label="${hop.text.replace(/\.$/, '')}: ${ends}">${drawWay(line, hop)}</g>`;
  }

  /** Above all lines; a click on it means its message. */
  #sign({ hop, line, rest }: Moving, names: readonly string[], words: Words) {
    const glyph = glyphOf(hop.kind);
    const turn = (Math.atan2(line.y2 - line.y1, line.x2 - line.x1) * 180) / Math.PI;
    const letter = hop.for === undefined ? '' : (names[hop.for] ?? '');
    const isChosen = this.#app.ui.selection.event?.id === hop.id;
    const at = markAt(line, hop.end === 'held' ? 1 : rest);
    const label = (text: string) => text && words.beside(at.x, at.y, text, 17);
    return svg`<g data-sign class="hop ${isChosen ? 'sel' : ''}" data-of="hop-${hop.id}">
        <circle class="knock" r="12" /><circle class="ring-1" r="15" />
        ${drawGlyph(glyph, { scale: 0.74, turn, letter })}</g>
      ${label(nameOf(hop, names)) || label(hop.end === 'held' ? 'held' : '')}`;
  }

  #choose(thing: string): void {
    const [kind, id] = thing.split('-');
    const app = this.#app;
    if (kind === 'node') app.ui.select({ tab: 'node', node: Number(id) });
    else void app.actions.showEvent(Number(id));
    app.ui.emit('inspect');
  }

  #click = (event: MouseEvent): void => {
    const thing = (event.target as Element).closest<SVGElement>('[data-thing], [data-of]');
    const name = thing?.dataset.thing ?? thing?.dataset.of;
    if (name) this.#choose(name);
    else this.#app.ui.unselect();
  };

  #keys = (event: KeyboardEvent): void => {
    if (this.#roving.key(event) || event.key !== 'Enter') return;
    const thing = (event.target as Element).closest<SVGElement>('[data-thing]');
    if (!thing?.dataset.thing) return;
    event.preventDefault();
    this.#choose(thing.dataset.thing);
  };
}

export const view: MakeView = (app) => new SequenceView(app);
