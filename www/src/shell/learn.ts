/** The Learn mode: the ring, and a lesson's step or one caption. */

import { html, nothing, type TemplateResult } from 'lit';
import { guidePanel, lineBelowRing, taskButtons, taskControls } from '../features/lessons/panel';
import { RING_TOOLS } from '../features/ring/tools';
import type { App } from '../state/app';
import { isFirstMinute, isLearn } from '../state/layout';
import { ALL_OFFERS, type Offers } from '../state/offers';
import { duration } from '../state/text';
import { isAnimated, pressNext } from '../state/ways';
import type { Mode } from '../ui/mode';
import { lineNow } from './guide';
import { learnHeader } from './header';
import type { Parts } from './parts';

/** Shorter jumps in time are not worth a mention. */
const NOTABLE_SKIP_MS = 1000;

/** Returns what the present layout offers. A lesson has controls only on the first screen of a task. */
export function layoutOffers(app: Pick<App, 'run' | 'ui' | 'guide'>): Offers {
  if (!isLearn(app)) return ALL_OFFERS;
  const { isLesson, step, screen, detour } = app.guide;
  const plain = { detail: false, inspector: false, timeline: false };
  if (isFirstMinute(app) && !isLesson) return { ...plain, leader: 'tour', controls: false };
  if (!isLesson) return { ...plain, controls: app.ui.areControlsOpen };
  const isTask = step?.do !== undefined && screen === 0 && !detour;
  return { ...plain, leader: 'lesson', controls: isTask };
}

export function learnMode(parts: Parts): Mode {
  const { app, firstMinute, host } = parts;
  // On a phone the page scrolls, and each screen begins with its text.
  let shown = app.guide.shown?.say;
  let { step } = app.guide;
  app.ui.on('change', () => {
    const isNew = step !== app.guide.step || shown !== app.guide.shown?.say;
    if (isNew && isLearn(app)) host.scrollTop = 0;
    step = app.guide.step;
    shown = app.guide.shown?.say;
  });
  return {
    get isActive() {
      return isLearn(app);
    },
    get isNarrated() {
      return isFirstMinute(app);
    },
    offers: () => layoutOffers(app),
    clicker: () => ({
      next: isFirstMinute(app) ? firstMinute.next : () => app.ui.guard(pressNext(app)),
    }),
    shortcut: ({ key, onButton, typing }) =>
      isFirstMinute(app) && key === ' ' && !onButton && !typing ? firstMinute.toggle : null,
    screen: () => ({
      look: 'learn',
      header: () => (app.ui.guideExit ? nothing : learnHeader(parts)),
      guide: () => learnLesson(parts),
      controls: () => learnFooter(parts),
    }),
  };
}

function learnLesson(parts: Parts): TemplateResult | typeof nothing {
  const { app, views } = parts;
  if (!app.guide.isLesson) return nothing;
  return html`<aside class="guide" aria-label="Guide" tabindex="0"
    >${guidePanel(app, app.ui.isPhone ? controls(parts) : nothing)}
    ${app.guide.isPresented ? nothing : views.aside()}</aside>`;
}

/** Everything below the view. */
function learnFooter(parts: Parts): TemplateResult | typeof nothing {
  const { app, firstMinute } = parts;
  if (app.run.fatal || parts.views.keys) return nothing;
  if (!app.run.snap) return html`<div class="narration"><p class="caption">Loading…</p></div>`;
  const silence = app.playback.beats.silence || app.idle.skipped_ms;
  const skip = `Skipping ${duration(Math.round(silence))} of idle time`;
  const isSkipping = silence >= NOTABLE_SKIP_MS;
  const later = html`<small class="skipped-time ${isSkipping ? 'is-skipping' : ''}"
    >${isSkipping ? skip : ''}</small>`;
  if (app.guide.isLesson) {
    return html`${lineBelowRing(app, later)}
      ${app.ui.isPhone ? nothing : controls(parts)}`;
  }
  return html`${controls(parts)}<div class="narration">
    ${later}
    ${isFirstMinute(app) ? firstMinute.template() : transport(parts)}</div>`;
}

function controls(parts: Parts): TemplateResult | typeof nothing {
  const { guide } = parts.app;
  if (!parts.app.ui.offers().controls) return nothing;
  const own = taskControls(parts.app);
  if (own) return own;
  return html`<div class="controls">${parts.modes.whiteboard.requestForm()}
    ${guide.isLesson && !isAnimated(guide) ? playButton(parts) : nothing}</div>
    ${parts.tools.template(RING_TOOLS)}`;
}

const playButton = ({ time }: Parts): TemplateResult =>
  html`<button class="quiet" @click=${() => time.toggle()}
    >${time.isPlaying ? 'Pause' : 'Play'}</button>`;

/** The caption and buttons of a scenario that is not a lesson. */
function transport(parts: Parts): TemplateResult {
  const { app } = parts;
  const { ui, guide, playback } = app;
  const toggleControls = () => {
    ui.areControlsOpen = !ui.areControlsOpen;
    ui.changed();
  };
  const hasTasks = guide.isOpen && guide.isList;
  const caption = (!hasTasks && playback.sentence()) || lineNow(app);
  const backToRing = html`<button class="quiet" @click=${() => ui.showView('')}>Ring</button>`;
  const next = () => ui.guard(guide.isOpen && !hasTasks ? guide.start() : pressNext(app));
  return html`<p class="caption" data-testid="caption">${caption}</p>
    <div class="buttons">
      ${ui.view && ui.view !== 'ring' ? backToRing : nothing}
      <button class="quiet" aria-expanded=${ui.areControlsOpen} @click=${toggleControls}
        >Controls</button>
      ${hasTasks ? taskButtons(app, 'quiet') : nothing} ${playButton(parts)}
      <button class="go" @click=${next}>Next</button>
    </div>`;
}
