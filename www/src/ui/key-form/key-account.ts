/** The shop's sentence while the form for a visitor's key is open. */

import { keyError } from '../../../shared/key';
import { markedAccountOf } from '../../account/account';
import type { Facts } from '../../account/facts';
import type { OpView } from '../../engine/types';
import { isShopCart } from '../../state/shop/scenario';
import { visible } from '../invisible';
import { CLIENTS } from './key-client';

/** What a read has returned says nothing about a later fault, or about a shopper's later write. */
function isOutdated({ snap }: Facts, { kind, key, started_ms, latency_ms }: OpView): boolean {
  if (kind !== 'get' || latency_ms === undefined) return false;
  return isShopCart(key) || snap.actions.some(({ from_ms }) => from_ms > started_ms + latency_ms);
}

/** Gives the marked account of the latest request for a key, or else of its copies. */
export function ownKeyAccount(key: string, facts: Facts | undefined): string {
  if (keyError(key)) return 'Type a key to see which nodes store it.';
  if (facts?.view?.key !== key) return 'Asking the nodes what they store of this key…';
  const requests = facts.requests.map((op) =>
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
