/** The reader's ways through a lesson, and from one lesson to the next. */

import type { App } from './app';

/** What goes wrong on the way is a sentence on the page. */
export const guard = (app: App, work: Promise<void>): void =>
  void work.catch((error: unknown) => app.say(error));

/** On; after the last step comes the next lesson. A lecture and the last lesson end at the list. */
export async function onward(app: App): Promise<void> {
  const { guide } = app;
  if (app.room?.next?.()) return;
  // A class has seen it done: a new ring is asked for with a button.
  if (guide.isAgain && guide.isPresented) return guide.skip();
  if (!guide.isLast || guide.phase !== 'over') return guide.next();
  const { LECTURE, lessonAfter } = await import('./content/lessons');
  const next = lessonAfter(guide.scenario);
  const isEnd = !next || (guide.isPresented && next.number === LECTURE + 1);
  if (!isEnd) return guide.open(next.scenario);
  guide.present(false);
  app.dispatchEvent(new Event('lessons'));
}
