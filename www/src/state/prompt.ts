/** What the page says before the first command: a task to try. */

import type { App } from './app';
import { toDo } from './guide/todo';

type Deps = Pick<App, 'run' | 'guide'>;

/** Nobody has acted yet: the page says what to try. */
export const isFirst = (app: Deps): boolean =>
  !app.run.acted && !app.run.fatal && app.run.snap !== null;

/** The guide's first task. */
export function toTry(app: Deps): string {
  const [text = ''] = toDo(app.guide).texts;
  return /[.?]$/.test(text) ? text : `${text}.`;
}
