/** The simulator's header, in Learn, in Explore, and on the pages that cover them. */

import { html, nothing, type TemplateResult } from 'lit';
import { checksSummary } from '../features/checks/checks';
import { askForCode, hostsClasses, resumer } from '../features/classroom/entry';
import { canLearn, isFirstMinute, isLearn } from '../state/layout';
import type { RunView } from '../state/run-store';
import { isShop } from '../state/shop/scenario';
import { openWhiteboard } from '../state/ways';
import { current, header, placeLink, quorumSettings } from '../ui/header';
import { ARTICLE, ARTICLE_TITLE, hasManual, MANUAL, manualLink } from '../ui/manual';
import { sourceLink } from '../ui/repository';
import type { Parts } from './parts';

export function learnHeader(parts: Parts): TemplateResult {
  const { app } = parts;
  const reading = html`${manualLink(ARTICLE, ARTICLE_TITLE)} ${manualLink(MANUAL, 'Manual')}`;
  const join = html`<div class="join"
    ><button class="btn" @click=${askForCode(app)}>Join a class</button></div>`;
  const middle = html`<p><span>How Amazon’s Dynamo, a key-value store, keeps accepting writes while
      machines fail</span> ${hasManual(app.ui) ? reading : nothing} ${sourceLink(app.ui)}</p>
    ${hostsClasses(app) && !app.guide.isLesson ? join : nothing}`;
  return headerWith(parts, middle);
}

export function exploreHeader(parts: Parts, offersLearn: boolean): TemplateResult {
  const { app, menu, views, door } = parts;
  // A class has its own name, and no other scenario to choose.
  const name = app.ui.room?.title;
  const learn = html`<button class="quiet switch" ?disabled=${door.writing !== null}
    title="Show only the ring and the caption" @click=${() => parts.switchLayout('learn')}
    >Learn</button>`;
  const middle = html`<div class="bar" role="toolbar" aria-label="Scenario">
    ${name ? html`<span class="scenario"><b>${name}</b></span>` : menu.button()} ${views.menu()}
    ${app.ui.isPhone ? nothing : settingsButton(parts)}
    <span class="quiet checks" role="group" aria-label="Checks">${checksSummary(app)}</span>
    ${canLearn(app) && offersLearn ? learn : nothing} ${app.ui.isPhone ? nothing : classButton(parts)}</div>`;
  return headerWith(parts, middle, 'top');
}

/** A lesson has this button in its own panel. */
function classButton({ app: { run, ui, guide } }: Parts): TemplateResult | typeof nothing {
  if (!ui.isWhole || ui.room || guide.isLesson || !isShop(run)) return nothing;
  return html`<button class="quiet" title="Let students follow and vote by phone"
    @click=${() => ui.emit('class')}>Class</button>`;
}

export const pageHeader = (parts: Parts): TemplateResult =>
  header({ host: parts.host, middle: nothing, links: places(parts), toggleKeys: parts.toggleKeys });

export const headerWith = (parts: Parts, middle: unknown = nothing, look = ''): TemplateResult =>
  header({ host: parts.host, middle, links: links(parts), toggleKeys: parts.toggleKeys, look });

/** A participant follows the class, and a presenter must stay in the simulator. */
function places({ app, menu, host }: Parts): TemplateResult | typeof nothing {
  const { ui } = app;
  if (ui.room?.title) return nothing;
  const { page, subject } = ui.place;
  const isInCourse = isLearn(app) || ['lesson', 'demonstration'].includes(subject.kind);
  const isOnBoard = !page && subject.kind === 'whiteboard';
  const isExploring = page ? page.kind === 'scenarios' : !isInCourse && !isOnBoard;
  const ring = !page &&
    isExploring &&
    subject.kind === 'shop' && { view: '', draft: null, story: null };
  const resume = resumer(app);
  return html`${resume ? html`<button class="btn" @click=${resume}>Resume class</button>` : nothing}
    <button class="quiet to-course" aria-haspopup="dialog"
      aria-expanded=${menu.page === 'course'} aria-current=${current(!isExploring && !isOnBoard)}
      aria-label="Course: lessons, practice and teaching"
      @click=${ui.link({ page: { kind: 'course' } })}>Course</button>
    <button class="quiet to-whiteboard" aria-current=${current(isOnBoard)}
      @click=${() => openWhiteboard(app)}>Whiteboard</button>
    <button class="quiet to-explore" aria-current=${current(isExploring)}
      @click=${ui.link({ subject: { kind: 'shop' }, layout: 'explore', ...ring })}>Explore</button>
    ${ui.isWhole && !ui.room ? placeLink(host, 'live=shop', 'Live ring', 'quiet to-live') : nothing}`;
}

function links(parts: Parts): TemplateResult {
  const { app, share } = parts;
  const hasRun = !['figure', 'puzzles'].includes(app.ui.place.subject.kind);
  const inspect = html`<button class="quiet switch" @click=${() => parts.switchLayout('explore')}
    title="Show this run on the whiteboard, with every view and the timeline">Inspect</button>`;
  return html`${isLearn(app) && hasRun && !isFirstMinute(app) ? inspect : nothing} ${places(parts)}
    <button class="quiet share" aria-haspopup="dialog" aria-expanded=${share.isOpen}
      title="A link to this moment" @click=${share.toggle}>Share</button>`;
}

const REPAIRS = {
  read_repair: 'read repair',
  hinted_handoff: 'handoff',
  anti_entropy: 'anti-entropy',
};

/** Names the quorum type, and the settings that can cost data or prevent a recovery. */
function modesOf({ snap, settings, versioning }: RunView): string {
  const off = Object.entries(REPAIRS).filter(([name]) => !settings[name as keyof typeof REPAIRS]);
  const repairs = off.length > 1 ? `${off.length} repairs` : off[0]?.[1];
  const modes = [snap?.ring.quorum, versioning === 'last-write-wins' && 'last write wins'];
  if (settings.profile === 'production') modes.push('production');
  return [...modes, repairs && `${repairs} off`].filter(Boolean).join(', ');
}

/** Shows N, R and W, and opens all settings. */
export function settingsButton({ app, settings }: Parts): TemplateResult {
  return html`<div class="setup"><button class="nrw" aria-haspopup="dialog"
    aria-expanded=${settings.isOpen} title="Ring settings" @click=${settings.toggle}
    >${quorumSettings(app.run.snap?.ring, modesOf(app.run))}<i class="caret"></i></button></div>`;
}
