/** A load: clients that keep asking, at a rate or closed loop: after a reply. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Command } from '../../engine/actions';
import type { App } from '../../state/app';
import { numberForEngine } from '../../state/typed-number';

type Deps = Pick<App, 'ui' | 'actions'>;

/** As typed. */
const DEFAULTS = {
  clients: '10',
  keys: '20',
  reads: '50',
  rate: '50',
  think: '0',
  seconds: '20',
  zipf: '0',
};
type Field = keyof typeof DEFAULTS;

export class Loader {
  isOpen = false;
  #app: Deps;
  #typed = { ...DEFAULTS };
  /** At a rate, whoever still waits; or each client after its answer. */
  #isOpenLoad = true;
  #isCart = false;

  constructor(app: Deps) {
    this.#app = app;
  }

  panel(): TemplateResult | typeof nothing {
    return this.isOpen ? this.#form() : nothing;
  }

  #form(): TemplateResult {
    return html`<form class="cutter" aria-label="Start a load" @submit=${this.#submit}>
      <h2>Generate client load</h2>
      <div class="row">${this.#field('clients', 'clients')} ${this.#field('keys', 'keys')}</div>
      <div class="row">${this.#field('reads', 'reads, %')}
        ${this.#field('zipf', 'Zipf exponent', '0 makes all keys equally popular')}</div>
      ${this.#pace()}
      <div class="row">${
        this.#isOpenLoad
          ? this.#field('rate', 'requests per s', 'total for all clients')
          : this.#field('think', 'think time, ms', 'between a response and the next request')
      } ${this.#field('seconds', 'duration, s')}</div>
      <label class="check"><input type="checkbox" .checked=${this.#isCart}
        @change=${(event: Event) => {
          this.#isCart = (event.target as HTMLInputElement).checked;
        }} />shopping carts: read, merge, add or delete an item</label>
      <p class="note">A client that reads siblings merges them in its next write. Results appear
        in the inspector under This ring.</p>
      <div class="acts2"><button class="go">Start</button>
        <button type="button" class="btn cancel">Cancel</button></div>
    </form>`;
  }

  #pace(): TemplateResult {
    const choose = (event: Event) => {
      this.#isOpenLoad = (event.target as HTMLSelectElement).value === 'open';
      this.#app.ui.changed();
    };
    return html`<label class="f"><span>arrivals</span><select @change=${choose}>
      <option value="open" .selected=${this.#isOpenLoad}>open loop: a fixed rate</option>
      <option value="closed" .selected=${!this.#isOpenLoad}>closed loop: after a reply</option>
    </select></label>`;
  }

  #field(field: Field, name: string, help = ''): TemplateResult {
    return html`<label class="f" title=${help || nothing}><span>${name}</span>
      <input .value=${this.#typed[field]} inputmode="decimal" autocomplete="off" required
        @input=${(event: Event) => {
          this.#typed[field] = (event.target as HTMLInputElement).value;
        }} /></label>`;
  }

  #command(): Command {
    const typed = this.#typed;
    const think = numberForEngine(typed.think);
    return {
      workload: {
        clients: numberForEngine(typed.clients),
        keys: numberForEngine(typed.keys),
        read_fraction: numberForEngine(typed.reads, 0.01),
        ...(this.#isOpenLoad
          ? { ops_per_second: numberForEngine(typed.rate) }
          : { think_ms: [think, think] }),
        for_ms: numberForEngine(typed.seconds, 1000),
        zipf: numberForEngine(typed.zipf),
        ...(this.#isCart && { cart: true }),
      },
    };
  }

  #submit = (event: Event): void => {
    event.preventDefault();
    void this.#start();
  };

  async #start(): Promise<void> {
    const app = this.#app;
    await app.actions.act(this.#command());
    // A refusal leaves what was typed.
    if (app.ui.notice) return;
    this.isOpen = false;
    app.ui.select({ tab: 'ring' });
    app.ui.emit('inspect');
  }
}
