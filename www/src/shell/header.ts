/** The simulator's header, in Learn and in Explore. */

import { html, nothing, type TemplateResult } from 'lit';
import { checksSummary } from '../features/checks/checks';
import { askForCode, hostsClasses } from '../features/classroom/entry';
import { canLearn, isFirstMinute, isLearn } from '../state/layout';
import type { RunView } from '../state/run-store';
import { isShop, openShop } from '../state/shop';
import { current, header, placeLink } from '../ui/header';
import { ARTICLE, hasManual, MANUAL, manualLink } from '../ui/manual';
import type { Parts } from './parts';

export function learnHeader(parts: Parts): TemplateResult {
  const { app, toggleKeys } = parts;
  const reading = html`${manualLink(ARTICLE, 'Article')} ${manualLink(MANUAL, 'Manual')}`;
  const join = html`<div class="join"
    ><button class="btn" @click=${askForCode(app)}>Join a class</button></div>`;
  const middle = html`<p><span>How Amazon’s Dynamo, a key-value store, keeps accepting writes while
      machines fail</span> ${hasManual(app.ui) ? reading : nothing}</p>
    ${hostsClasses(app) && !app.guide.isLesson ? join : nothing}`;
  return header({ middle, links: links(parts), toggleKeys });
}

export function exploreHeader(parts: Parts): TemplateResult {
  const { app, menu, views, door, toggleKeys } = parts;
  // A class has its own name, and no other scenario to choose.
  const name = app.ui.room?.title;
  const learn = html`<button class="quiet switch" ?disabled=${door.writing !== null}
    title="Show only the ring and the caption" @click=${() => parts.switchLayout('learn')}
    >Learn</button>`;
  const middle = html`<div class="bar" role="toolbar" aria-label="Scenario">
    ${name ? html`<span class="scenario"><b>${name}</b></span>` : menu.button()} ${views.menu()}
    ${app.ui.isPhone ? nothing : settingsButton(parts)}
    <span class="quiet checks" role="group" aria-label="Checks">${checksSummary(app)}</span>
    ${canLearn(app) && !isShop(app.run) ? learn : nothing}</div>`;
  return header({ middle, links: links(parts), toggleKeys, look: 'top' });
}

function links(parts: Parts): TemplateResult {
  const { app, menu, share, host } = parts;
  const isExploring = !isLearn(app);
  const explore = () => {
    app.ui.showView('');
    if (isExploring && isShop(app.run)) return;
    app.ui.guard(app.session.settled().then(() => openShop(app)));
  };
  const inspect = html`<button class="quiet switch" @click=${() => parts.switchLayout('explore')}
    title="Show this run with the inspector, every view and the timeline">Inspect</button>`;
  const places = html`<button class="quiet to-course" aria-haspopup="dialog"
      aria-expanded=${menu.page === 'course'} aria-current=${current(!isExploring)}
      aria-label="Course: lessons, puzzles and the lab" @click=${() => menu.show('course')}
      >Course</button>
    <button class="quiet" aria-current=${current(isExploring)} @click=${explore}
      ?disabled=${parts.door.writing !== null}>Explore</button>
    ${app.ui.isWhole ? placeLink(host, 'live', 'Live ring') : nothing}`;
  return html`${isExploring || isFirstMinute(app) ? nothing : inspect}
    ${canLearn(app) ? places : nothing}
    <button class="quiet share" aria-haspopup="dialog" aria-expanded=${share.isOpen}
      title="A link to this moment" @click=${share.toggle}>Share</button>`;
}

const REPAIRS = {
  read_repair: 'read repair',
  hinted_handoff: 'handoff',
  anti_entropy: 'anti-entropy',
};

/** Names the quorum type, and the settings that can cost data or prevent a recovery. */
function modesOf({ snap, source, versioning }: RunView): string {
  const off = Object.entries(REPAIRS).filter(([name]) => source.config?.[name] === false);
  const repairs = off.length > 1 ? `${off.length} repairs` : off[0]?.[1];
  const modes = [snap?.ring.quorum, versioning === 'last-write-wins' && 'last write wins'];
  return [...modes, repairs && `${repairs} off`].filter(Boolean).join(', ');
}

/** Shows N, R and W, and opens all settings. */
export function settingsButton({ app, settings }: Parts): TemplateResult {
  const ring = app.run.snap?.ring;
  const one = (name: 'n' | 'r' | 'w') =>
    html`<span class="k">${name.toUpperCase()}</span> <b>${ring?.[name] ?? ''}</b> `;
  return html`<div class="setup"><button class="nrw" aria-haspopup="dialog"
    aria-expanded=${settings.isOpen} title="Ring settings" @click=${settings.toggle}
    ><span class="unseen">Settings: </span>${one('n')}${one('r')}${one('w')}<em
    >${modesOf(app.run)}</em><i class="caret"></i></button></div>`;
}
