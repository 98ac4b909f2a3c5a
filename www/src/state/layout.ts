/** The two layouts: `learn` shows one idea at a time, and `explore` the whiteboard or the shop. */

import type { App } from './app';
import type { LayoutName } from './place';

type Deps = Pick<App, 'run' | 'ui' | 'guide'>;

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

/** Whether the whiteboard is on the screen, with a run that has no later script. */
export const isWhiteboard = ({ run, ui: { place } }: Pick<App, 'run' | 'ui'>): boolean =>
  run.subject.kind === 'whiteboard' && place.subject.kind === 'whiteboard';
