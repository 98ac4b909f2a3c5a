/** A labelled row of the inspector, or of a real node's details. Its styles are in `rows.css`. */

import { html, type TemplateResult } from 'lit';

export const row = (name: string, what: unknown): TemplateResult =>
  html`<div class="rr two"><b>${name}</b> <span class="what">${what}</span></div>`;
