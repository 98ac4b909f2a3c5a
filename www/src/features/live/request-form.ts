/** The form with which a user puts, gets and deletes any key of a live ring. */

import { html, nothing, type TemplateResult } from 'lit';
import { checkKey } from '../../../shared/key';
import type { OpKind, OpView, Version } from '../../engine/types';
import { type Commands, PAGE_CLIENT } from '../../live/acting/commands';
import type { LiveRing } from '../../live/ring';
import { BOB } from '../../narrator/cart';
import { listOf } from '../../narrator/sentences';
import { CART } from '../../state/content/scenarios';
import { count, shortened, valueText } from '../../state/text';

const VALUES_CHARS_MAX = 2_000;

const quoted = (versions: readonly Version[]): string =>
  listOf(versions.map(({ value }) => `“${shortened(valueText(value))}”`));

/** Says what a write with the context of `seen` supersedes. */
function effectOf(seen: OpView | undefined): string {
  if (seen?.kind === 'delete') return 'supersedes this client’s tombstone';
  if (!seen?.versions.length) return 'supersedes nothing, because this client has seen no value';
  const how = seen.kind === 'get' ? 'read' : 'written';
  return `supersedes ${quoted(seen.versions)}, which this client has ${how}`;
}

/** What a write supersedes where that is not exactly what its client has seen. */
const OTHER_EFFECTS: Record<string, string> = {
  'last-write-wins': 'supersedes every version with an earlier timestamp',
  'vector-clock': 'supersedes every version that its vector clock descends from',
  'record-clock': 'supersedes the stored versions only if its client has seen them all',
};

/** `effect` says what the request supersedes, if it is a write. */
function resultOf(op: OpView, effect: string): string {
  const { kind, via, outcome, error, versions } = op;
  const key = shortened(op.key);
  if (outcome === 'pending') return `Waiting for ${via}…`;
  if (outcome === 'timeout' && kind !== 'get')
    return 'The request timed out. It may still take effect.';
  if (outcome !== 'ok') return `The request failed: ${error?.replace(/\.$/, '')}.`;
  if (kind !== 'get') {
    const [done, what] = kind === 'put' ? ['saved', 'put'] : ['deleted', 'delete'];
    return `${key} was ${done}. The ${what} ${effect}.`;
  }
  if (versions.length === 0) return `${key} was not found.`;
  const values = versions.map(({ value }) => valueText(value)).join(' | ');
  const what = versions.length > 1 ? count(versions.length, 'sibling') : 'the value';
  return `${key} has ${what}: ${shortened(values, VALUES_CHARS_MAX)}`;
}

export class RequestForm {
  #key = CART;
  #value = 'bread';
  /** Empty for any running node. */
  #via = '';
  /** Each client has its own context, so two of them can write concurrently. */
  #chosenClient = PAGE_CLIENT;

  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
  ) {}

  /** In a class, requests carry the participant's name. */
  get #client(): string {
    return this.ring.room ? this.ring.ownName : this.#chosenClient;
  }

  get #otherEffect(): string | undefined {
    return OTHER_EFFECTS[this.ring.reports?.view?.settings?.versioning ?? ''];
  }

  template(): TemplateResult {
    const { requests } = this.ring.client;
    const last = requests.find(({ client, item }) => client === this.#client && !item);
    const seen = requests.find(({ id }) => id === last?.context);
    const isForgotten = last?.context !== undefined && !seen;
    const effect = this.#otherEffect ?? effectOf(seen);
    const submit = (event: SubmitEvent) => {
      event.preventDefault();
      const kind = ((event.submitter as HTMLButtonElement | null)?.value ?? 'put') as OpKind;
      const result = (event.currentTarget as Element).querySelector('.result');
      const reveal = () =>
        requestAnimationFrame(() => result?.scrollIntoView({ block: 'nearest' }));
      this.ring.ui.guard(this.send(kind, this.#key, this.#value).then(reveal));
    };
    const text = (event: Event) => (event.target as HTMLInputElement).value;
    return html`<form aria-label="Request form" @submit=${submit}>
      <label class="field"><span>Key</span><input required autocomplete="off" spellcheck="false"
        .value=${this.#key} @input=${(event: Event) => (this.#key = text(event))} /></label>
      <label class="field"><span>Value</span><input autocomplete="off" spellcheck="false"
        .value=${this.#value} @input=${(event: Event) => (this.#value = text(event))} /></label>
      ${this.ring.room ? nothing : [this.#viaField(), this.#clientField()]}
      <div class="acts2"><button class="btn" value="put">Put</button>
        <button class="btn" value="get">Get</button>
        <button class="btn" value="delete">Delete</button></div>
      <p class="result" data-announce>${last && !isForgotten ? resultOf(last, effect) : ''}</p>
    </form>`;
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

  #clientField(): TemplateResult {
    const choose = ({ target }: Event) => {
      this.#chosenClient = (target as HTMLSelectElement).value;
      this.ring.ui.changed();
    };
    const option = (name: string) =>
      html`<option .selected=${name === this.#client}>${name}</option>`;
    const note = this.#otherEffect
      ? `A put ${this.#otherEffect}.`
      : 'A put supersedes what its client last wrote or read. To make siblings, let both clients ' +
        'write.';
    return html`<label class="field"><span>Client</span><select @change=${choose}
        >${[PAGE_CLIENT, BOB].map(option)}</select></label>
      <p class="note">${note}</p>`;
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
