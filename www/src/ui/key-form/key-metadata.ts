/** The metadata of a visitor's put. Each name and value has its own field, so nothing is parsed. */

import { html, nothing, type TemplateResult } from 'lit';
import { shortened } from '../../state/text';
import { visible } from '../invisible';
import type { Metadata } from './key-client';
import { focusInCard, textBox } from './key-controls';

export interface Pair {
  name: string;
  value: string;
}

const PAIRS_MAX = 16;

/** Omits empty pairs. Throws on a pair that would not be stored as the visitor meant it. */
export function metadataOf(pairs: readonly Pair[]): Metadata {
  const entries = new Map<string, string>();
  for (const { name, value } of pairs) {
    if (!name && !value) continue;
    const quoted = `“${shortened(visible(name || value))}”`;
    if (!name.trim()) throw new Error(`The metadata ${quoted} needs a name.`);
    if (entries.has(name))
      throw new Error(`The metadata has the name ${quoted} twice. Remove one.`);
    // The observer protocol drops this name, and the HTTP API refuses it.
    if (name === '__proto__') throw new Error(`Metadata cannot have the name ${quoted}.`);
    if (!value && /[=:]/.test(name)) {
      throw new Error(
        `The metadata ${quoted} has no value. Put each name and value in its own field.`,
      );
    }
    entries.set(name, value);
  }
  return Object.fromEntries(entries);
}

export class MetadataFields {
  pairs: Pair[] = [{ name: '', value: '' }];
  /** The pairs that came from a stored version, and that the visitor has not edited. */
  readonly #filled = new WeakSet<Pair>();

  constructor(
    private readonly changed: () => void,
    private readonly onEnter: (event: Event) => void,
  ) {}

  /** Replaces what the fields hold by a stored version's metadata. */
  fill(metadata: Metadata = {}): void {
    const pairs = Object.entries(metadata).map(([name, value]) => {
      const same = this.pairs.find((pair) => pair.name === name && pair.value === value);
      return same ?? this.#asFilled({ name, value });
    });
    this.#show(pairs);
  }

  /** Adds pairs of a stored version, in place of the empty ones. */
  add(added: readonly Pair[]): void {
    this.pairs = [
      ...this.pairs.filter(({ name, value }) => name || value),
      ...added.map((pair) => this.#asFilled(pair)),
    ];
  }

  /** From now on the pairs belong to their key, like those that a get has filled in. */
  markSent(): void {
    for (const pair of this.pairs) this.#asFilled(pair);
  }

  /** Leaves only the pairs that the visitor has typed or edited since her last put. */
  dropFilled(): void {
    this.#show(this.pairs.filter((pair) => !this.#filled.has(pair)));
  }

  #asFilled(pair: Pair): Pair {
    this.#filled.add(pair);
    return pair;
  }

  #show(pairs: Pair[]): void {
    this.pairs = pairs.length > 0 ? pairs : [{ name: '', value: '' }];
  }

  /** Equal whenever the fields hold the same; empty if they hold nothing. */
  get text(): string {
    const filled = this.pairs.filter(({ name, value }) => name || value);
    return filled.length > 0 ? JSON.stringify(filled) : '';
  }

  template(): TemplateResult {
    const rows = this.pairs.map((pair, index) => {
      const isLast = index === this.pairs.length - 1;
      return html`<div class="key-pair">${this.#box(pair, 'name', index)}${this.#box(pair, 'value', index)}
        ${isLast && this.pairs.length < PAIRS_MAX ? this.#addButton() : nothing}</div>`;
    });
    return html`<div class="key-field" role="group" aria-label="Metadata"><span>Metadata</span>
      <div class="key-pairs">${rows}</div></div>`;
  }

  #box(pair: Pair, part: keyof Pair, index: number): TemplateResult {
    return textBox({
      name: `Metadata ${part} ${index + 1}`,
      text: pair[part],
      placeholder: part,
      onInput: (text) => {
        pair[part] = text;
        this.#filled.delete(pair);
        this.changed();
      },
      onEnter: this.onEnter,
    });
  }

  #addButton(): TemplateResult {
    const add = (event: Event) => {
      this.pairs.push({ name: '', value: '' });
      this.changed();
      focusInCard(event, '.key-pair:last-child textarea');
    };
    return html`<button type="button" class="btn" aria-label="Add a pair" title="Add a pair" @click=${add}>+</button>`;
  }
}
