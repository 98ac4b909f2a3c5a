/** The one sentence below the stage: what to try first, then what happens. */

import { html, nothing, type TemplateResult } from 'lit';
import { standingOf } from '../features/tab-node/guide';
import type { App } from '../state/app';
import { duration } from '../state/text';

const FIRST_REAL = 'Put something here, and get it through another node.';

/** Nobody has acted yet: the page says what to try. */
export const isFirst = (app: App): boolean => !app.acted && !app.fatal && app.snap !== null;

/** The guide's first task; in a real ring, how this node stands. */
export function toTry(app: App): string {
  const { link, real, progress } = app;
  const [text = ''] = progress.texts;
  if (!link) return /[.?]$/.test(text) ? text : `${text}.`;
  return real && real.standing !== 'member' ? standingOf(app, real) : FIRST_REAL;
}

/** Silence passes quickly, and says how long it was. */
const quiet = (ms: number): string => `… ${duration(Math.round(ms))} pass …`;

/**
 * `isTold` when the view itself already says what to try. `instead` is said in the place of all
 * else.
 */
export function sentence(
  app: App,
  isPhone: boolean,
  isTold: boolean,
  instead = '',
): TemplateResult {
  const { snap, progress, isScripted } = app;
  // A phone's guide is a tab away: until something is put the sentence says what comes next.
  const isAway = isPhone && !isScripted && !snap?.ops.length;
  const next = isAway ? progress.half : '';
  const first = !instead && isFirst(app);
  const { silence, text } = app.beats;
  return html`<p class="say" data-testid="sentence" ?hidden=${first && isTold}>
    ${first ? toTry(app) : instead || text || next || app.sentence()}${
      silence ? html`<small class="silence">${quiet(silence)}</small>` : nothing
    }</p>`;
}
