/**
 * The account of a request: what the client heard, who really stores the write, and what follows.
 * It reads the nodes' stores, and not the acknowledgements, because a write that timed out is
 * usually stored. Load it after the first paint.
 */

import type { Facts } from './facts';
import { keyAccount } from './key';
import { nodeAccount } from './node';
import { readAccount } from './read';
import { joined } from './sentences';
import { writeAccount } from './write';

/** Returns an empty text if the facts name neither a key nor a node. */
export function accountOf(facts: Facts): string {
  const { view, request, node } = facts;
  if (!view) return node ? joined(nodeAccount(facts, node)) : '';
  if (!request) return joined(keyAccount(facts, view));
  const account = request.kind === 'get' ? readAccount : writeAccount;
  return joined(account(facts, view, request));
}
