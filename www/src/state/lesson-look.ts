/** What a lesson's screen points at, on the reader's or presenter's page and on a class's phones. */

import type { App } from './app';
import type { Look } from './content/format';

type Deps = Pick<App, 'run'> & Partial<Pick<App, 'guide' | 'ui'>>;

/** Returns nothing outside a lesson, and during a what-if. */
export function lessonLook({ run, guide, ui }: Deps): Look | undefined {
  if (guide?.isLesson) return guide.detour ? undefined : guide.look;
  if (!ui?.room?.step) return undefined;
  const { tab, op, node } = ui.selection;
  const { depth } = ui.room.step;
  return { depth, op: tab === 'op' ? op : '', node: tab === 'node' ? run.nodeName(node) : '' };
}
