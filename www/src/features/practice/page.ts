/** What the pages of practice have in common. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { sign } from '../../ui/sign';
import type { Generator } from './generator';

export interface Context {
  app: App;
  generator: Generator;
  /** Renders again, and then focuses the first match of the selector, if one is given. */
  changed(focus?: string): void;
  /** Shows a page or a set, by its name in the address. */
  show(name: string): void;
  /** Forgets what the previous learner had open or had typed, here and in the course. */
  forgetLearner(): void;
  /** Shows the run of the current question in place of the page. */
  watch(): void;
}

export interface Page {
  template(): TemplateResult;
}

export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

export const errorLine = (
  text: string | undefined,
  id?: string,
): TemplateResult | typeof nothing =>
  text
    ? html`<p class="problem" role="alert" id=${id ?? nothing}>${sign('bad')}
        <span>${text}</span></p>`
    : nothing;

export const typed = ({ target }: Event): string => (target as HTMLInputElement).value;

/** Returns the address of this page with another query or fragment. */
export const addressWith = (rest: string): string => location.href.replace(/[?#].*/s, '') + rest;

/** A link that stays readable where the browser refuses the clipboard. */
export function linkRow(link: string, copied: (note: string) => void): TemplateResult {
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(link);
      copied('The link is copied.');
    } catch {
      copied('The browser refused the clipboard. Select the link and copy it.');
    }
  };
  const select = ({ target }: Event) => (target as HTMLInputElement).select();
  return html`<div class="row link-row"><label class="field"><span>Link</span>
    <input readonly .value=${link} @focus=${select} /></label>
    <button type="button" class="btn" @click=${copy}>Copy link</button></div>`;
}
