/** The actions that Learn and a live ring offer beside a clicked node. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { stateWord } from '../names';
import type { NodeAction } from '../view';
import { type Geometry, nodeAt } from './geometry';

/** Keeps the menu inside the stage. */
const HALF_WIDTH = 72;

export class NodeMenu {
  #node = -1;
  #opener: SVGElement | null = null;
  #needsFocus = false;

  constructor(
    private readonly app: Pick<App, 'run' | 'ui'>,
    private readonly actions: (node: string) => NodeAction[],
  ) {}

  open(node: number, opener: SVGElement): void {
    this.#node = node;
    this.#opener = opener;
    this.#needsFocus = true;
  }

  rendered(view: Element): void {
    if (this.#needsFocus) view.querySelector<HTMLElement>('.node-menu button')?.focus();
    this.#needsFocus = false;
  }

  template(g: Geometry): TemplateResult | typeof nothing {
    const { run } = this.app;
    const node = run.nodeName(this.#node);
    const state = node && stateWord(run.frame.nodeState(this.#node));
    if (!state || state === 'left') return nothing;
    const actions = this.actions(node);
    if (actions.length === 0) return nothing;
    const { x, y } = nodeAt(g, this.#node);
    const left = Math.max(HALF_WIDTH, Math.min(g.width - HALF_WIDTH, g.width / 2 + x));
    const inset = g.height / 2 - Math.abs(y) + g.disc + 10;
    return html`<div class="node-menu" role="group" aria-label="Actions for ${node}" tabindex="-1"
        .style=${`left:${left}px;${y > 0 ? 'bottom' : 'top'}:${inset}px`}
        @keydown=${this.#keys} @focusout=${this.#blurred}>
      ${actions.map((action) => this.#button(action))}
    </div>`;
  }

  #button({ label, title, act }: NodeAction): TemplateResult {
    const click = () => {
      this.#opener?.focus();
      this.#close();
      act();
    };
    return html`<button class="quiet" title=${title ?? nothing} @click=${click}>${label}</button>`;
  }

  #close(): void {
    this.#node = -1;
    this.app.ui.changed();
  }

  #keys = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    this.#opener?.focus();
  };

  #blurred = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    if (!(currentTarget as Element).contains(relatedTarget as Node | null)) this.#close();
  };
}
