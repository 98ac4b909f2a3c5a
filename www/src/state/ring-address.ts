/**
 * Keeps a ring's link out of the address bar, which may be on a projector. The address shows only
 * `#ring=NAME`. The link itself is in the history entry, which survives a reload and needs no
 * storage, and in `sessionStorage` for an address that is entered again.
 */

import { classCodeOf, type RingLink, readLink } from '../engine/link';
import { knownRings, rememberTabLink, tabLink, watchedRings } from './rings';

/** Nothing may follow the name: an address must not choose where a stored secret is sent. */
const NAME_ONLY = /^#ring=([a-z0-9-]{1,32})$/;

const noSecret = (ring: string): string =>
  `This address names the ring “${ring}”, but does not include its secret, so the simulator has opened instead. ` +
  (ring.startsWith('class-')
    ? 'To join a class, use the address on the presenter screen.'
    : 'Open the link that the ring’s server printed, or “Link to this ring” from a tab that shows it.');

/** Returns the fragment that the address stands for, with a ring's secret if the tab has it. */
export function fullFragment(): string {
  const ring = NAME_ONLY.exec(location.hash)?.[1];
  if (!ring) return location.hash;
  const { ringLink } = (history.state ?? {}) as { ringLink?: string };
  return ringLink?.includes(`ring=${ring}.`) ? ringLink : tabLink(ring) || location.hash;
}

/**
 * Returns the ring that the address leads to, or null, and hides its link. Throws if the link is
 * invalid, or if this browser does not know the secret.
 */
export function takeLink(): RingLink | null {
  const fragment = fullFragment();
  const ring = NAME_ONLY.exec(fragment)?.[1];
  if (ring) {
    // The stored link of a class lacks the pass, without which no node can join.
    const watched = new URLSearchParams(location.search).has('live') ? watchedRings() : [];
    const known = [...watched, ...knownRings()].find(
      (one) => one.ring === ring && !classCodeOf(one),
    );
    if (!known) throw new Error(noSecret(ring));
    return known;
  }
  const link = readLink(fragment);
  if (link) write('replace', link.ring, fragment);
  return link;
}

/** Goes to a ring's link, which never appears in the address bar or the browser's history list. */
export function goToRing(fragment: string): void {
  const link = readLink(fragment);
  if (!link || fragment === fullFragment()) return;
  if (write('push', link.ring, fragment)) dispatchEvent(new HashChangeEvent('hashchange'));
  else location.hash = fragment;
}

/** Returns false in a sandboxed frame, which may not change its address. */
function write(how: 'push' | 'replace', ring: string, ringLink: string): boolean {
  try {
    const { place } = (how === 'replace' && history.state) || {};
    history[`${how}State`](
      { ringLink, place },
      '',
      `${location.pathname}${location.search}#ring=${ring}`,
    );
  } catch {
    return false;
  }
  rememberTabLink(ring, ringLink);
  return true;
}
