/** The toolbar of actions on the whole ring, and its legend. One form is open at a time. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import type { Tool } from '../../ui/mode';
import type { createForms } from './forms';
import { legend } from './legend';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'actions'>;

const LABELS = { add: 'Add a node…', cut: 'Partition…' };
type Form = keyof typeof LABELS;

export const RING_TOOLS: readonly Tool[] = ['add', 'cut', 'heal'];

export class Tools {
  #forms: Partial<ReturnType<typeof createForms>> = {};
  #loading?: Promise<void>;
  #hasLegend = false;

  constructor(private readonly app: Deps) {}

  #load(): Promise<void> {
    this.#loading ??= import('./forms').then(({ createForms }) => {
      this.#forms = createForms(this.app);
    });
    return this.#loading;
  }

  template(tools: readonly Tool[]): TemplateResult {
    // A failure is reported when the user opens a form.
    this.#load().catch(() => {});
    const forms = Object.entries(this.#forms).filter(([name]) => tools.includes(name as Form));
    return html`<div class="toolbar" @keydown=${this.#cancel} @click=${this.#cancel}>
      <div class="tools" role="group" aria-label="Actions"
        >${tools.map((tool) => this.#button(tool))}</div>
      ${forms.map(([, form]) => form.panel())}
      ${this.#hasLegend && tools.includes('legend') ? legend(this.app) : nothing}</div>`;
  }

  #button(tool: Tool): TemplateResult | typeof nothing {
    if (tool === 'heal') {
      if (!this.#hasFaults) return nothing;
      return html`<button class="btn heal" @click=${this.#heal}>Heal all</button>`;
    }
    if (tool === 'legend') {
      return html`<button class="quiet legend-switch" aria-expanded=${this.#hasLegend}
        @click=${this.#toggleLegend}>Legend<i class="caret"></i></button>`;
    }
    const isOpen = this.#forms[tool]?.isOpen ?? false;
    const toggle = () => this.#show(isOpen ? null : tool);
    return html`<button class="btn ${tool}" aria-expanded=${isOpen}
      @click=${() => this.#load().then(toggle, this.app.ui.say)}>${LABELS[tool]}</button>`;
  }

  closeForm(): void {
    this.#show(null);
  }

  #show(wanted: Form | null): void {
    for (const [name, form] of Object.entries(this.#forms)) form.isOpen = name === wanted;
    this.app.ui.changed();
  }

  #toggleLegend = (): void => {
    this.#hasLegend = !this.#hasLegend;
    this.app.ui.changed();
  };

  /** The button disappears with the faults, so its neighbour takes the focus. */
  #heal = ({ currentTarget }: Event): void => {
    const { previousElementSibling, nextElementSibling } = currentTarget as Element;
    ((previousElementSibling ?? nextElementSibling) as HTMLElement | null)?.focus();
    void this.app.actions.act({ heal: {} });
  };

  /** Escape or Cancel closes the open form and returns to its button. */
  #cancel = (event: KeyboardEvent | MouseEvent): void => {
    const isCancel =
      'key' in event ? event.key === 'Escape' : (event.target as Element).matches('.cancel');
    const [open] = Object.entries(this.#forms).find(([, form]) => form.isOpen) ?? [];
    if (!isCancel || !open) return;
    event.preventDefault();
    this.#show(null);
    (event.currentTarget as Element).querySelector<HTMLElement>(`.tools .${open}`)?.focus();
  };

  get #hasFaults(): boolean {
    const { frame, snap } = this.app.run;
    return (snap?.faults ?? []).some(({ to_ms = Infinity }) => to_ms > frame.now);
  }
}
