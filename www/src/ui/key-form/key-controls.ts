/** The controls that the parts of the form for a visitor's key share. */

import { html, nothing, type TemplateResult } from 'lit';

/** A field grows with its text up to this many lines, and then scrolls. */
const ROWS_MAX = 4;

export const textOf = ({ target }: Event): string => (target as HTMLInputElement).value;

interface TextBox {
  name: string;
  text: string;
  placeholder?: string;
  onInput(text: string): void;
  /** Without it, Enter starts a new line, as Shift+Enter always does. */
  onEnter?(event: Event): void;
}

/** Safari ends a composition before it sends the Enter that confirms it, with only this code. */
const IME_KEY_CODE = 229;

/** Returns a handler of `keydown` that calls `act` once for each press of Enter. */
export const enterHandler = (act: (event: Event) => void) => (event: KeyboardEvent) => {
  const isComposing = event.isComposing || event.keyCode === IME_KEY_CODE;
  if (event.key !== 'Enter' || event.shiftKey || isComposing) return;
  event.preventDefault();
  if (!event.repeat) act(event);
};

/** It is a textarea, because an input would silently remove the newlines of pasted text. */
export function textBox({ name, text, placeholder, onInput, onEnter }: TextBox): TemplateResult {
  const rows = text.split('\n', ROWS_MAX).length;
  return html`<textarea aria-label=${name} rows=${rows} placeholder=${placeholder ?? nothing}
    enterkeyhint=${onEnter ? 'go' : nothing} autocomplete="off" autocapitalize="off" autocorrect="off"
    spellcheck="false" .value=${text} @input=${(event: Event) => onInput(textOf(event))}
    @keydown=${onEnter ? enterHandler(onEnter) : nothing}></textarea>`;
}

/** Moves the focus once the page has been rendered again. */
export function focusSoon({ currentTarget }: Event, selector: string): void {
  const root = (currentTarget as Element).getRootNode() as ShadowRoot;
  requestAnimationFrame(() => root.querySelector<HTMLElement>(selector)?.focus());
}

/** Like `focusSoon`, but within the card of the control that has the event. */
export function focusInCard({ currentTarget }: Event, selector: string): void {
  const card = (currentTarget as Element).closest('.key-form');
  requestAnimationFrame(() => card?.querySelector<HTMLElement>(selector)?.focus());
}
