/** The top bar: which world this is, and how its checks stand. */

import { html, type nothing, type TemplateResult } from 'lit';

import { tallyOf } from '../features/checks/checks';
import type { App } from '../state/app';
import { reseeded } from '../state/content/scenarios';
import { sign } from '../ui/sign';

/** Opens all scenarios. */
interface Menu {
  button(): TemplateResult;
}

/** What opens under a button. */
interface Panel {
  isOpen: boolean;
  toggle(): void;
}

export interface TopActions {
  toggleKeys(): void;
  settings: Panel;
  /** Null where it has no room here. */
  share: Panel | null;
  menu: Menu;
  /** The links to other modes, if they fit here. */
  modes: TemplateResult | typeof nothing;
  /** The views' tabs, where they have room here. */
  tabs: TemplateResult | typeof nothing;
}

const MARK = html`<svg class="mark" viewBox="0 0 22 22" aria-hidden="true">
  <circle cx="11" cy="11" r="8.5" fill="none" stroke="currentColor" stroke-width="3"
    stroke-dasharray="7.4 1.5" /></svg>`;

const RELOAD = html`<svg viewBox="0 0 16 16" aria-hidden="true">
  <path d="M13 8a5 5 0 1 1-1.6-3.7M13 1.8v3h-3" fill="none" stroke="currentColor"
    stroke-width="1.5" /></svg>`;

/** A class has its own name, and nothing else to choose. */
function scenario(app: App, menu: Menu): TemplateResult {
  const name = app.ui.room?.title;
  return name ? html`<span class="scenario"><b>${name}</b></span>` : menu.button();
}

/** N, R and W as they are; what opens is all that a ring can be made with. */
function numbers(app: App, settings: Panel): TemplateResult {
  const ring = app.run.snap?.ring;
  const one = (name: 'n' | 'r' | 'w') =>
    html`<span class="k">${name.toUpperCase()}</span> <b>${ring?.[name] ?? ''}</b> `;
  return html`<button class="nrw" aria-haspopup="dialog" aria-expanded=${settings.isOpen}
    title="Ring settings" @click=${settings.toggle}><span class="unseen">Settings: </span
    >${one('n')}${one('r')}${one('w')}<em>${ring?.quorum ?? ''}</em><i class="caret"></i></button>`;
}

/** Seed and quorum: on a phone they stand in the guide, elsewhere at the top. */
export function setup(app: App, settings: Panel): TemplateResult {
  const reseed = async () => {
    try {
      const seed = await app.session.ask('seed', {});
      await app.actions.load(reseeded(app.run.source, seed));
    } catch (error) {
      app.ui.say(error);
    }
  };
  return html`<div class="setup">
    <span class="seed"><span class="k">seed</span> <code>${app.run.snap?.ring.seed || 'none'}</code>
      <button class="icon" aria-label="New seed" title="New seed" @click=${reseed}>${RELOAD}
      </button></span>
    ${numbers(app, settings)}
  </div>`;
}

export const shareButton = (share: Panel, look: 'quiet' | 'btn'): TemplateResult =>
  html`<button class="${look} share" aria-haspopup="dialog" aria-expanded=${share.isOpen}
    title="A link to this moment" @click=${share.toggle}>Share</button>`;

/** A figure whose sign says what it counts; whoever does not see the sign hears the word. */
const figure = (kind: 'ok' | 'wait' | 'count', n: number, word: string): TemplateResult =>
  html`${sign(kind)}<span class="n">${n}<span class="unseen"> ${word}</span></span>`;

export function checksSummary(app: App): TemplateResult {
  if (app.run.fatal) return html`Checks ${sign('bad')}<span class="n">stopped</span>`;
  const tally = tallyOf(app);
  if (tally.bad) return html`Checks ${sign('bad')}<span class="n">${tally.bad} failed</span>`;
  if (tally.excused)
    return html`Checks ${sign('old')}<span class="n">${tally.excused} not met</span>`;
  if (!tally.ok && !tally.wait)
    return html`Checks ${sign('off')}<span class="n">none run yet</span>`;
  return html`Checks ${figure('ok', tally.ok, 'hold')} ${figure('wait', tally.wait, 'waiting')}
    ${figure('count', tally.counted, 'counted')}`;
}

export function top(app: App, phone: boolean, actions: TopActions): TemplateResult {
  return html`<header class="top"><h1 class="unseen">Dynamo playground</h1>
    <div class="bar" role="toolbar" aria-label="Scenario">
      <div class="brand">${MARK}${scenario(app, actions.menu)}</div>
      ${actions.tabs}
      ${phone ? '' : setup(app, actions.settings)}
      <div class="acts">
        <span class="quiet checks" role="group" aria-label="Checks">${checksSummary(app)}</span>
        ${actions.share ? shareButton(actions.share, 'quiet') : ''}
        ${actions.modes}
      <button class="icon" aria-label="Keyboard shortcuts" title="Keyboard shortcuts and theme"
          @click=${actions.toggleKeys}>?</button>
      </div>
    </div></header>`;
}
