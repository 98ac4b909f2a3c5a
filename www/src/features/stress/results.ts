/** The figures of each run, beside Jepsen's. */

import { html, type TemplateResult } from 'lit';
import { EXPERIMENTS, type Experiment, JEPSEN_URL } from './experiments';
import type { Run } from './run';
import { percentOf } from './words';

function cells(run: Run | undefined): TemplateResult {
  if (!run?.test) return html`<td class="absent">not run</td><td></td><td></td>`;
  const { acknowledged, failed, unknown, lost } = run.test.figures;
  const share = lost === null ? '?' : percentOf(lost, acknowledged);
  const look = lost === null ? 'absent' : lost > 0 ? 'lost' : 'kept';
  return html`<td>${acknowledged}</td><td>${failed + unknown}</td><td class=${look}>${share}</td>`;
}

/** `show` is absent while a run is in progress. */
export function results(
  runs: ReadonlyMap<Experiment, Run>,
  shown: Run,
  show: ((run: Run) => void) | undefined,
): TemplateResult {
  const row = (experiment: Experiment): TemplateResult => {
    const run = runs.get(experiment);
    const name =
      show && run?.test
        ? html`<button aria-pressed=${run === shown} @click=${() => show(run)}
            >${experiment.name}</button>`
        : html`<span>${experiment.name}</span>`;
    return html`<tr class=${experiment === shown.experiment ? 'shown' : ''}>
      <th scope="row">${name}</th>${cells(run)}<td>${experiment.jepsen}</td></tr>`;
  };
  return html`<table><thead><tr><th scope="col">When versions conflict</th>
      <th scope="col">acknow&shy;ledged</th><th scope="col">not acknow&shy;ledged</th>
      <th scope="col">lost</th><th scope="col">lost by Riak</th></tr></thead>
    <tbody>${EXPERIMENTS.map(row)}</tbody></table>
    <p class="source">Riak’s figures are from
      <a href=${JEPSEN_URL} target="_blank" rel="noopener">Kyle Kingsbury’s Jepsen test (2013)</a>,
      with 2,000 writes. The share depends on the clients’ pace and the partition’s length, which
      differ here. Also, our strict quorum refuses a write at once if it suspects too many
      replicas; in Riak, such failed writes could still replace the set.</p>`;
}
