/** The line below a lesson's ring: its settings, the invitation to a what-if, and Pause. */

import { html, nothing, type TemplateResult } from 'lit';
import { settingsNote } from '../../state/content/settings-note';
import { isAnimated, isMoving, toggleAnimation } from '../../state/ways';
import { newMarks } from './new-marks';
import type { Deps } from './panel';

const INVITATION = 'What if? Click a node to kill it.';
const TRIED_KEY = 'dynamo-playground.what-if';

/** The pages on which the visitor has taken a detour. */
const tried = new WeakSet<Deps['ui']>();

/** A whole page also remembers that for later visits. */
function hasTriedWhatIf({ ui, guide }: Deps): boolean {
  if (tried.has(ui)) return true;
  if (guide.detour) tried.add(ui);
  try {
    if (ui.isWhole && guide.detour) localStorage.setItem(TRIED_KEY, 'tried');
    if (ui.isWhole && localStorage.getItem(TRIED_KEY)) tried.add(ui);
  } catch {
    // Storage is unavailable, so the invitation returns with the next visit.
  }
  return tried.has(ui);
}

function invitation(app: Deps): TemplateResult | typeof nothing {
  const { ui, guide } = app;
  const isPossible =
    (ui.view || 'ring') === 'ring' && !guide.step?.do && guide.leadsAside({ crash: { node: '' } });
  if (hasTriedWhatIf(app) || !isPossible || guide.isPresented) return nothing;
  return html`<span class="invitation">${INVITATION}</span>`;
}

function pause(app: Deps): TemplateResult | typeof nothing {
  const { guide, playback } = app;
  const isPlaying = isMoving(playback);
  // The request form has a Play button, and so do some tasks' controls.
  const isTaskRunning =
    guide.phase === 'task' &&
    (isPlaying || guide.attempt?.hasActed) &&
    guide.step?.do?.controls?.every(({ action }) => action !== 'pause');
  if (!isAnimated(guide) && !isTaskRunning) return nothing;
  // A task's controls keep the focus for the next move, and a presenter's Space goes on.
  return html`<button class="quiet" ?data-pause=${!isTaskRunning && !guide.isPresented}
    @click=${() => toggleAnimation(app)}>${isPlaying ? 'Pause' : 'Continue'}</button>`;
}

/** `skipped` is the note about idle time. */
export function ringLine(app: Deps, skipped: TemplateResult): TemplateResult {
  const { steps, at, step, shown, isIntro } = app.guide;
  // The screens before a change of settings lead up to it.
  const isEarly = isIntro && step?.with !== undefined;
  const settings = shown?.table || isEarly ? '' : settingsNote(steps, at);
  return html`<div class="lesson-time"><b>${settings && `This run: ${settings}`}</b>
    ${newMarks(app)} ${invitation(app)}${skipped} ${pause(app)}</div>`;
}
