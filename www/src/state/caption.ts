/** Picks the events that a caption may tell. */

import type { LogEvent } from '../engine/types';
import type { App } from './app';

/** In a lesson, these are the events of the current step, about the key that it shows. */
export function captionEvents({ run, guide }: Pick<App, 'run' | 'guide'>): readonly LogEvent[] {
  const { isLesson, step, trace } = guide;
  if (!isLesson || !step) return run.marks;
  // The requests of a workload are not among these.
  const ops = run.snap?.ops ?? [];
  const shown = step.look?.key ?? ops.find(({ id }) => id === step.look?.op)?.key;
  const keys: unknown[] = shown && !step.do ? [shown] : ops.map(({ key }) => key);
  const start_ms = trace?.start_ms ?? run.frame.now;
  return run.marks.filter(({ at_ms, key, op }) => {
    const about = key ?? (op && (ops.find(({ id }) => id === op)?.key ?? op));
    return at_ms > start_ms && (about === undefined || keys.includes(about));
  });
}
