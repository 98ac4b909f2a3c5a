/** Gives each place of a linked ring a history entry, because both are in one document. */

import type { RingPlace } from '../../state/engines';

/** Returns the place of the current history entry, if it has one. */
export const placeOfEntry = (): RingPlace | undefined =>
  (history.state as { place?: RingPlace } | null)?.place;

/** Beside a ring's link, `live=shop` only selects the place. A joined tab's address has no `live`. */
export function writePlace(place: RingPlace, how: 'push' | 'replace'): void {
  const query = place === 'shop' ? '$1=shop' : '$1';
  const search = location.search.replace(/([?&]live)(=shop)?(?=&|$)/, query);
  if (place === placeOfEntry() && search === location.search) return;
  const address = location.pathname + search + location.hash;
  try {
    history[`${how}State`]({ ...history.state, place }, '', address);
  } catch {
    // A sandboxed frame may not change its address.
  }
}
