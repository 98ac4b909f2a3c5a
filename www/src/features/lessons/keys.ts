/** The keys of a lesson. */

import type { App } from '../../state/app';
import type { KeyHandler, KeyPress } from '../../state/keys';
import { clickBack, clickOn, isAnimated, onward, toggleAnimation } from '../../state/ways';
import type { WithSpeaker } from './speaker';

type Deps = Pick<App, 'ui' | 'playback' | 'guide'> & WithSpeaker;

/** Returns null unless a lesson is open. */
export function lessonKeys(app: Deps): KeyHandler | null {
  const { guide, ui } = app;
  if (!guide.isLesson) return null;
  const next = () => ui.guard(clickOn(app));
  const back = () => ui.guard(clickBack(app));
  return {
    // The lecturer's clicker works even if a field of the request form has the focus.
    clicker: () => ({ next, back, worksInFields: guide.isPresented }),
    shortcut: (press) => (press.typing ? null : shortcut(press, app, next, back)),
  };
}

function shortcut(
  press: KeyPress,
  app: Deps,
  next: () => void,
  back: () => void,
): (() => void) | null {
  const { guide } = app;
  const { key, onButton } = press;
  if (guide.isPresented) {
    const deed = lectureKey(press, app, next);
    if (deed) return deed;
  }
  if (key === ' ' && !onButton && isAnimated(guide)) return () => toggleAnimation(app);
  // In a task time is the reader's, to stop and to let go.
  if (key === ' ' && !onButton && (guide.phase !== 'task' || guide.isIntro))
    return () => app.ui.guard(onward(app));
  if (key === 'Backspace') return back;
  if (/^\d$/.test(key)) return () => app.ui.guard(guide.choose(Number(key) - 1));
  if (key.toLowerCase() === 'r') return () => app.ui.guard(guide.again());
  if (key.toLowerCase() === 'h') return () => guide.attempt?.hint();
  return null;
}

/** The keys that only a lecture has. `state/presenter-keys.ts` has those of a clicker. */
function lectureKey(
  { key, onButton }: KeyPress,
  { guide, speaker }: Deps,
  next: () => void,
): (() => void) | null {
  if (key === 'Escape') return () => guide.present(false);
  if (key.toLowerCase() === 's') return () => speaker.open();
  return key === ' ' && !onButton ? next : null;
}
