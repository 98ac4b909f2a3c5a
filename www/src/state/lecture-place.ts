/** Where a presented lesson stands in the lecture of 45 minutes. */

import type { App } from './app';
import type { LectureSlide } from './teaching';

export const isInShortLecture = ({ ui, guide }: Pick<App, 'ui' | 'guide'>): boolean =>
  guide.isPresented && Boolean(ui.teaching.isShortLecture && guide.lesson);

/** Returns the slide that the lecture shows in place of its step, if any. */
export function slideOfLecture(app: Pick<App, 'ui' | 'guide'>): LectureSlide['name'] | undefined {
  const { slide } = app.ui.teaching;
  return isInShortLecture(app) && slide?.step === app.guide.at ? slide.name : undefined;
}
