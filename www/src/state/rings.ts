/** The real rings that this browser is in, so that a tab finds its way back without the link. */

import { type RingLink, readLink, writeLink } from '../engine/link';

const RINGS = 'dynamo.rings';
const WATCHED = 'dynamo.watched';
const RINGS_MAX = 8;
const me = (ring: string) => `dynamo.me.${ring}`;
const linkKey = (ring: string): string => `dynamo.link.${ring}`;

/** Newest first. A browser that keeps nothing for this page has none. */
function linksIn(list: string): RingLink[] {
  try {
    const links = JSON.parse(localStorage.getItem(list) ?? '[]') as string[];
    return links.map(readLink).filter((link) => link !== null);
  } catch {
    return [];
  }
}

function addLink(list: string, link: RingLink): void {
  const others = linksIn(list).filter((one) => one.ring !== link.ring);
  const links = [link, ...others].slice(0, RINGS_MAX).map(writeLink);
  try {
    localStorage.setItem(list, JSON.stringify(links));
  } catch {
    // Then the link alone leads back.
  }
}

export const knownRings = (): RingLink[] => linksIn(RINGS);

/** Returns the rings that this browser has watched without joining them. */
export const watchedRings = (): RingLink[] => linksIn(WATCHED);

export const rememberWatched = (link: RingLink): void => addLink(WATCHED, link);

/** Asks the browser not to evict the journals. It may ask the user, and may refuse. */
export function requestPersistence(): void {
  void navigator.storage?.persist?.().catch(() => false);
}

/** So that the way back leads somewhere, the browser is asked to keep what the node stores too. */
export function remember(link: RingLink): void {
  requestPersistence();
  addLink(RINGS, link);
}

export function forget(ring: string): void {
  try {
    const links = knownRings().filter((one) => one.ring !== ring);
    localStorage.setItem(RINGS, JSON.stringify(links.map(writeLink)));
    sessionStorage.removeItem(me(ring));
    sessionStorage.removeItem(linkKey(ring));
  } catch {
    // It keeps nothing, so nothing is to be forgotten.
  }
}

/** The nodes that this very tab ran before it was reloaded. */
export function formerNames(ring: string): string[] {
  try {
    return sessionStorage.getItem(me(ring))?.split(',') ?? [];
  } catch {
    return [];
  }
}

/** Notes which nodes this tab runs, for a reload. */
export function rememberNames(ring: string, names: readonly string[]): void {
  try {
    sessionStorage.setItem(me(ring), names.join());
  } catch {
    // After a reload, the tab then takes whichever nodes are free.
  }
}

/** Returns the link with which this tab last opened the ring, or an empty text. */
export function tabLink(ring: string): string {
  try {
    return sessionStorage.getItem(linkKey(ring)) ?? '';
  } catch {
    return '';
  }
}

/** Returns the links of all rings that this tab has opened. */
export function tabLinks(): RingLink[] {
  try {
    return Object.keys(sessionStorage)
      .filter((key) => key.startsWith(linkKey('')))
      .flatMap((key) => readLink(sessionStorage[key]) ?? []);
  } catch {
    return [];
  }
}

export function rememberTabLink(ring: string, fragment: string): void {
  try {
    sessionStorage.setItem(linkKey(ring), fragment);
  } catch {
    // The history entry has the link too.
  }
}
