/** Converts between a place and the parameters of an address, which the element's attributes share. */

import type { App } from '../../state/app';
import type { Step } from '../../state/content/format';
import { splitTitle } from '../../state/content/scenarios';
import { screensOf } from '../../state/content/screens';
import { type Subject, WHITEBOARD } from '../../state/content/subject';
import { isLayoutName } from '../../state/layout';
import { slideOfLecture } from '../../state/lecture-place';
import {
  type Destination,
  type LayoutName,
  type Page,
  type Place,
  SLIDE_NAMES,
} from '../../state/place';
import { VIEWS } from '../views';

/** The parameters that say what is open. docs/reference/addresses.md describes them. */
export const PLACE_PARAMETERS = [
  'explore',
  'whiteboard',
  'demonstration',
  'scenario',
  'lesson',
  'step',
  'screen',
  'slide',
  'puzzle',
  'view',
  'editor',
  'lab',
  'practice',
  'question',
  'watch',
  'course',
  'scenarios',
  'revise',
] as const;

export type Params = { [Name in (typeof PLACE_PARAMETERS)[number] | 'layout']?: string | null };

export const paramsIn = (query: string): Params => Object.fromEntries(new URLSearchParams(query));

/** A flag counts with any value, even an empty one. */
const isSet = (value: unknown): value is string => typeof value === 'string';

/** Returns the subject that a view is by itself, if it does not show the run. */
export function subjectOfView(view?: string | null): Subject | undefined {
  if (view === 'puzzles') return { kind: 'puzzles' };
  const row = VIEWS.find(({ id }) => id === view);
  return row?.isFigure ? { kind: 'figure', id: row.id } : undefined;
}

function subjectIn(params: Params): Subject | undefined {
  for (const kind of ['lesson', 'puzzle', 'scenario'] as const) {
    const id = params[kind]?.trim();
    if (id) return { kind, id };
  }
  if (isSet(params.whiteboard)) return WHITEBOARD;
  if (isSet(params.demonstration)) return { kind: 'demonstration' };
  return isSet(params.explore) ? { kind: 'shop' } : undefined;
}

function pageIn(params: Params): Page | undefined {
  const { lab, practice, question, watch, course, scenarios, revise } = params;
  if (isSet(revise)) return { kind: 'revise' };
  if (isSet(scenarios)) return { kind: 'scenarios' };
  if (isSet(course)) return { kind: 'course' };
  if (lab) return { kind: 'lab', name: lab };
  if (!isSet(practice)) return undefined;
  return { kind: 'practice', name: practice, question: question ?? '', isWatching: isSet(watch) };
}

function layoutIn({ view, puzzle, whiteboard, layout }: Params): LayoutName | undefined {
  if (isSet(whiteboard)) return 'explore';
  // Only Learn has the controls of a puzzle.
  if (view === 'puzzles' || (puzzle && layout)) return 'learn';
  return isLayoutName(layout) ? layout : undefined;
}

/** An address counts steps and screens from 1, and a destination from 0. */
const indexIn = (number?: string | null): number | undefined =>
  /^0*[1-9]\d*$/.test(number?.trim() ?? '') ? Number(number) - 1 : undefined;

/** A slide exists only in the lecture, so its address presents that. */
function slideIn(params: Params): Pick<Destination, 'slide' | 'isPresented' | 'isShortLecture'> {
  const slide = SLIDE_NAMES.find((name) => name === params.slide);
  return slide && params.lesson ? { slide, isPresented: true, isShortLecture: true } : {};
}

/** Leaves out an invalid step, screen, slide, view or layout, which `checkParams` reports. */
export const destinationOf = (params: Params): Destination => ({
  subject: subjectIn(params),
  step: indexIn(params.step),
  screen: indexIn(params.screen),
  ...slideIn(params),
  page: pageIn(params),
  view: VIEWS.find(({ id }) => id === params.view)?.id,
  layout: layoutIn(params),
  draft: isSet(params.editor) ? '' : undefined,
});

function checkNumber(name: string, number: Params['step'], most: number): void {
  if (number && most > 0 && (indexIn(number) ?? most) >= most) {
    throw new Error(`${name}: found ${number}, allowed 1 to ${most}`);
  }
}

/** `steps` are those of the guide that has opened, if any. */
export function checkParams(params: Params, steps: readonly Step[] = []): void {
  const { view, layout, slide } = params;
  const step = steps[indexIn(params.step) ?? 0];
  checkNumber('step', params.step, steps.length);
  checkNumber('screen', params.screen, step ? screensOf(step).length : 0);
  if (slide && !SLIDE_NAMES.some((name) => name === slide)) {
    throw new Error(`slide: found ${slide}, allowed ${SLIDE_NAMES.join(', ')}`);
  }
  const ids = VIEWS.map(({ id }) => id);
  if (view && !ids.includes(view)) {
    throw new Error(`view: found ${view}, allowed ${ids.join(', ')}`);
  }
  if (layout && !isLayoutName(layout)) {
    throw new Error(`layout: found ${layout}, allowed learn, explore`);
  }
}

function paramsOfPage(page: Page): Params {
  if (page.kind === 'lab') return { lab: page.name };
  if (page.kind !== 'practice') return { [page.kind]: '' };
  const { name, question, isWatching } = page;
  return { practice: name, ...(question && { question }), ...(isWatching && { watch: '' }) };
}

/** Names the open step, its screen and its slide. The first step and the first screen need no name. */
export function positionOf(app: Pick<App, 'ui' | 'guide'>): Params {
  const { isLesson, step, at, screen } = app.guide;
  if (!isLesson || !step) return {};
  const index = screensOf(step).indexOf(screen);
  const slide = slideOfLecture(app);
  return {
    ...(at > 0 && { step: String(at + 1) }),
    ...(index > 0 && { screen: String(index + 1) }),
    ...(slide && { slide }),
  };
}

/** The address names the view, unless it is the default or one of a guide's own, `guideViews`. */
export function paramsOf(
  { subject, view, draft, page }: Place,
  guideViews: string[],
  position: Params = {},
): Params {
  if (page) return paramsOfPage(page);
  const { kind, id } = subject;
  const shown = view || 'ring';
  const isDefault = guideViews.length > 0 ? guideViews.includes(shown) : shown === 'ring';
  const isImplied = isDefault || (view === 'puzzles' && kind !== 'puzzles');
  return {
    ...(kind === 'shop' && { explore: '' }),
    ...((kind === 'demonstration' || kind === 'whiteboard') && { [kind]: '' }),
    ...(id && !['figure', 'whiteboard', 'own'].includes(kind) && { [kind]: id }),
    ...(id && position),
    ...(!isImplied && { view: shown }),
    ...(draft !== null && { editor: '' }),
  };
}

/** Returns the parts of the stage's title, with the most specific one first. */
export function titleOf(place: Place, runTitle: string, guideViews: string[]): string[] {
  const [topic] = splitTitle(runTitle);
  const params = paramsOf({ ...place, page: null }, guideViews);
  const view = VIEWS.find(({ id }) => id === params.view)?.name ?? '';
  const subject = {
    'first-minute': '',
    'six-nodes': topic,
    whiteboard: 'Whiteboard',
    shop: 'Shop',
    demonstration: 'Demonstration',
    lesson: `Lesson ${place.subject.id}: ${topic}`,
    figure: 'Figure',
    puzzles: '',
    puzzle: `Puzzle: ${runTitle}`,
    scenario: runTitle,
    own: topic || 'Your scenario',
  }[place.subject.kind];
  return [place.draft === null ? '' : 'Editor', view, subject].filter(Boolean);
}
