/** The learner's code, saved in this browser as plain text. */

import { DRAFT_KEY } from './content/storage-keys';

/** Holds the draft while the page lives, if the browser refuses to. */
let unsaved: string | null = null;

export function loadDraft(): string | null {
  try {
    return unsaved ?? localStorage.getItem(DRAFT_KEY);
  } catch {
    return null;
  }
}

/** Returns whether the draft will survive a reload. */
export function saveDraft(source: string): boolean {
  try {
    localStorage.setItem(DRAFT_KEY, source);
    unsaved = null;
  } catch {
    unsaved = source;
  }
  return unsaved === null;
}

export function clearDraft(): void {
  unsaved = null;
  try {
    localStorage.removeItem(DRAFT_KEY);
  } catch {
    // Then nothing was stored.
  }
}
