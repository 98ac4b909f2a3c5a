/** The keys of a lesson. */

import type { App } from '../../state/app';
import type { KeyHandler, KeyPress } from '../../state/keys';
import { clickOn, isAnimated, onward, toggleAnimation } from '../../state/ways';
import type { WithSpeaker } from './speaker';

type Deps = Pick<App, 'ui' | 'playback' | 'guide'> & WithSpeaker;

/** Returns null unless a lesson is open. */
export function lessonKeys(app: Deps): KeyHandler | null {
  const { guide, speaker, ui } = app;
  if (!guide.isLesson) return null;
  // On a blanked screen, the first press only shows the lesson again.
  const next = () =>
    guide.isPresented && speaker.isDark ? speaker.darken(false) : ui.guard(clickOn(app));
  const back = () => ui.guard(guide.back());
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
    const deed = wallDeed(press, app, next, back);
    if (deed) return deed;
  }
  if (key === ' ' && !onButton && isAnimated(guide)) return () => toggleAnimation(app);
  // In a task time is the reader's, to stop and to let go.
  if (key === ' ' && !onButton && guide.phase !== 'task') return () => app.ui.guard(onward(app));
  if (key === 'Backspace') return back;
  if (/^\d$/.test(key)) return () => app.ui.guard(guide.choose(Number(key) - 1));
  if (key.toLowerCase() === 'r') return () => app.ui.guard(guide.again());
  if (key.toLowerCase() === 'h') return () => guide.attempt?.hint();
  return null;
}

/** On a wall: what clickers send, and what speakers are used to. */
function wallDeed(
  { key, onButton, onStage }: KeyPress,
  { guide, speaker }: Deps,
  next: () => void,
  back: () => void,
): (() => void) | null {
  if (key === 'Escape') return () => guide.present(false);
  if (key.toLowerCase() === 's') return () => speaker.open();
  // The blank-screen button of a clicker sends either of these.
  if (key.toLowerCase() === 'b' || key === '.') return () => speaker.darken();
  const isOn = key === 'ArrowRight' || (key === ' ' && !onButton);
  if (speaker.isDark && isOn) return next;
  // During a task, the arrows move from node to node while the ring has the focus.
  if (guide.phase === 'task' && onStage && key.startsWith('Arrow')) return null;
  if (isOn) return next;
  return key === 'ArrowLeft' ? back : null;
}
