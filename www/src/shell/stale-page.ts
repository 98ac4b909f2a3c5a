/**
 * Without the service worker, the HTTP cache may supply a page whose files the host has deleted. In a
 * frame, it does so even when the reader reloads the page around it.
 */

import { isSuperseded } from '../engine/published';

const PATIENCE_MS = 3000;

function hasServiceWorker(): boolean {
  try {
    return navigator.serviceWorker.controller !== null;
  } catch {
    // A sandboxed frame, or a browser without service workers.
    return false;
  }
}

/** Reloads a superseded page on arrival, but not once the visitor may have begun to use it. */
export async function replaceStalePage(): Promise<void> {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isFromHttpCache = arrival?.transferSize === 0 && !hasServiceWorker();
  if (!isFromHttpCache || arrival.type !== 'navigate') return;
  const inUse = new AbortController();
  const { signal } = inUse;
  for (const type of ['pointerdown', 'keydown']) {
    addEventListener(type, () => inUse.abort(), { signal, capture: true });
  }
  setTimeout(() => inUse.abort(), PATIENCE_MS);
  if (await isSuperseded(signal)) location.reload();
}
