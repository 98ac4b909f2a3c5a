/** The futures that were left, each in a lane of its own below the run in view, and other runs. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import type { Branch } from '../../state/branches';
import type { KeptRun } from '../../state/runs';
import { seconds } from '../../state/text';
import type { TimeWindow } from './lanes';

type Deps = Pick<App, 'ui' | 'past'>;

/** From here on a lane has more room for its name on the left. */
const LATE = 0.6;

/** `window` is the time that the lanes above show. */
export function branches(app: Deps, window: TimeWindow): TemplateResult | typeof nothing {
  const { past } = app;
  if (!rowsOf(app)) return nothing;
  const { futures, others } = past.branches;
  const back = (run: KeptRun) => past.return(run).catch(app.ui.say);
  return html`<div class="runs" role="group" aria-label="Earlier runs">${futures.map(
    (one, i) => html`<div class="rn" aria-hidden="true">${i ? nothing : 'branches'}</div>
      ${lane(one, window, () => back(one.run))}`,
  )}${
    others.length
      ? html`<div class="rn" aria-hidden="true">back to</div><div class="elsewhere">${others.map(
          ({ run, name }) => html`<button class="quiet" @click=${() => back(run)}
            title="Return to this run at ${seconds(run.at_ms)} s">${name}</button>`,
        )}</div>`
      : nothing
  }</div>`;
}

function lane(
  { from_ms, to_ms, name }: Branch,
  window: TimeWindow,
  back: () => void,
): TemplateResult {
  const share = (ms: number) => Math.max(0, Math.min(1, (ms - window.from) / window.span));
  const [from, to] = [share(from_ms), share(to_ms)];
  const percent = (part: number) => `${(part * 100).toFixed(2)}%`;
  const long = percent(Math.max(to - from, 0.004));
  const place = `--from:${percent(from)};--long:${long}`;
  return html`<button class="branch ${from > LATE ? 'late' : ''}" .style=${place} @click=${back}
    title="Switch to this branch, from ${seconds(from_ms)} to ${seconds(to_ms)} s"
    ><i></i><span>${name}</span></button>`;
}

/** How many rows they take. */
export function rowsOf(app: Deps): number {
  const { futures, others } = app.past.branches;
  return futures.length + (others.length ? 1 : 0);
}
