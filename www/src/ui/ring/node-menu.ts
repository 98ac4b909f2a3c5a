/** The menu of actions beside a clicked node. */

import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import type { App } from '../../state/app';
import { stateWord } from '../names';
import type { NodeAction } from '../view';
import { type Geometry, nodeAt } from './geometry';

const MARGIN_PX = 4;

export class NodeMenu {
  #node = -1;
  #opener: SVGElement | null = null;
  /** The entries that replace the usual ones, once an entry has asked for confirmation. */
  #submenu: NodeAction[] | null = null;
  /**
   * The labels that the open menu has shown. If the node's state changes, they keep their places,
   * so that a click cannot land on another action.
   */
  #labels = new Set<string>();
  #needsFocus = false;
  /** The size of the view at the latest render of the menu. */
  #viewSize = { width: 0, height: 0 };

  constructor(
    private readonly app: Pick<App, 'run' | 'ui'>,
    private readonly actions: (node: string) => NodeAction[],
  ) {}

  open(node: number, opener: SVGElement): void {
    this.#node = node;
    this.#opener = opener;
    this.#submenu = null;
    this.#labels.clear();
    this.#needsFocus = true;
  }

  /** Places the menu beside its node, towards the centre, and inside the view. */
  rendered(view: HTMLElement, g: Geometry): void {
    const menu = view.querySelector<HTMLElement>('.node-menu');
    if (!menu) return;
    const mustMove = this.#needsFocus || this.#isDisplaced(menu, g);
    this.#viewSize = { width: g.width, height: g.height };
    if (!mustMove) return;
    const { x, y } = nodeAt(g, this.#node);
    const { offsetWidth: width, offsetHeight: height } = menu;
    const within = (at: number, size: number, room: number) =>
      `${Math.max(MARGIN_PX, Math.min(room - size - MARGIN_PX, room / 2 + at))}px`;
    const gap = g.disc + 10;
    menu.style.left = within(x > 1 ? x - gap - width : x + gap, width, g.width);
    menu.style.top = within(y - 24, height, g.height);
    if (this.#needsFocus) menu.querySelector<HTMLElement>('button')?.focus();
    this.#needsFocus = false;
  }

  /**
   * Whether a resize of the view forces the menu to move. A caption changes the view's height at any
   * moment, so a menu that still fits stays where it is, or a click could land on another action.
   */
  #isDisplaced(menu: HTMLElement, g: Geometry): boolean {
    if (g.width !== this.#viewSize.width) return true;
    return g.height !== this.#viewSize.height && menu.offsetTop + menu.offsetHeight > g.height;
  }

  template(): TemplateResult | typeof nothing {
    const { run } = this.app;
    const node = run.nodeName(this.#node);
    const state = node && stateWord(run.frame.nodeState(this.#node));
    if (!state || state === 'left') return nothing;
    const actions = this.#submenu ?? this.actions(node);
    if (actions.length === 0) return nothing;
    for (const { label } of actions) this.#labels.add(label);
    const available = new Map(actions.map((action) => [action.label, action]));
    const note = actions.find((action) => action.note)?.note;
    return html`<div class="node-menu" role="group" aria-label="Actions for ${node}" tabindex="-1"
        aria-describedby=${note ? 'node-menu-note' : nothing}
        @keydown=${this.#keys} @focusout=${this.#blurred} ${ref(this.#attached)}>
      ${note ? html`<p id="node-menu-note">${note}</p>` : nothing}
      ${[...this.#labels].map((label) => this.#button(label, available.get(label)))}
    </div>`;
  }

  /** The hold follows the element, which also disappears with its node or its view. */
  #attached = (menu?: Element): void => {
    const { ui } = this.app;
    ui.isNodeMenuOpen = menu !== undefined;
    if (menu) ui.on('script', this.#dismiss);
    else ui.off('script', this.#dismiss);
    // Listeners may ask for a render, and one is under way.
    queueMicrotask(() => ui.emit('menu'));
  };

  #button(label: string, action?: NodeAction): TemplateResult {
    const click = ({ currentTarget }: Event) => {
      if (!action) return;
      const { act, submenu } = action;
      if (submenu) {
        (currentTarget as Element).parentElement?.focus();
        this.#submenu = [{ label: 'Cancel', act: () => {} }, ...submenu()];
        this.#labels.clear();
        this.#needsFocus = true;
        this.app.ui.changed();
        return;
      }
      this.#dismiss();
      act();
    };
    return html`<button class="quiet" title=${action?.title ?? nothing}
      aria-disabled=${action ? nothing : 'true'} @click=${click}>${label}</button>`;
  }

  #dismiss = (): void => {
    this.#opener?.focus({ preventScroll: true });
    this.#close();
  };

  #close(): void {
    this.#node = -1;
    this.app.ui.changed();
  }

  /** The up and down arrows move through the entries, and Escape returns to the node. */
  #keys = (event: KeyboardEvent): void => {
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (move) {
      const buttons = [...(event.currentTarget as Element).querySelectorAll('button')];
      const here = buttons.indexOf(event.target as HTMLButtonElement);
      buttons.at((here + move) % buttons.length)?.focus();
    } else if (event.key === 'Escape') this.#opener?.focus();
    else return;
    event.preventDefault();
  };

  #blurred = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    if (!(currentTarget as Element).contains(relatedTarget as Node | null)) this.#close();
  };
}
