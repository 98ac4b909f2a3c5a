/** Follows the browser's history and page lifecycle for a page that shows a live ring. */

import { fullFragment } from '../state/ring-address';

export interface VisitHandlers {
  /** Stops the ring's workers, and releases their locks. */
  close(): void;
  /** Replaces the page with the one that the address leads to. */
  reopen(): void;
}

/** Returns a function that stops following. */
export function followVisit({ close, reopen }: VisitHandlers): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  const [shown, opened] = [location.hash, fullFragment()];
  // Some browsers keep the locks and open files of a page in the back/forward cache.
  const hidden = (): void => {
    close();
    addEventListener('pageshow', reopen, { once: true });
  };
  // Two links to rings of one name have the same address, so no `hashchange` tells them apart.
  const popped = (): void => {
    if (location.hash === shown && fullFragment() !== opened) reopen();
  };
  addEventListener('pagehide', hidden, { signal });
  addEventListener('popstate', popped, { signal });
  return () => listeners.abort();
}
