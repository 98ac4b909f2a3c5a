/** Reads the open lesson that releases up to 0.6.0 stored apart from its run. */

import type { Reading } from './reading';

const STORED_AS = 'dynamo-playground.lesson';

/** What was kept of this very run; nothing where another one is shown. */
export function readingOf(script: string): Reading | null {
  try {
    const kept = JSON.parse(sessionStorage.getItem(STORED_AS) ?? 'null') as {
      reading: Reading;
      script: string;
    } | null;
    sessionStorage.removeItem(STORED_AS);
    return kept?.script === script && Array.isArray(kept.reading.traces) ? kept.reading : null;
  } catch {
    return null;
  }
}
