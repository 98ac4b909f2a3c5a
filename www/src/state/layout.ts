/** The choice between the two layouts: Learn shows one idea at a time, Explore shows everything. */

import type { App } from './app';
import type { LayoutName } from './place';
import type { UiState } from './ui-state';

type Deps = Pick<App, 'run' | 'ui' | 'guide'>;

const STORED_AS = 'dynamo-playground.layout';

export const isLayoutName = (name: unknown): name is LayoutName =>
  name === 'learn' || name === 'explore';

/** Outside a presentation, a class needs the panels of Explore. */
export const canLearn = ({ ui }: Deps): boolean => !ui.room;

export const isLearn = (app: Deps): boolean =>
  canLearn(app)
    ? app.ui.layout === 'learn' || app.guide.isPresented
    : app.guide.isPresented && app.guide.isLesson;

export const isFirstMinute = ({ run }: { run: Pick<App['run'], 'subject'> }): boolean =>
  run.subject.kind === 'first-minute';

/** Whether the whiteboard is on the screen, with its run. The editor replaces it. */
export const isWhiteboard = ({ run, ui: { place } }: Pick<App, 'run' | 'ui'>): boolean =>
  run.subject.kind === 'whiteboard' && place.subject.kind === 'whiteboard' && place.draft === null;

/** Whether the request form and the network tools are shown. */
export function hasControls(app: Deps): boolean {
  if (!isLearn(app)) return true;
  const { isLesson, step, screen, detour } = app.guide;
  if (isLesson) return step?.do !== undefined && screen === 0 && !detour;
  return !isFirstMinute(app) && app.ui.areControlsOpen;
}

export function storedLayout(): LayoutName {
  try {
    return localStorage.getItem(STORED_AS) === 'explore' ? 'explore' : 'learn';
  } catch {
    return 'learn';
  }
}

/** Switches the layout. A whole page also remembers it for the next visit. */
export function chooseLayout(ui: UiState, layout: LayoutName): void {
  ui.chosenLayout = layout;
  ui.adjust({ layout });
  try {
    if (ui.isWhole) localStorage.setItem(STORED_AS, layout);
  } catch {
    // Storage is unavailable, so the choice lasts until the page closes.
  }
}
