/** Connects the form for a visitor's key to a live ring. */

import { keyHash } from '../../../pkg/dynamo_peer.js';
import type { Commands } from '../../live/acting/commands';
import type { LiveRing } from '../../live/ring';
import { zonesOf } from '../../state/zones';
import type { KeyRing } from '../../ui/key-client';
import { keysAddress } from '../../ui/key-curl';

export function liveKeyRing(ring: LiveRing, commands: Commands): KeyRing {
  const { run, ui } = ring;
  return {
    // A put with the context of an addition to a class's cart would replace everybody's items.
    requests: () => ring.client.requests.filter(({ item }) => !item),
    send: (request) => commands.request(request).done,
    show: (key) => ring.show(key),
    placement(key) {
      const replicas = (run.spots.get(key)?.list ?? []).map((node) => run.nodeName(node));
      // The engine has loaded by the time that there are reports.
      return ring.reports ? { hash: keyHash(key), replicas } : undefined;
    },
    nodes: () =>
      ring.members.flatMap(({ id, name, state }) =>
        state === 'up' && ring.reports?.isLinked(id) ? name : [],
      ),
    situation: () =>
      ring.situation &&
      run.snap && { ...ring.situation, zones: zonesOf(run.snap.ring, ring.zones.names) },
    versioning: () => ring.reports?.view?.settings?.versioning ?? '',
    participant: () => (ring.room ? ring.ownName : undefined),
    keysAddress: () => keysAddress(ring.link?.via ?? ''),
    changed: () => ui.changed(),
  };
}
