/** The shop's sentence while the form for a visitor's key is open. */

import { keyError } from '../../../shared/key';
import { markedAccountOf } from '../../account/account';
import { type Facts, factsOf } from '../../account/facts';
import type { OpView } from '../../engine/types';
import type { RingPort } from '../../state/ring-port';
import { isShopCart } from '../../state/shop/scenario';
import { visible } from '../invisible';
import { CLIENTS } from './key-client';

/** What a read has returned says nothing about a later fault, or about a shopper's later write. */
function isOutdated({ snap }: Facts, { kind, key, started_ms, latency_ms }: OpView): boolean {
  if (kind !== 'get' || latency_ms === undefined) return false;
  return isShopCart(key) || snap.actions.some(({ from_ms }) => from_ms > started_ms + latency_ms);
}

/** Gives the marked account of the latest request for a key, or else of its copies. */
export function ownKeyAccount(ring: RingPort, key: string): string {
  if (keyError(key)) return 'Type a key to see which nodes store it.';
  const { run } = ring;
  const view = ring.viewOf(key);
  if (!run.snap || !view) return 'Asking the nodes what they store of this key…';
  const { actions = run.actions, ownLost = [] } = ring.situation() ?? {};
  const lost = [...(run.snap.health?.lost ?? []), ...ownLost];
  const facts = factsOf(run, { ...run.snap, actions: [...actions] }, { view, lost });
  const requests = ring.requests.map((op) =>
    op.client === CLIENTS[0] ? { ...op, client: 'You' } : op,
  );
  const latest = requests.find((op) => op.key === key);
  const request = latest && !isOutdated(facts, latest) ? latest : undefined;
  return markedAccountOf({
    ...facts,
    keyName: visible(facts.keyName),
    requests,
    request,
  });
}
