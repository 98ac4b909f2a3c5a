/** Picks the events that a caption may tell. */

import type { LogEvent } from '../engine/types';
import type { App } from './app';

/** These events concern one key, although those of a workload's requests do not name it. */
const REQUEST_STEPS: readonly LogEvent['kind'][] = [
  'forward',
  'durable',
  'acknowledged',
  'stand-in',
  'view',
];

/**
 * In a lesson, these are the events of the current step, about the key that it shows. Below the
 * History view, they are about its key.
 */
export function captionEvents({
  run,
  guide,
  ui,
}: Pick<App, 'run' | 'guide' | 'ui'>): readonly LogEvent[] {
  const { isLesson, step, trace } = guide;
  // The requests of a workload are not among these.
  const ops = run.snap?.ops ?? [];
  const isAbout = ({ kind, key, op }: LogEvent, keys: unknown[]): boolean => {
    const about = key ?? (op && (ops.find(({ id }) => id === op)?.key ?? op));
    return about === undefined ? !REQUEST_STEPS.includes(kind) : keys.includes(about);
  };
  const isOneKey = ui.view === 'history';
  const events = isOneKey ? run.marks.filter((one) => isAbout(one, [ui.selection.key])) : run.marks;
  if (!isLesson || !step) return events;
  const shown = step.look?.key ?? ops.find(({ id }) => id === step.look?.op)?.key;
  const keys: unknown[] = shown && !step.do ? [shown] : ops.map(({ key }) => key);
  const start_ms = trace?.start_ms ?? run.frame.now;
  return events.filter((event) => event.at_ms > start_ms && isAbout(event, keys));
}
