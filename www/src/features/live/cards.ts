/** The shop's cards for a live ring: its data centres or else its hosts, and where their nodes run. */

import { HOSTS, type Member } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import type { PowerCuts } from '../../ports/real/power-cuts';
import type { Zone } from '../../state/shop/zones';
import type { Card } from '../../ui/shop/shop-page';

/** A node that does not report stays where it last ran. */
function placeOf(
  { windows, local }: LiveRing,
  { name, zone, host, isLocal, observed }: Member,
): string {
  if (isLocal) return 'this tab';
  if (windows?.of(zone) && local?.isStored(name)) return 'own window';
  const last = host ?? observed?.runtime;
  if (!last) return 'elsewhere';
  return last === 'worker' ? 'other tab' : HOSTS[last].word;
}

function absenceOf(members: readonly Member[]): string | undefined {
  if (members.some(({ absence }) => absence === 'moving')) return undefined;
  if (members.every(({ absence }) => absence === 'closed')) return 'window closed';
  return members.every(({ state }) => state === 'unknown') ? 'no response' : undefined;
}

export function cardsOf(ring: LiveRing, zones: readonly Zone[], powerCuts: PowerCuts): Card[] {
  const placesOf = (members: readonly Member[]) => [
    ...new Set(members.map((it) => placeOf(ring, it))),
  ];
  const zoneCard = (zone: Zone): Card => {
    const members = ring.members.filter((member) => member.zone === zone.name);
    const move = powerCuts.moveOffer(zone.name);
    const place = placesOf(members).join(', ');
    return { ...zone, place, absence: absenceOf(members), offers: move ? [move] : [] };
  };
  const hostCard = (place: string): Card => {
    const members = ring.members.filter((member) => placeOf(ring, member) === place);
    const name = place.charAt(0).toUpperCase() + place.slice(1);
    return { name, nodes: members.map((member) => member.name), absence: absenceOf(members) };
  };
  return zones.length > 0 ? zones.map(zoneCard) : placesOf(ring.members).map(hostCard);
}
