/** A merge of siblings that the form proposes. Nothing is written until the visitor confirms it. */

import { html, type TemplateResult } from 'lit';
import type { OpView, Version } from '../../engine/types';
import type { Receipt } from '../../state/ring-port';
import { merged, shortened } from '../../state/text';
import { visible } from '../invisible';
import type { Metadata } from './key-client';
import { textBox } from './key-controls';

/** Brackets, quotes and line breaks are signs of a structure that a union would destroy. */
const STRUCTURE = /[[\](){}<>`\p{Quotation_Mark}\p{Cc}\p{Zl}\p{Zp}]/u;
const PLAIN_TYPE = /^text\/plain\s*(;|$)/i;

const living = (versions: readonly Version[]): Version[] => versions.filter((it) => !it.deleted);

/** The page receives only the beginning of a binary value, and can write only text. */
export const isBinary = ({ value }: Version): boolean => typeof value === 'object';

function isPlainList({ value, metadata = {} }: Version): boolean {
  const hasOtherType = Object.entries(metadata).some(
    ([name, type]) => name.toLowerCase() === 'content-type' && !PLAIN_TYPE.test(type),
  );
  return typeof value === 'string' && !STRUCTURE.test(value) && !hasOtherType;
}

export interface MetadataChoice {
  name: string;
  /** The values that the siblings have, and null if one of them lacks the name. */
  options: (string | null)[];
  /** Undefined while the visitor has yet to pick among several values. */
  picked: string | null | undefined;
}

/** Returns a choice for each name in the siblings' metadata. */
export function metadataChoices(versions: readonly Version[]): MetadataChoice[] {
  const all = living(versions).map(({ metadata = {} }) => new Map(Object.entries(metadata)));
  const names = new Set(all.flatMap((metadata) => [...metadata.keys()]));
  return [...names].map((name) => {
    const found = new Set(all.map((metadata) => metadata.get(name) ?? null));
    const values = [...found].filter((value) => value !== null);
    const options = found.has(null) ? [...values, null] : values;
    return { name, options, picked: values.length === 1 ? values[0] : undefined };
  });
}

export interface Content {
  value: string;
  metadata: Metadata;
}

/** Returns the union of siblings, unless the visitor would have something to decide. */
export function unionOf(versions: readonly Version[]): Content | undefined {
  const choices = metadataChoices(versions);
  const isPlain = living(versions).every(isPlainList);
  if (!isPlain || choices.some(({ picked }) => picked === undefined)) return undefined;
  const entries = choices.map(({ name, picked }) => [name, picked ?? '']);
  return { value: merged(versions), metadata: Object.fromEntries(entries) };
}

export const hasSiblings = ({ versions }: Pick<Receipt, 'versions'>): boolean =>
  versions.length > 1 && living(versions).length > 0;

export class Merge {
  value: string;
  readonly choices: MetadataChoice[];
  /** Whether its put has been sent. It stays open if that put fails. */
  isSent = false;
  /** Where the proposed value comes from. */
  readonly #origin: string;

  /** `get` has returned the siblings, none of which is binary. */
  constructor(readonly get: OpView) {
    const { versions } = get;
    this.choices = metadataChoices(versions);
    // A text field would turn a carriage return into a newline.
    const first = versions.findIndex(
      ({ value }) => typeof value === 'string' && !value.includes('\r'),
    );
    if (living(versions).every(isPlainList)) {
      this.value = merged(versions);
      this.#origin = 'This is the union of their items. You can edit it.';
    } else if (first >= 0) {
      this.value = versions[first]?.value as string;
      this.#origin = `They are not plain lists. Edit this copy of sibling ${first + 1}.`;
    } else {
      this.value = '';
      this.#origin = 'They are not plain lists. Type the merged value.';
    }
  }

  /** Returns what to write. Throws if the visitor has not decided everything. */
  content(): Content {
    if (!this.value && this.get.versions.some(({ value }) => value)) {
      throw new Error('The merged value is empty. Type one, or cancel and keep a sibling.');
    }
    const entries = this.choices.flatMap(({ name, picked }) => {
      if (picked === undefined) {
        throw new Error(`Pick a value for the metadata “${shortened(visible(name))}”.`);
      }
      return picked === null ? [] : [[name, picked]];
    });
    return { value: this.value, metadata: Object.fromEntries(entries) };
  }

  /** The fields for the value and the metadata. Enter writes nothing here. */
  template(changed: () => void): TemplateResult {
    const onInput = (text: string) => {
      this.value = text;
      changed();
    };
    return html`<p>${this.#origin}</p> ${textBox({ name: 'Merged value', text: this.value, onInput })}
      ${this.choices.map((choice, index) => choiceField(choice, `${this.get.id} ${index}`, changed))}`;
  }
}

/** `group` is unique on the page, where two cards may each have a merge. */
function choiceField(choice: MetadataChoice, group: string, changed: () => void): TemplateResult {
  const name = shortened(visible(choice.name));
  const label = (value: string | null) =>
    value
      ? html`<code translate="no">${shortened(visible(value), 200)}</code>`
      : html`<i>${value === null ? 'omit it' : 'empty'}</i>`;
  const option = (value: string | null) => {
    const pick = () => {
      choice.picked = value;
      changed();
    };
    return html`<label><input type="radio" name="metadata ${group}" .checked=${choice.picked === value}
      @change=${pick} />${label(value)}</label>`;
  };
  return html`<div class="key-choice" role="radiogroup" aria-label="Metadata ${name}"
    ><span translate="no">${name}</span>${choice.options.map(option)}</div>`;
}
