/** Opens the first place of a page or an element. */

import type { App } from '../../state/app';
import { type Subject, WHITEBOARD } from '../../state/content/subject';
import type { Destination, LayoutName } from '../../state/place';
import { type KeptRun, sourceOf } from '../../state/runs';
import type { Visit, Visits } from '../../state/visits';
import { checkParams, destinationOf, type Params, subjectOfView } from './parameters';
import type { Router } from './router';

/** What a history entry stores besides its address. Those of 0.6.0 and earlier have no subject. */
export interface Entry {
  subject?: Subject;
  layout?: LayoutName;
  view?: string;
  run?: string;
  /** The step of a guide, counted from 0. */
  step?: number;
  /** The id of the frame's record in the tab's memory. */
  frame?: string;
}

/** These subjects share the address without parameters. */
const UNNAMED: readonly Subject['kind'][] = ['first-minute', 'six-nodes', 'own'];

/** Returns the subject of an address that names none. */
function defaultSubject(
  { ui }: App,
  visits: readonly Visit[],
  { page, view, layout }: Destination,
): Subject {
  const latest = visits.find((visit) => {
    const isAsAsked =
      (view ?? visit.view) === visit.view && (layout ?? visit.layout) === visit.layout;
    return page || (UNNAMED.includes(visit.subject.kind) && isAsAsked);
  });
  if (latest) return latest.subject;
  if (view) return { kind: 'six-nodes' };
  if (layout === 'explore') return WHITEBOARD;
  return { kind: ui.chosenLayout === 'explore' ? 'shop' : 'first-minute' };
}

/** Returns where an address and its history entry lead. */
export function destinationAt(app: App, visits: Visits, params: Params, entry: Entry): Destination {
  const to = destinationOf(params);
  const { run = '', step = to.step } = entry;
  const subject =
    entry.subject ?? to.subject ?? subjectOfView(to.view) ?? defaultSubject(app, visits.all, to);
  if (!entry.subject || to.page) return { ...to, subject, run, step };
  // If another entry has taken the guide further, the later step's view stays.
  const latestStep =
    app.past.id === run ? app.guide.at : visits.find(subject, run)?.run.reading?.at;
  const view = step === undefined || step === latestStep ? entry.view : undefined;
  // The page wrote this address, so an editor that it does not name was closed.
  return { ...to, ...entry, view, draft: to.draft ?? null };
}

/** Returns where an address leads when the user asks for it: to what it would show in a new tab. */
function requestedBy(app: App, visits: Visits, params: Params): Destination {
  const to = destinationOf(params);
  const named = to.subject ?? subjectOfView(to.view);
  if (named) return { ...to, subject: named, isFresh: true };
  // A page names no stage, so the latest one waits behind it.
  if (to.page) return destinationAt(app, visits, params, {});
  const subject = defaultSubject(app, [], to);
  // No run is named, so the default one continues, but only in the view and layout of the address.
  const { view = '', layout = app.ui.chosenLayout, draft = null } = to;
  return { subject, view, layout, draft };
}

async function subjectOfKept(run: KeptRun): Promise<Subject> {
  const { subjectOfStored } = await import('./stored-subjects');
  return subjectOfStored({ scenario: sourceOf(run), reading: run.reading });
}

/**
 * Releases up to 0.7.0 stored runs without a subject, and those up to 0.6.0 stored the open run
 * instead of visits. Returns that run's subject, if there is one.
 */
async function migrate({ past, ui }: App, visits: Visits): Promise<Subject | undefined> {
  const shown = past.runs.recall();
  for (const run of past.runs.left) run.subject ??= await subjectOfKept(run).catch(() => undefined);
  if (!shown || visits.all.length > 0) return undefined;
  const { view: { id: view = '', asked = undefined } = {}, ...run } = shown;
  const subject = await subjectOfKept(run);
  const layout = subject.kind === 'shop' ? 'explore' : ui.chosenLayout;
  visits.add({ subject, run, layout, view, draft: null, asked: { [view]: asked } });
  return subject;
}

/**
 * With `isReturn`, the place resumes as it was left. If it cannot be opened, this shows the error
 * beside the default one.
 */
export async function arrive(
  app: App,
  { go, visits }: Router,
  params: Params,
  isReturn: boolean,
): Promise<void> {
  const { ui, run } = app;
  const entry: Entry = (ui.isWhole && history.state) || {};
  const migrated = await migrate(app, visits);
  const isResumed = entry.subject && visits.all.some((visit) => visit.run.id === entry.run);
  const isLink = ui.isWhole && location.hash.startsWith('#run=');
  let to = isReturn ? destinationAt(app, visits, params, entry) : requestedBy(app, visits, params);
  if (isLink && isResumed) to = entry;
  else if (isLink) to = { subject: { kind: 'scenario', id: location.hash } };
  else if (migrated && !destinationOf(params).subject && !params.view) {
    to = { ...destinationOf(params), subject: migrated, run: '' };
  }
  try {
    await go(to);
    checkParams(params, app.guide.steps);
  } catch (error) {
    const subject = defaultSubject(app, visits.all, { layout: to.layout });
    if (run.fatal) throw error;
    if (!run.kept) await go({ subject });
    ui.say(error);
  }
}
