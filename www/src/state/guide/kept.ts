/** Where a reader stands, for when this tab is loaded again. It stays in the tab. */

import type { Reading } from './reading';

const STORED_AS = 'dynamo-playground.lesson';

export function keepReading(reading: Reading | null, script: string): void {
  try {
    if (reading) sessionStorage.setItem(STORED_AS, JSON.stringify({ reading, script }));
    else sessionStorage.removeItem(STORED_AS);
  } catch {
    // Nothing may be kept, or not so much: then the lesson offers its first step.
  }
}

/** What was kept of this very run; nothing where another one is shown. */
export function readingOf(script: string): Reading | null {
  try {
    const kept = JSON.parse(sessionStorage.getItem(STORED_AS) ?? 'null') as {
      reading: Reading;
      script: string;
    } | null;
    return kept?.script === script && Array.isArray(kept.reading.traces) ? kept.reading : null;
  } catch {
    return null;
  }
}
