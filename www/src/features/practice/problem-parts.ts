/** The parts of "Enter a problem": the table, and the answer. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { RULE } from '../../../shared/practice/numbered-ring.ts';
import type { Problem } from '../../../shared/practice/problem.ts';
import type { Answer, KeyAnswer } from '../../../shared/practice/problem-answer.ts';
import { numberLine } from '../../ui/number-line';
import { sign } from '../../ui/sign';
import { typed } from './page';
import type { Row } from './problem-draft';

/** A longer number line or table would make typing slow. */
const LINE_TOKENS_MAX = 200;
const ROWS_MAX = 100;
const ROLES = { node: 'Node', key: 'Key', join: 'Joins' };

/** `invalid` is the row that an error is about. */
export function tablePart(
  rows: readonly Row[],
  invalid: unknown,
  correct: (rows: Row[]) => void,
): TemplateResult {
  const line = (row: Row, i: number) => {
    const change = (field: keyof Row) => (event: Event) =>
      correct(rows.with(i, { ...row, [field]: typed(event) }));
    const input = (field: 'name' | 'positions', label: string) =>
      html`<input aria-label="${label} in row ${i + 1}" .value=${live(row[field])}
        autocomplete="off" spellcheck="false"
        aria-invalid=${row === invalid} @input=${change(field)} />`;
    const roles = Object.entries(ROLES).map(
      ([role, label]) =>
        html`<option value=${role} .selected=${live(role === row.role)}>${label}</option>`,
    );
    return html`<tr>
      <td><select aria-label="Kind of row ${i + 1}" @change=${change('role')}>${roles}</select></td>
      <td>${input('name', 'Name')}</td><td>${input('positions', 'Positions')}</td>
      <td><button type="button" class="quiet" aria-label="Remove row ${i + 1}"
        @click=${() => correct(rows.toSpliced(i, 1))}>✕</button></td></tr>`;
  };
  return html`<table class="understood"><caption>What was understood. You can correct it.</caption>
    <thead><tr><th>Kind</th><th>Name</th><th>Positions</th>
      <th><span class="unseen">Remove</span></th></tr></thead>
    <tbody>${rows.slice(0, ROWS_MAX).map(line)}</tbody></table>
    ${rows.length > ROWS_MAX ? html`<p class="aside">Correct the other ${rows.length - ROWS_MAX} rows in the text.</p>` : nothing}`;
}

function keyPart({ subject, replicas, afterJoin, explanation }: KeyAnswer): TemplateResult {
  const isMoved = afterJoin && `${afterJoin}` !== `${replicas}`;
  return html`<div><p><b>${subject}: ${replicas.join(', ')}</b>${
    isMoved ? html`<b>, and after the join ${afterJoin.join(', ')}</b>` : nothing
  }</p><p>${explanation.join(' ')}</p></div>`;
}

/** `notes` say what of the text the answer leaves out. */
export function answerPart(
  { n, isNGiven }: Problem,
  { keys, join, line }: Answer,
  notes: readonly string[],
): TemplateResult {
  const assumed = isNGiven
    ? `N\u00a0=\u00a0${n}.`
    : 'N is not given, so the answer names the owner.';
  return html`<section class="stack worked" aria-labelledby="answer" tabindex="-1">
    <h3 id="answer">Answer</h3>
    ${notes.map((note) => html`<p class="caveat">${sign('old')} ${note}</p>`)}
    ${keys[0] || join[0] ? nothing : html`<p>Enter a key’s position under “Key at”.</p>`}
    ${join.length ? html`<p><b>${join.join(' ')}</b></p>` : nothing} ${keys.map(keyPart)}
    ${line.tokens.length <= LINE_TOKENS_MAX ? numberLine(line, true) : nothing}
    <p class="aside">${RULE} ${assumed} ${keys.length ? '◆ marks a key.' : ''}</p></section>`;
}
