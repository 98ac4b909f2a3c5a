/** Connects the form for a visitor's key to a live ring. */

import { keyHash } from '../../../pkg/dynamo_peer.js';
import { factsOf } from '../../account/facts';
import type { KeyView, OpView } from '../../engine/types';
import type { Commands } from '../../live/acting/commands';
import { isYetToBeShown } from '../../live/board-requests';
import type { LiveRing } from '../../live/ring';
import { zonesOf } from '../../state/shop/zones';
import type { Versioning } from '../../state/versions';
import type { KeyRequest, KeyRing } from '../../ui/key-form/key-client';
import { keysAddress } from '../../ui/key-form/key-curl';

/** A real ring would keep a tombstone that supersedes nothing for good. */
export function checkDelete(request: KeyRequest, commands: Commands): void {
  // The form passes no context only if its read has failed.
  if (!request.context)
    throw new Error('Nothing was deleted, because the key could not be read first. Try again.');
  if (commands.deletesNothing(request))
    throw new Error('Nothing was deleted, because the last get did not find the key.');
}

/** The picture hides a tombstone beside a value, so no account can say where its delete is stored. */
function explainable(requests: OpView[], view: KeyView | null): OpView[] {
  const latest = requests.find(({ key }) => key === view?.key);
  const isDeleted = latest?.kind === 'delete' && latest.outcome === 'ok';
  const isHidden = isDeleted && view?.alive.some(({ deleted }) => !deleted);
  return isHidden ? requests.filter(({ key }) => key !== latest.key) : requests;
}

export function liveKeyRing(ring: LiveRing, commands: Commands): KeyRing {
  const { run, ui } = ring;
  return {
    // A put with the context of an addition to a class's cart would replace everybody's items.
    requests: () => ring.client.requests.filter(({ item }) => !item),
    async send(request) {
      if (request.kind === 'delete') checkDelete(request, commands);
      await commands.request(request).done;
    },
    show: (key) => ring.show(key),
    placement(key) {
      const replicas = (run.spots.get(key)?.list ?? []).map((node) => run.nodeName(node));
      // The engine has loaded by the time that there are reports.
      return ring.reports ? { hash: keyHash(key), replicas } : undefined;
    },
    facts() {
      const { situation, reports, replay, client } = ring;
      const [[latest], [shown]] = [client.requests, run.snap?.ops ?? []];
      // Until the picture has shown a request, its cards are those from before.
      const isBehind = latest && isYetToBeShown(ring, latest);
      if (!run.snap || !situation || isBehind || (shown && replay.isBusyWith(shown.id)))
        return undefined;
      return factsOf(
        run,
        { ...run.snap, actions: [...situation.actions] },
        {
          versioning: (reports?.view?.settings.versioning ?? 'dotted') as Versioning,
          requests: explainable(client.requests, run.snap.key),
          lost: ring.losses.lost,
        },
      );
    },
    nodes: () =>
      ring.members.flatMap(({ id, name, state }) =>
        state === 'up' && ring.reports?.isLinked(id) ? name : [],
      ),
    situation: () =>
      ring.situation &&
      run.snap && { ...ring.situation, zones: zonesOf(run.snap.ring, ring.zones.names) },
    versioning: () => ring.reports?.view?.settings.versioning ?? '',
    participant: () => (ring.room ? ring.ownName : undefined),
    keysAddress: () => keysAddress(ring.link?.via ?? ''),
    changed: () => ui.changed(),
  };
}
