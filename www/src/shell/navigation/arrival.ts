/** Opens the first place of a page or an element. */

import type { App } from '../../state/app';
import type { Destination, LayoutName, Subject } from '../../state/place';
import { sourceOf } from '../../state/runs';
import type { Visits } from '../../state/visits';
import { checkParams, destinationOf, type Params, subjectOfView } from './parameters';
import type { Router } from './router';
import { subjectOf } from './subjects';

/** What a history entry stores besides its address. Those of 0.6.0 and earlier have no subject. */
export interface Entry {
  subject?: Subject;
  layout?: LayoutName;
  view?: string;
  run?: string;
  /** The step of a guide, counted from 0. */
  step?: number;
}

/** These subjects share the address without parameters. */
const UNNAMED: readonly Subject['kind'][] = ['first-minute', 'six-nodes', 'own'];

/** Returns the subject of an address that names none. */
function defaultSubject({ ui }: App, visits: Visits, { page, view, layout }: Destination): Subject {
  const latest = visits.all.find((visit) => {
    const isAsAsked =
      (view ?? visit.view) === visit.view && (layout ?? visit.layout) === visit.layout;
    return page || (UNNAMED.includes(visit.subject.kind) && isAsAsked);
  });
  if (latest) return latest.subject;
  if (view || layout === 'explore') return { kind: 'six-nodes' };
  return { kind: ui.chosenLayout === 'explore' ? 'shop' : 'first-minute' };
}

/** Returns where an address and its history entry lead. */
export function destinationAt(app: App, visits: Visits, params: Params, entry: Entry): Destination {
  const to = destinationOf(params);
  const { run = '', step } = entry;
  const subject =
    entry.subject ?? to.subject ?? subjectOfView(to.view) ?? defaultSubject(app, visits, to);
  if (!entry.subject || to.page) return { ...to, subject, run, step };
  // If another entry has taken the guide further, the later step's view stays.
  const latestStep =
    app.past.id === run ? app.guide.at : visits.find(subject, run)?.run.reading?.at;
  const view = step === undefined || step === latestStep ? entry.view : undefined;
  // The page wrote this address, so an editor that it does not name was closed.
  return { ...to, ...entry, view, draft: to.draft ?? null };
}

/** Releases up to 0.6.0 stored only the open run. Returns its subject, if there is one. */
async function migrate({ past, ui }: App, visits: Visits): Promise<Subject | undefined> {
  const shown = past.runs.recall();
  if (!shown || visits.all.length > 0) return undefined;
  const { view: { id: view = '', asked = undefined } = {}, ...run } = shown;
  const subject = await subjectOf(sourceOf(run), run.reading !== undefined, view);
  const layout = subject.kind === 'shop' ? 'explore' : ui.chosenLayout;
  visits.add({ subject, run, layout, view, draft: null, asked: { [view]: asked } });
  return subject;
}

/** If the place cannot be opened, this shows the error beside the default one. */
export async function arrive(app: App, { go, visits }: Router, params: Params): Promise<void> {
  const { ui, run } = app;
  const entry: Entry = (ui.isWhole && history.state) || {};
  const migrated = await migrate(app, visits);
  const isResumed = entry.subject && visits.all.some((visit) => visit.run.id === entry.run);
  const isLink = ui.isWhole && location.hash.startsWith('#run=');
  let to = destinationAt(app, visits, params, entry);
  if (isLink && isResumed) to = entry;
  else if (isLink) to = { subject: { kind: 'scenario', id: location.hash } };
  else if (migrated && !destinationOf(params).subject && !params.view) {
    to = { ...to, subject: migrated };
  }
  try {
    await go(to);
    checkParams(params);
  } catch (error) {
    const subject = defaultSubject(app, visits, { layout: to.layout });
    if (run.fatal) throw error;
    if (!run.kept) await go({ subject });
    ui.say(error);
  }
}
