/** Controls and marks that several figures use. */

import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { tintOf } from '../../ui/tint';

interface Slider {
  name: string;
  /** The name and the value, as they are shown. */
  text: string;
  value: number;
  range: readonly [low: number, high: number];
  set(value: number): void;
}

export function slider({ name, text, value, range, set }: Slider): TemplateResult {
  const moved = ({ target }: Event) => set((target as HTMLInputElement).valueAsNumber);
  return html`<label class="knob"><b aria-hidden="true">${text}</b>
    <input type="range" aria-label=${name} aria-valuetext=${text} min=${range[0]} max=${range[1]}
      .value=${live(String(value))} @input=${moved} /></label>`;
}

/** The nodes of a figure are named A, B, C and so on. */
export const nameOf = (node: number): string => String.fromCharCode(65 + node);

export const tintFor = (name: string): string => tintOf(name.charCodeAt(0) - 65);

export const tag = (name: string): TemplateResult =>
  html`<span class="node-tag ${tintFor(name)}">${name}</span>`;

const LIST = new Intl.ListFormat('en-GB');

/** Returns a list such as "A, B and C". */
export const listed = (items: readonly string[]): string => LIST.format(items);
