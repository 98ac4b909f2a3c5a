/** The course map and the gallery of scenarios. One search covers both. */

import { html, nothing, type TemplateResult } from 'lit';
import { count } from '../../state/text';
import type { UiState } from '../../state/ui-state';
import { ARTICLE, ARTICLE_TITLE, hasManual } from '../../ui/manual';
import { storageWarning } from '../../ui/storage-warning';
import { emblem } from './emblem';
import { card, type Group, search } from './entry';
import type { Course } from './lessons';

export interface Contents {
  course: Course;
  teaching: Group;
  /** Puzzles, the lab, tools and the like, below the units. */
  beyond: readonly Group[];
  /** The gallery. */
  topics: readonly Group[];
}

/** The three ways in: read, study and teach. */
function paths(ui: UiState, { course, teaching }: Contents): TemplateResult {
  const { summary, path, next, missed } = course;
  const article = html`<section class="group"><h3>Read</h3>
    <p>“${ARTICLE_TITLE}” has the whole design on one page, with figures to work by hand.</p>
    <a class="btn" href=${ARTICLE}>Read the article</a></section>`;
  const revise = html`<button class="btn" @click=${ui.link({ page: { kind: 'revise' } })}
    >${missed ? `Revise ${count(missed, 'question')}` : 'What to revise'}</button>`;
  return html`<div class="ways-in">${hasManual(ui) ? article : nothing}
    <section class="group"><h3>Study</h3><p><span>${summary}</span>. ${path}</p>
      ${next ? html`<button class="go" @click=${next.open}>${next.name}</button>` : nothing}
      <div class="exercises"><button class="btn" @click=${ui.link({ page: { kind: 'practice', name: '' } })}
        >Practice</button> ${missed || !next ? revise : nothing}</div></section>
    ${card(teaching, { isCompact: true })}</div>`;
}

function progressWarning(ui: UiState, { isStarted }: Course): TemplateResult | typeof nothing {
  const warning = isStarted && storageWarning();
  if (!warning) return nothing;
  const open = ui.link({ page: { kind: 'practice', name: 'progress' } });
  return html`<p>${warning} <button class="link" @click=${open}>Save it as a file</button></p>`;
}

export function courseMap(
  ui: UiState,
  contents: Contents,
  fold: { isOpen: boolean },
): TemplateResult {
  const { course, beyond } = contents;
  const cards = course.units.map((unit, i) => card(unit, { isCompact: true, picture: emblem(i) }));
  const toggled = ({ target }: Event) => {
    fold.isOpen = (target as HTMLDetailsElement).open;
  };
  return html`${paths(ui, contents)} ${progressWarning(ui, course)}
    <div class="units">${cards}</div>
    <details class="map-tools" .open=${fold.isOpen} @toggle=${toggled}>
      <summary>Figures, puzzles and tools</summary>
      <div class="beyond">${beyond.map((group) => card(group, { isCompact: true }))}</div></details>`;
}

export const gallery = (topics: readonly Group[]): TemplateResult =>
  html`<div class="topics">${topics.map((topic) => card(topic))}</div>`;

/** Returns the groups that match, with those of the open page first. */
export function matches(contents: Contents, query: string, isGallery: boolean): Group[] {
  const { course, teaching, beyond, topics } = contents;
  const lessons = { name: 'Lessons', entries: course.units.flatMap(({ entries }) => entries) };
  return search(
    isGallery
      ? [...topics, lessons, teaching, ...beyond]
      : [lessons, teaching, ...beyond, ...topics],
    query,
  );
}
