/** The form with which a visitor puts and gets a key, in both shops and on any real ring. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyError } from '../../shared/key';
import type { OpKind, OpView, Version } from '../engine/types';
import { clockText, merged, shortened, valueText } from '../state/text';
import { CLIENTS, KeyClient, type KeyRing, mergedMetadata, parseMetadata } from './key-client';
import { placeText, resultText } from './key-words';
import { markIcon } from './marks';

export const KEY_FORM_TITLE = 'Put or get your own key';
const CHARS_MAX = 2_000;

const textOf = ({ target }: Event): string => (target as HTMLInputElement).value;

const metadataText = (metadata: Record<string, string | undefined>): string =>
  Object.entries(metadata)
    .map((pair) => pair.join('='))
    .join(', ');

function versionItem({ value, deleted, metadata = {}, clock }: Version): TemplateResult {
  const text = deleted ? '' : shortened(valueText(value), CHARS_MAX);
  const pairs = metadataText(metadata);
  return html`<li>${text ? html`<b translate="no">${text}</b>` : html`<i>${deleted ? 'a tombstone' : 'an empty value'}</i>`}
    ${pairs.length > 0 ? html`<p>metadata <code>${shortened(pairs, CHARS_MAX)}</code></p>` : nothing}
    <p>vector clock <code>${clockText(clock)}</code></p></li> `;
}

/** Moves the focus once the page has been rendered again. */
function focusSoon({ currentTarget }: Event, selector: string): void {
  const root = (currentTarget as Element).getRootNode() as ShadowRoot;
  requestAnimationFrame(() => root.querySelector<HTMLElement>(selector)?.focus());
}

export class KeyForm {
  /** Whether it has taken the place of a shop's panels. The picture then follows the key as it is typed. */
  isOpen = false;
  readonly client: KeyClient;
  readonly #fields: Record<'Key' | 'Value' | 'Metadata', string>;
  #error = '';
  /** The get whose siblings the next put replaces. */
  #merging: OpView | undefined;

  constructor(
    private readonly ring: KeyRing,
    key = '',
    value = '',
  ) {
    this.client = new KeyClient(ring);
    this.#fields = { Key: key, Value: value, Metadata: '' };
  }

  get key(): string {
    return this.#fields.Key;
  }

  /** The shop's button. */
  button(): TemplateResult {
    return html`<button class="btn own-key" aria-expanded=${this.isOpen} @click=${this.#toggle}>${KEY_FORM_TITLE}</button>`;
  }

  /** The form as a shop's panel. */
  panel(): TemplateResult {
    const closeOnEscape = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || event.isComposing) return;
      event.stopPropagation();
      this.#toggle(event);
    };
    return html`<section class="key-panel" @keydown=${closeOnEscape}><h2>Your own key</h2>
      <button class="quiet" @click=${this.#toggle}>Close</button> ${this.template()}</section>`;
  }

  template(): TemplateResult {
    const placement = keyError(this.key) ? undefined : this.ring.placement(this.key);
    const isParticipant = this.ring.participant?.() !== undefined;
    return html`<form class="key-form" aria-label="Request form" @submit=${this.#submit}>
      ${this.#field('Key', 'any text')} ${this.#field('Value', 'any text')} ${this.#field('Metadata', 'name=value')}
      ${this.#sideChoice()}
      <div class="key-buttons"><button class="btn" value="put">Put</button>
        <button class="btn" value="get">Get</button></div>
      <div class="key-answer">${
        placement &&
        html`<p class="key-hash">${markIcon('key')} MD5 hash <code>${placement.hash}</code> ${placeText(placement)}</p>`
      }
        ${this.#error ? html`<p class="key-error" role="alert">${this.#error}</p>` : this.#result()}</div>
      <details><summary>Advanced</summary>${isParticipant ? nothing : this.#routing()}
        <button class="btn" value="delete">Delete</button></details></form>`;
  }

  /** Opens the form with a merge of a get's siblings, which the visitor can edit and put. */
  proposeMerge(get: OpView): void {
    this.#fillWithMerge(get);
    [this.isOpen, this.#merging] = [true, get];
    this.#showKey();
  }

  /** Sends the request that the fields describe. */
  send(kind: OpKind): Promise<void> {
    const { Key, Value, Metadata } = this.#fields;
    return this.#attempt(async () => {
      const seen = this.#merging?.key === Key ? this.#merging : undefined;
      const metadata = kind === 'put' ? parseMetadata(Metadata) : {};
      // After a rewind the run may refuse that context, which must not block every later put.
      this.#merging = undefined;
      await this.client.send(kind, Key, Value, metadata, seen);
    });
  }

  /** Closes the form for another run, which does not have the get of a proposed merge. */
  reset(): void {
    [this.isOpen, this.#merging] = [false, undefined];
  }

  #fillWithMerge({ key, versions }: OpView): void {
    const Metadata = metadataText(mergedMetadata(versions));
    Object.assign(this.#fields, { Key: key, Value: merged(versions), Metadata });
  }

  #merge(get: OpView): Promise<void> {
    this.#fillWithMerge(get);
    return this.#attempt(() => this.client.merge(get));
  }

  #toggle = (event: Event): void => {
    this.isOpen = !this.isOpen;
    this.#showKey();
    focusSoon(event, this.isOpen ? '.key-form input' : '.own-key');
  };

  #showKey(): void {
    void this.#attempt(() => this.ring.show(this.isOpen && !keyError(this.key) ? this.key : ''));
  }

  #submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const kind = ((event.submitter as HTMLButtonElement | null)?.value ?? 'put') as OpKind;
    const answer = (event.currentTarget as Element).querySelector('.key-answer');
    await this.send(kind);
    requestAnimationFrame(() => answer?.scrollIntoView({ block: 'nearest' }));
  };

  async #attempt(work: () => Promise<void>): Promise<void> {
    this.#error = '';
    this.ring.changed();
    try {
      await work();
    } catch (error) {
      this.#error = (error as Error).message;
    }
    this.ring.changed();
  }

  #field(name: 'Key' | 'Value' | 'Metadata', placeholder: string): TemplateResult {
    const input = (event: Event) => {
      this.#fields[name] = textOf(event);
      if (name === 'Key' && this.isOpen) this.#showKey();
      else this.ring.changed();
    };
    return html`<label class="key-field"><span>${name}</span><input autocomplete="off" autocapitalize="off"
      spellcheck="false" placeholder=${placeholder} .value=${this.#fields[name]} @input=${input} /></label>`;
  }

  #choose(choice: 'chosenName' | 'chosenNode' | 'chosenSide'): (event: Event) => void {
    return (event) => {
      this.client[choice] = textOf(event);
      this.ring.changed();
    };
  }

  #sideChoice(): TemplateResult | typeof nothing {
    const options = this.client.sides.map(
      ({
        label,
        nodes,
        isChosen,
      }) => html`<label><input type="radio" name="side" value=${nodes[0] ?? ''}
        .checked=${isChosen} @change=${this.#choose('chosenSide')} />${label}</label>`,
    );
    if (options.length === 0) return nothing;
    return html`<div class="key-sides" role="radiogroup" aria-label="Side of the partition"><span>Side</span>${options}</div>`;
  }

  #routing(): TemplateResult {
    const { nodes, chosenNode, name } = this.client;
    const options = (all: readonly string[], chosen: string) =>
      all.map(
        (one) => html`<option value=${one} .selected=${one === chosen}>${one || 'any'}</option>`,
      );
    return html`<label class="key-field"><span>Node</span><select @change=${this.#choose('chosenNode')}
        >${options(['', ...nodes], chosenNode)}</select></label>
      <label class="key-field"><span>Client</span><select @change=${this.#choose('chosenName')}
        >${options(CLIENTS, name)}</select></label>`;
  }

  #result(): TemplateResult {
    const { ring } = this;
    const last = this.client.requests.find(({ key }) => key === this.key);
    if (!last) return html`<div class="result" data-announce></div>`;
    const found = last.kind === 'get' ? last.versions : [];
    const merge = (event: Event) => {
      focusSoon(event, '.key-form [value=get]');
      void this.#merge(last);
    };
    return html`<div class="result" data-announce><p>${resultText(last, ring.requests(), ring.versioning())}</p>
        ${found.length > 0 ? html`<ul>${found.map(versionItem)}</ul>` : nothing}</div>
      ${found.length > 1 ? html`<button type="button" class="btn" @click=${merge}>Merge them</button>` : nothing}`;
  }
}
