/** The reader's ways through a lesson, and from one lesson to the next. */

import type { App } from './app';
import { WHITEBOARD } from './content/subject';
import { isLearn } from './layout';
import { isInShortLecture } from './lecture-place';
import { toLesson } from './place';

type Deps = Pick<App, 'ui' | 'playback' | 'guide'>;

/** Whether the page is shown to an audience, so that it takes all of a clicker's keys. */
export const isPresenting = ({ run, guide }: Pick<App, 'run' | 'guide'>): boolean =>
  guide.isPresented || run.subject.kind === 'demonstration';

/** Whether the stage has a run of the course, which the whiteboard would copy. */
export function opensCopy(app: App): boolean {
  const { page, subject } = app.ui.place;
  const hasRun =
    app.run.kept !== '' && !['first-minute', 'figure', 'puzzles'].includes(subject.kind);
  return !page && (app.guide.isLesson || (isLearn(app) && hasRun && subject.kind !== 'whiteboard'));
}

/** Opens the whiteboard with a copy of that run, and otherwise as it was left. */
export function openWhiteboard(app: App): void {
  const copy = async () => (await import('./whiteboard-runs')).copyRun(app);
  app.ui.guard(opensCopy(app) ? copy() : app.ui.go({ subject: WHITEBOARD }));
}

/** The Next button: stops autoplay, or advances the story, the lesson or else the run. */
export async function pressNext(app: Deps): Promise<void> {
  if (app.ui.stories?.isOpen) app.ui.stories.move(1);
  else if (app.playback.beats.isGoing && !app.guide.detour) await app.playback.pause();
  else if (app.guide.isLesson) await onward(app);
  else await app.playback.beats.next();
}

/** A clicker never waits: it reveals a question's answer, a task's solution and a figure's examples. */
export async function clickOn(app: Deps): Promise<void> {
  const { guide, ui } = app;
  if (guide.detour) return guide.detour.next();
  if (ui.room?.next?.()) return;
  if (guide.screen !== 0) await onward(app);
  else if (guide.phase === 'asked') await guide.choose(-1);
  else if (guide.phase !== 'task') {
    if (guide.step?.ask || !ui.figure?.demonstrate()) await onward(app);
  } else if (!guide.canShow) await guide.skip();
  else {
    await guide.showSolution().catch(async (error: unknown) => {
      await guide.skip();
      throw error;
    });
  }
}

/** Goes to the previous screen, or in a lecture undoes one `clickOn`. */
export async function clickBack(app: Deps): Promise<void> {
  const { guide } = app;
  await (guide.isPresented && !guide.detour
    ? (await import('./lecture')).undoClick(app)
    : guide.back());
}

/** Whether a step, or a detour, is on the way to its end. */
export const isAnimated = ({ detour, isLesson, isIntro, phase }: Deps['guide']): boolean =>
  detour ? detour.isRunning : isLesson && !isIntro && phase === 'playing';

export const isMoving = ({ player, beats }: Deps['playback']): boolean =>
  player.playing || beats.isGoing;

/** Pauses or continues it. Unlike Play, this does not go on to the next step. */
export function toggleAnimation({ ui, playback, guide }: Deps): void {
  if (isMoving(playback)) ui.guard(playback.pause());
  else if (guide.detour) ui.guard(guide.detour.play());
  else playback.play();
}

export const isRevising = ({ ui, guide }: Pick<App, 'ui' | 'guide'>): boolean =>
  ui.revisedStep === `${guide.lesson}.${guide.at + 1}`;

/** Goes to the next screen or lesson. The core course ends with what to revise, and its lecture at the map. */
export async function onward(app: Deps): Promise<void> {
  const { guide } = app;
  if (guide.detour) return guide.detour.next();
  if (app.ui.room?.next?.()) return;
  if (guide.isStepOver) {
    const isRevised = isRevising(app);
    app.ui.revisedStep = '';
    if (isRevised) return app.ui.go({ page: { kind: 'revise' } });
  }
  if (isInShortLecture(app)) return (await import('./lecture')).continueLecture(app);
  if (!guide.isLast || !guide.isStepOver) return guide.next();
  if (app.ui.guideExit) return app.ui.guideExit.leave();
  const { LECTURE, lectureAfter, lessonAfter } = await import('./content/lessons');
  const { lesson, isPresented } = guide;
  if (lesson === String(LECTURE) && !isPresented) return app.ui.go({ page: { kind: 'revise' } });
  const next = isPresented ? lectureAfter(lesson) : lessonAfter(lesson);
  const lecture = isPresented && { isFresh: true };
  if (next) return app.ui.go({ ...toLesson(next.number), ...lecture });
  guide.present(false);
  await app.ui.go({ page: { kind: 'course' } });
}
