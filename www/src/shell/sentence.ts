/** The one sentence below the stage: what to try first, then what happens. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../state/app';
import { captionEvents } from '../state/caption';
import { toDo } from '../state/guide/todo';
import { isFirst, toTry } from '../state/prompt';
import { duration } from '../state/text';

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
  const { snap, isScripted, fatal } = app.run;
  if (!snap && !fatal) return html`<p class="say">Loading…</p>`;
  // A phone's guide is a tab away: until something is put the sentence says what comes next.
  const isAway = isPhone && !isScripted && !snap?.ops.length;
  const next = isAway ? toDo(app.guide).half : '';
  const first = !instead && isFirst(app);
  const { text } = app.playback.beats;
  const silence = app.playback.beats.silence || app.idle.skipped_ms;
  return html`<p class="say" data-testid="sentence" ?hidden=${first && isTold}>
    ${first ? toTry(app) : instead || text || next || app.playback.sentence(captionEvents(app))}${
      silence ? html`<small class="silence">${quiet(silence)}</small>` : nothing
    }</p>`;
}
