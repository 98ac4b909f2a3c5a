/** What the course map offers a teacher. */

import { LECTURE } from '../../state/content/lessons';
import { lectureBookmark, nameOf } from '../../state/lecture-bookmark';
import { toLesson } from '../../state/place';
import { toDemonstration } from '../../state/teaching';
import type { UiState } from '../../state/ui-state';
import type { Entry, Group } from './entry';
import { CORE_MINUTES } from './lessons';

export function teachingOf(ui: UiState): Group {
  const lecture = (isShortLecture: boolean) =>
    ui.link({
      ...toLesson(1),
      isFresh: true,
      isPresented: true,
      isShortLecture,
      slide: isShortLecture ? 'outline' : undefined,
    });
  // The first minute has nothing to vote on.
  const stage = ui.place.subject.kind === 'first-minute' ? toDemonstration() : {};
  const openClass: Entry = {
    name: 'Open a class',
    about: 'Students follow along and vote by phone',
    status: 'votes by phone',
    open: () => ui.guard(ui.go(stage).then(() => ui.emit('class'))),
  };
  const bookmark = lectureBookmark(ui);
  const entries: Entry[] = [
    {
      name: 'Run the demonstration',
      about: 'A clicker leads through the faults of a busy shop',
      status: '10 min',
      open: ui.link(toDemonstration()),
    },
    {
      name: 'Present a lecture',
      about: 'The paper’s main mechanisms for a projector',
      status: bookmark ? `left at ${nameOf(bookmark)}` : '45 min',
      open: lecture(true),
    },
    {
      name: 'Present the whole core',
      about: `Lessons 1 to ${LECTURE} for a projector`,
      keywords: 'lecture',
      status: `${CORE_MINUTES} min`,
      open: lecture(false),
    },
    ...(ui.isWhole && !ui.room ? [openClass] : []),
    {
      name: 'Set homework',
      about: 'Make a set of questions, with its answer key',
      status: 'link or sheet',
      open: ui.link({ page: { kind: 'practice', name: 'set' } }),
    },
  ];
  return { name: 'Teach', entries };
}
