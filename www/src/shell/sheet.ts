/** The bottom sheet of a phone: everything beside the ring, a tab each. */

import { html, nothing, type TemplateResult } from 'lit';

export type Pane = 'health' | 'shoppers' | 'guide' | 'desk' | 'insp' | 'checks';

const PANES: readonly [Pane, string][] = [
  ['health', 'Health'],
  ['shoppers', 'Shoppers'],
  ['guide', 'Guide'],
  ['desk', 'Actions'],
  ['insp', 'Inspect'],
  ['checks', 'Checks'],
];

export class Sheet {
  #chosen: Pane = 'desk';
  /** Only its tabs are seen: the ring has the rest of the page. */
  #isFolded = false;
  #panes = PANES;
  #render: () => void;

  constructor(render: () => void) {
    this.#render = render;
  }

  choose(pane: Pane): void {
    this.#chosen = pane;
    this.#isFolded = false;
    this.#render();
  }

  setFolded(isFolded: boolean): void {
    this.#isFolded = isFolded;
  }

  #fold = (): void => {
    this.#isFolded = !this.#isFolded;
    this.#render();
  };

  /** A pane that is not given has no tab. */
  template(panes: Partial<Record<Pane, () => TemplateResult>>): TemplateResult {
    this.#panes = PANES.filter(([id]) => panes[id]);
    const chosen = panes[this.#chosen] ? this.#chosen : 'desk';
    const look = this.#isFolded ? 'folded' : '';
    return html`<div class="sheet ${look}" role="region" aria-label="Details">
      <div class="srow"><div class="stabs" role="tablist" aria-label="Details"
        @keydown=${this.#keys}>${this.#panes.map(
          ([id, text]) => html`<button role="tab" id="sheet-${id}" aria-controls="sheet-pane"
            aria-selected=${chosen === id} tabindex=${chosen === id ? 0 : -1}
            @click=${() => this.choose(id)}>${text}</button>`,
        )}</div><button class="icon fold" aria-label="Details" aria-expanded=${!this.#isFolded}
          title="Enlarge the ring" @click=${this.#fold}><i></i></button></div>
      <div class="pane" role="tabpanel" id="sheet-pane" aria-labelledby="sheet-${chosen}"
        ?hidden=${this.#isFolded}>${this.#isFolded ? nothing : panes[chosen]?.()}</div></div>`;
  }

  #keys = (event: KeyboardEvent): void => {
    const move = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (!move) return;
    const panes = this.#panes;
    const here = panes.findIndex(([id]) => id === this.#chosen);
    const next = panes[(here + move + panes.length) % panes.length];
    if (!next) return;
    this.choose(next[0]);
    const list = event.currentTarget as HTMLElement;
    queueMicrotask(() => list.querySelector<HTMLElement>(`#sheet-${next[0]}`)?.focus());
    event.preventDefault();
  };
}
