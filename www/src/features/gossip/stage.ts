/** The stage of the picture of gossip: its size, its keys, and the menu of a node. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { ref } from 'lit/directives/ref.js';
import type { App } from '../../state/app';
import { markKey } from '../../ui/mark-key';
import { NodeMenu } from '../../ui/ring/node-menu';
import { textScale } from '../../ui/text-scale';
import type { NodeAction } from '../../ui/view';
import { drawFrame, type Layout, layOut } from './drawing';
import type { Frame } from './frame';
import { FULL_KEY_PX, keyOf } from './key';

const MOVES: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

const nodeOf = ({ target }: Event): SVGGElement | null =>
  (target as Element).closest('[data-node]');

export class GossipStage {
  readonly #menu: NodeMenu;
  #resizes: ResizeObserver | undefined;
  #view: HTMLElement | undefined;
  #size = { width: 0, height: 0 };
  #layout: Layout | undefined;
  #focused = '';

  constructor(
    private readonly app: Pick<App, 'run' | 'ui'>,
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
    const layout =
      frame && box.width > 0 ? layOut(box, frame, (name) => run.nodeIndex(name)) : undefined;
    this.#layout = layout;
    queueMicrotask(() => this.#view && layout && this.#menu.rendered(this.#view, layout.g));
    const tabStop = frame?.nodes.find(({ name }) => name === this.#focused) ?? frame?.subject;
    const draw = () => (frame && layout ? drawFrame(layout, frame, tabStop?.name ?? '') : nothing);
    return html`<div class="view has-key" ${ref(this.#attach)}>
      <svg class="ring spread ${layout?.g.dots ? 'dots' : ''}" role="group" aria-label="What each node has heard"
        viewBox="${-box.width / 2} ${-box.height / 2} ${box.width} ${box.height}"
        @click=${this.#choose} @keydown=${this.#onKey} @focusin=${this.#onFocus}
        >${guard([frame, tabStop, run.frame.nodes, ...Object.values(box)], draw)}</svg>
      ${this.#menu.template()} ${frame ? markKey(keyOf(frame, this.hasCards, box.width < FULL_KEY_PX)) : nothing}</div>`;
  }

  #attach = (view?: Element): void => {
    this.#resizes?.disconnect();
    this.#view = view as HTMLElement | undefined;
    if (!view) return;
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
