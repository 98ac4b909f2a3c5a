/** The simulator's header: in the course, beside a ring, and on the pages that cover them. */

import { html, nothing, type TemplateResult } from 'lit';
import { askForCode, hostsClasses, resumer } from '../features/classroom/entry';
import { engineOf, type RingPlace } from '../state/engines';
import { isLearn } from '../state/layout';
import { TO_SHOP } from '../state/place';
import { opensCopy, openWhiteboard } from '../state/ways';
import { header } from '../ui/header';
import { ARTICLE, ARTICLE_TITLE, hasManual, MANUAL, manualLink } from '../ui/manual';
import { type PlaceName, placeLinks } from '../ui/places';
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

export const pageHeader = (parts: Parts): TemplateResult =>
  header({ host: parts.host, middle: nothing, links: places(parts), toggleKeys: parts.toggleKeys });

export function headerWith(parts: Parts, middle: unknown = nothing, look = ''): TemplateResult {
  const { host, share, toggleKeys } = parts;
  const links = html`${places(parts)}
    <button class="quiet share" aria-haspopup="dialog" aria-expanded=${share.isOpen}
      title="A link to this moment" @click=${share.toggle}>Share</button>`;
  return header({ host, middle, links, toggleKeys, look });
}

export function shownPlace({ app, modes }: Parts): PlaceName {
  const { page, subject } = app.ui.place;
  const isInCourse = page || isLearn(app) || ['lesson', 'demonstration'].includes(subject.kind);
  if (isInCourse) return 'course';
  // Until the shop's run has opened, the mode is that of the last run.
  return subject.kind === 'shop' ? 'shop' : (modes.active.place ?? 'course');
}

/** A participant follows the class. A presenter and an embedded element stay in the simulator. */
function places(parts: Parts): TemplateResult | typeof nothing {
  const { app, host } = parts;
  const { ui } = app;
  if (ui.room?.title) return nothing;
  const shown = shownPlace(parts);
  const isSimulated = (place: RingPlace): boolean =>
    !ui.isWhole || Boolean(ui.room) || place === shown || engineOf(place) === 'simulated';
  const toRing = shown === 'shop' && { view: '', draft: null, story: null };
  const resume = resumer(app);
  return html`${resume ? html`<button class="btn" @click=${resume}>Resume class</button>` : nothing}
    ${placeLinks(host, shown, {
      course: ui.link({ page: { kind: 'course' } }),
      whiteboard: (opensCopy(app) || isSimulated('whiteboard')) && (() => openWhiteboard(app)),
      shop: isSimulated('shop') && ui.link({ ...TO_SHOP, ...toRing }),
    })}`;
}
