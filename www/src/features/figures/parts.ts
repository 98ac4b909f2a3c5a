/** Controls and marks that several figures use. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Clock } from '../../engine/types';
import { clockText } from '../../state/text';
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

interface Action {
  /** A disabled button keeps the keyboard's focus. */
  isDisabled?: boolean;
  isPrimary?: boolean;
  /** Every quick press counts, also the second of a double tap. */
  isStepper?: boolean;
  /** Its accessible name, if its content is not enough. */
  label?: string;
}

export const action = (
  content: unknown,
  act: () => void,
  { isDisabled = false, isPrimary = false, isStepper = false, label }: Action = {},
): TemplateResult =>
  html`<button class=${isPrimary ? 'go' : 'btn'} aria-disabled=${isDisabled} ?data-stepper=${isStepper}
    aria-label=${label ?? nothing} @click=${() => isDisabled || act()}>${content}</button>`;

/** A large number with its name. */
export const reading = (value: unknown, name: string): TemplateResult =>
  html`<p class="figure-reading"><b>${value}</b> <span>${name}</span></p>`;

/** The labels of an axis that runs from 0 to `end`. */
export function axis(end: number, step: number, text: (value: number) => unknown = String) {
  const values = upTo(Math.floor(end / step) + 1).map((i) => i * step);
  return html`<div class="figure-axis" aria-hidden="true">${values.map(
    (value) => html`<span .style=${`left:${(value / end) * 100}%`}>${text(value)}</span>`,
  )}</div>`;
}

/** Returns 0, 1 and so on, without `length` itself. */
export const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** Returns a vector clock such as "[A:2, B:1]". */
export const bracketed = (clock: Clock): string =>
  `[${clockText(clock).replaceAll(' ', ',\u00a0')}]`;

/** The nodes of a figure are named A, B, C and so on. */
export const nameOf = (node: number): string => String.fromCharCode(65 + node);

export const tintFor = (name: string): string => tintOf(name.charCodeAt(0) - 65);

export const tag = (name: string): TemplateResult =>
  html`<span translate="no" class="node-tag ${tintFor(name)}">${name}</span>`;

export { listed } from '../../../shared/prose.ts';
