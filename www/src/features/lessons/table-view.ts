/** The table of a lesson's step, shown in place of the ring. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { plain, type Table } from '../../state/content/format';
import { toLesson } from '../../state/place';
import { withTerms } from '../../ui/terms';
import type { MakeView } from '../../ui/view';
import styles from './table-view.css?inline';

type Deps = Pick<App, 'ui' | 'guide'>;

/** With more characters than this, the rows become cards on a narrow screen. */
const WORDY = 300;

const lessonLink = ({ ui }: Deps, number: number): TemplateResult =>
  html`<button class="link" @click=${ui.link(toLesson(number))}>Lesson ${number}</button>`;

function table(app: Deps, { columns, rows }: Table): TemplateResult {
  const hasLinks = rows.some(({ lesson }) => lesson);
  const isWordy = rows.flatMap(({ cells }) => cells.map(plain)).join('').length > WORDY;
  const row = ({ cells: [first = '', ...others], lesson }: Table['rows'][number]) =>
    html`<tr role="row"><th scope="row" role="rowheader">${withTerms(app.ui, first)}</th>
      ${others.map((cell) => html`<td role="cell">${withTerms(app.ui, cell)}</td>`)}
      ${
        hasLinks
          ? html`<td role="cell" class="to">${lesson ? lessonLink(app, lesson) : nothing}</td>`
          : nothing
      }</tr>`;
  // The roles survive the change of `display` on a narrow screen.
  return html`<table role="table" class=${isWordy ? 'wordy' : ''}><thead><tr role="row">
    ${columns.map((name) => html`<th scope="col" role="columnheader">${plain(name)}</th>`)}
    ${hasLinks ? html`<th scope="col" role="columnheader" class="to">Taught in</th>` : nothing}
    </tr></thead><tbody>${rows.map(row)}</tbody></table>`;
}

export const view: MakeView = (app) => ({
  styles,
  template() {
    const shown = (app.ui.room?.step ?? app.guide.shown)?.table;
    return html`<section class="step-table whole" aria-label="Table" tabindex="0"
      >${shown ? table(app, shown) : nothing}</section>`;
  },
});
