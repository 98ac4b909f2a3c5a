/** The table of designs. */

import { html, nothing, type TemplateResult } from 'lit';
import { columnsOf, type Metric } from './metrics';
import type { Trial } from './replay';

export interface TableRow {
  name: string;
  detail: string;
  isThisRun: boolean;
  /** A string says why the design cannot run. Undefined until its replay has ended. */
  result: Trial | string | undefined;
  actions?: unknown;
}

function cell(metric: Metric, trial: Trial | undefined, all: readonly Trial[]): TemplateResult {
  const { value, text, detail, parts } = trial
    ? metric.cellOf(trial)
    : { value: 0, text: '…', detail: '' };
  const most = Math.max(metric.scale, ...all.map((other) => metric.cellOf(other).value || 0));
  const width = value > 0 ? `max(3px, ${((100 * value) / most).toFixed(1)}%)` : '0';
  return html`<td class="${metric.look} ${value > 0 ? '' : 'is-zero'}"><b>${text}</b>
    <small title=${parts ? detail : nothing}>${parts?.join('\n') ?? detail}</small><i .style=${`width:${width}`}></i></td>`;
}

function afterLoss(trials: readonly Trial[]): TemplateResult | typeof nothing {
  const counts = trials.map(({ outcomes }) => outcomes.reads_after_loss);
  if (!counts.some(Boolean)) return nothing;
  return html`<p class="replayed footnote">Stale reads that lacked only lost writes, row by row:
    ${counts.join(', ')}.</p>`;
}

export function designTable(rows: readonly TableRow[]): TemplateResult {
  const trials = rows.flatMap(({ result }) => (typeof result === 'object' ? result : []));
  const columns = columnsOf(trials);
  const hasActions = rows.some(({ actions }) => actions);
  const row = ({ name, detail, isThisRun, result, actions }: TableRow) =>
    html`<tr class=${isThisRun ? 'this-run' : ''}>
      <th scope="row">${name}${isThisRun ? ' (this run)' : ''} <small>${detail}</small></th>
      ${
        typeof result === 'string'
          ? html`<td class="rejected" colspan=${columns.length}>It cannot run here. ${result}</td>`
          : columns.map((metric) => cell(metric, result, trials))
      }
      ${hasActions ? html`<td class="row-actions">${actions}</td>` : nothing}</tr>`;
  return html`<table aria-label="Designs" .style=${`--columns:${columns.length}`}>
    <thead><tr><th scope="col"><span class="unseen">Design</span></th>
      ${columns.map(({ title, meaning }) => html`<th scope="col">${title} <small>${meaning}</small></th>`)}
      ${hasActions ? html`<th scope="col" class="row-actions"><span class="unseen">Actions</span></th>` : nothing}
    </tr></thead><tbody>${rows.map(row)}</tbody></table>${afterLoss(trials)}`;
}
