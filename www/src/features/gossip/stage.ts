/** The stage of the picture of gossip: its size, its keys, and the menu of a node. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { ref } from 'lit/directives/ref.js';
import type { RingPort } from '../../state/ring-port';
import { isShop } from '../../state/shop/scenario';
import { markKey } from '../../ui/mark-key';
import type { Box } from '../../ui/ring/geometry';
import { NodeMenu } from '../../ui/ring/node-menu';
import { sideName } from '../../ui/ring/side-figures';
import { sideTitles } from '../../ui/ring/side-panels';
import { interleavedSides, Separation } from '../../ui/ring/two-rings';
import { textScale } from '../../ui/text-scale';
import type { NodeAction } from '../../ui/view';
import { drawFrame, type Layout, layOut, layOutSides } from './drawing';
import type { Frame } from './frame';
import { FULL_KEY_PX, keyOf } from './key';

const MOVES: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

const nodeOf = ({ target }: Event): SVGGElement | null =>
  (target as Element).closest('[data-node]');

export class GossipStage {
  readonly #menu: NodeMenu;
  readonly #separation = new Separation(() => this.app.ui.changed());
  #resizes: ResizeObserver | undefined;
  #view: HTMLElement | undefined;
  #size = { width: 0, height: 0 };
  #layout: Layout | undefined;
  #focused = '';

  constructor(
    private readonly app: Pick<RingPort, 'run' | 'ui'>,
    actions: (node: string) => NodeAction[],
  ) {
    this.#menu = new NodeMenu(app, actions);
  }

  get hasCards(): boolean {
    return Boolean(this.#layout?.textPx);
  }

  template(frame: Frame | undefined): TemplateResult {
    const { run, ui } = this.app;
    const box = { ...this.#size, phone: ui.isPhone, textScale: textScale() };
    const layout = frame && box.width > 0 ? this.#layOut(box, frame) : undefined;
    this.#layout = layout;
    const split = layout?.g.split;
    const names = split?.apart === 1 && split.sides.map((side) => sideName(run, side));
    queueMicrotask(() => this.#view && layout && this.#menu.rendered(this.#view, layout.g));
    const tabStop = frame?.nodes.find(({ name }) => name === this.#focused) ?? frame?.subject;
    const draw = () => (frame && layout ? drawFrame(layout, frame, tabStop?.name ?? '') : nothing);
    return html`<div class="view has-key" ${ref(this.#attach)}>
      <svg class="ring spread ${layout?.g.dots ? 'dots' : ''}" role="group" aria-label="What each node has heard"
        viewBox="${-box.width / 2} ${-box.height / 2} ${box.width} ${box.height}"
        @click=${this.#choose} @keydown=${this.#onKey} @focusin=${this.#onFocus}
        >${guard([frame, tabStop, split?.apart, run.frame.nodes, ...Object.values(box)], draw)}</svg>
      ${names ? sideTitles(names, split.isStacked) : nothing} ${this.#menu.template()}
      ${frame ? markKey(keyOf(frame, this.hasCards, box.width < FULL_KEY_PX, Boolean(split))) : nothing}</div>`;
  }

  #layOut(box: Box, frame: Frame): Layout {
    const { run } = this.app;
    const indexOf = (name: string) => run.nodeIndex(name);
    const order = frame.nodes.map(({ id }) => id);
    const parted = this.#separation.follow(
      isShop(run) ? interleavedSides(frame.faults.cuts, order) : undefined,
    );
    return parted ? layOutSides(box, frame, indexOf, parted) : layOut(box, frame, indexOf);
  }

  #attach = (view?: Element): void => {
    this.#resizes?.disconnect();
    this.#view = view as HTMLElement | undefined;
    if (!view) {
      this.#separation.reset();
      return;
    }
    this.#resizes = new ResizeObserver(() => {
      this.#size = { width: view.clientWidth, height: view.clientHeight };
      this.app.ui.changed();
    });
    this.#resizes.observe(view);
  };

  #choose = (event: Event): void => {
    const node = nodeOf(event);
    if (node) this.#menu.open(Number(node.dataset.node), node);
    this.app.ui.changed();
  };

  #onFocus = (event: Event): void => {
    this.#focused = this.app.run.nodeName(Number(nodeOf(event)?.dataset.node ?? -1));
    this.app.ui.changed();
  };

  #onKey = (event: KeyboardEvent): void => {
    const [node, move] = [nodeOf(event), MOVES[event.key]];
    const nodes = [...(this.#view?.querySelectorAll<SVGGElement>('[data-node]') ?? [])];
    if (node && move) nodes.at((nodes.indexOf(node) + move) % nodes.length)?.focus();
    else if (event.key === 'Enter') this.#choose(event);
    else return;
    event.preventDefault();
  };
}
