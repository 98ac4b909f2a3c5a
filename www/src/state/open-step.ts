/**
 * Stores that a reader has come to a step that does not count yet: a task, or a lesson's last step.
 * The course map continues there.
 */

import type { App } from './app';
import { OPEN_STEPS_KEY } from './content/storage-keys';
import { storedProgress } from './guide/done';

/** Returns the step by the lesson's title, counted from 1. */
export function storedOpenSteps(): Record<string, unknown> {
  try {
    return { ...JSON.parse(localStorage.getItem(OPEN_STEPS_KEY) ?? '{}') };
  } catch {
    return {};
  }
}

export function storeOpenStep({ ui, guide }: Pick<App, 'ui' | 'guide'>): void {
  const { lesson, step, at, isLast, isPresented, jumpTarget, scenario } = guide;
  if (!ui.isWhole || !lesson || isPresented || jumpTarget !== null || !(step?.do || isLast)) return;
  const { title = '' } = scenario;
  const stored = storedOpenSteps();
  if (stored[title] === at + 1 || storedProgress()[title] !== at) return;
  try {
    localStorage.setItem(OPEN_STEPS_KEY, JSON.stringify({ ...stored, [title]: at + 1 }));
  } catch {
    // The lesson works without storage.
  }
}
