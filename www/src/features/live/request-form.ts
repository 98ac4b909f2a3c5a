/** The form with which a user puts, gets and deletes any key of a live ring. */

import { html, nothing, type TemplateResult } from 'lit';
import { checkKey } from '../../../shared/observer/validate';
import type { OpKind, OpView } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import { count, valueText } from '../../state/text';
import { type Commands, PAGE_CLIENT } from './commands';
import type { LiveRing } from './ring';

function resultOf({ kind, key, via, outcome, error, versions }: OpView): string {
  if (outcome === 'pending') return `Waiting for ${via}…`;
  if (outcome !== 'ok') return `The request failed: ${error?.replace(/\.$/, '')}.`;
  if (kind !== 'get') return `${key} was ${kind === 'put' ? 'saved' : 'deleted'}.`;
  const values = versions.map(({ value }) => valueText(value)).join(' | ');
  if (versions.length === 0) return `${key} was not found.`;
  const what = versions.length > 1 ? count(versions.length, 'sibling') : 'the value';
  return `${key} has ${what}: ${values}`;
}

export class RequestForm {
  #key = CART;
  #value = 'bread';
  /** Empty for any running node. */
  #via = '';

  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
  ) {}

  /** In a class, requests carry the participant's name. */
  get #client(): string {
    return this.ring.room ? this.ring.ownName : PAGE_CLIENT;
  }

  template(): TemplateResult {
    const last = this.ring.client.requests.find(({ client }) => client === this.#client);
    const submit = (event: SubmitEvent) => {
      event.preventDefault();
      const kind = ((event.submitter as HTMLButtonElement | null)?.value ?? 'put') as OpKind;
      this.ring.ui.guard(this.send(kind, this.#key, this.#value));
    };
    const text = (event: Event) => (event.target as HTMLInputElement).value;
    return html`<form aria-label="Request form" @submit=${submit}>
      <label class="field"><span>Key</span><input required autocomplete="off" spellcheck="false"
        .value=${this.#key} @input=${(event: Event) => (this.#key = text(event))} /></label>
      <label class="field"><span>Value</span><input autocomplete="off" spellcheck="false"
        .value=${this.#value} @input=${(event: Event) => (this.#value = text(event))} /></label>
      ${this.ring.room ? nothing : this.#viaField()}
      <div class="acts2"><button class="btn" value="put">Put</button>
        <button class="btn" value="get">Get</button>
        <button class="btn" value="delete">Delete</button></div>
      <p class="result" role="status">${last ? resultOf(last) : ''}</p></form>`;
  }

  /** A write passes the context of this client's last response for the key. */
  async send(kind: OpKind, key: string, value: string): Promise<void> {
    const { ring, commands } = this;
    const client = this.#client;
    const via = ring.member(this.#via)?.name;
    checkKey(key);
    await ring.show(key);
    // A delete without a context would supersede nothing.
    if (kind === 'delete' && !ring.client.latest(key, client)) {
      await commands.request({ kind: 'get', key, via, client }).done;
    }
    const context = kind === 'get' ? undefined : ring.client.latest(key, client)?.id;
    await commands.request({ kind, key, via, client, context, ...(kind === 'put' && { value }) })
      .done;
  }

  #viaField(): TemplateResult {
    const { members, reports } = this.ring;
    const names = members.filter(({ id }) => reports?.isLinked(id)).map(({ name }) => name);
    const choose = ({ target }: Event) => {
      this.#via = (target as HTMLSelectElement).value;
    };
    return html`<label class="field"><span>Coordinator</span><select @change=${choose}>
      <option value="">any running node</option>
      ${names.map((name) => html`<option .selected=${name === this.#via}>${name}</option>`)}
    </select></label>`;
  }
}
