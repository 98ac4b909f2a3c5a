/** The table of designs. */

import { html, nothing, type TemplateResult } from 'lit';
import { colourOf, markIcon } from '../../ui/marks';
import type { Cell, Metric } from './metrics';
import type { Trial } from './replay';

export interface TableRow {
  name: string;
  detail: string;
  isThisRun: boolean;
  /** Set if the user has added it. */
  added?: number;
  /** A string says why the design cannot run. Undefined until its replay has ended. */
  result: Trial | string | undefined;
  actions?: unknown;
}

const lookOf = ({ mark }: Metric): string => (mark ? colourOf(mark) : '');

const heading = (metric: Metric): TemplateResult =>
  html`<th scope="col" class=${lookOf(metric)}>${metric.mark && markIcon(metric.mark)} ${metric.title}
    <small>${metric.meaning}</small></th>`;

function cell(metric: Metric, trial: Trial | undefined, all: readonly Trial[]): TemplateResult {
  const { value, text, detail, note, fill }: Cell = trial
    ? metric.cellOf(trial)
    : { value: 0, text: '…', detail: '' };
  const most = Math.max(metric.scale, ...all.map((other) => metric.cellOf(other).value || 0));
  const length = fill ?? value / most;
  const width = length > 0 ? `max(3px, ${(100 * length).toFixed(1)}%)` : '0';
  return html`<td class="${lookOf(metric)} ${length > 0 ? '' : 'is-zero'}" title=${detail || nothing}><b>${text}</b>
    <small>${note}</small><i .style=${`width:${width}`}></i></td>`;
}

export function designTable(rows: readonly TableRow[], columns: readonly Metric[]): TemplateResult {
  const trials = rows.flatMap(({ result }) => (typeof result === 'object' ? result : []));
  const hasActions = rows.some(({ actions }) => actions);
  const row = ({ name, detail, isThisRun, added, result, actions }: TableRow) =>
    html`<tr class=${isThisRun ? 'this-run' : added === undefined ? '' : 'added'}>
      <th scope="row">${name}${isThisRun ? ' (this run)' : ''}${added === undefined ? '' : ' (yours)'} <small>${detail}</small></th>
      ${
        typeof result === 'string'
          ? html`<td class="rejected" colspan=${columns.length}>It cannot run here. ${result}</td>`
          : columns.map((metric) => cell(metric, result, trials))
      }
      ${hasActions ? html`<td class="row-actions">${actions}</td>` : nothing}</tr>`;
  return html`<table aria-label="Designs" .style=${`--columns:${columns.length}`}>
    <thead><tr><th scope="col"><span class="unseen">Design</span></th>
      ${columns.map(heading)}
      ${hasActions ? html`<th scope="col" class="row-actions"><span class="unseen">Actions</span></th>` : nothing}
    </tr></thead><tbody>${rows.map(row)}</tbody></table>`;
}
