/**
 * The account of a request: what the client heard, who really stores the write, and what follows.
 * It reads the nodes' stores, and not the acknowledgements, because a write that timed out is
 * usually stored. Load it after the first paint.
 */

import type { Facts } from './facts';
import { keyAccount } from './key';
import { nodeAccount } from './node';
import { readAccount } from './read';
import { joined, type Sentences } from './sentences';
import { writeAccount } from './write';

/** Returns no sentence if the facts name neither a key nor a node. */
export function sentencesOf(facts: Facts): Sentences {
  const { view, request, node } = facts;
  if (!view) return node ? nodeAccount(facts, node) : { required: [] };
  if (!request) return keyAccount(facts, view);
  const account = request.kind === 'get' ? readAccount : writeAccount;
  return account(facts, view, request);
}

export const accountOf = (facts: Facts): string => joined(sentencesOf(facts));
