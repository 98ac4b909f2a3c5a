/**
 * Keeps the results of the things to try for the life of the tab
 * (`www/src/state/README.md`).
 */

import { tabMemory } from '../../state/tab-memory';

/** A simulated result must not tick the same task on real nodes. */
export const SIMULATED_TICKS = 'dynamo-playground.tried';
export const LIVE_TICKS = 'dynamo-playground.tried-live';

/** Returns each result by the title of its task, including tasks that only earlier releases had. */
export function loadTicks(storedAs: string): Map<string, string> {
  try {
    const stored: Record<string, unknown> = JSON.parse(
      tabMemory().store?.getItem(storedAs) ?? '{}',
    );
    return new Map(
      Object.entries(stored).flatMap(([title, result]) =>
        typeof result === 'string' ? [[title, result]] : [],
      ),
    );
  } catch {
    return new Map();
  }
}

export function saveTicks(results: ReadonlyMap<string, string>, storedAs: string): void {
  try {
    tabMemory().store?.setItem(storedAs, JSON.stringify(Object.fromEntries(results)));
  } catch {
    // Without storage, the ticks last until the next reload.
  }
}
