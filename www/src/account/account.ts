/**
 * The account of a request: what the client heard, who really stores the write, and what follows.
 * It reads the nodes' stores, and not the acknowledgements, because a write that timed out is
 * usually stored. Load it after the first paint.
 */

import type { KeyView } from '../engine/types';
import { plainText } from '../state/node-marks';
import type { Facts } from './facts';
import { keyAccount } from './key';
import { nodeAccount } from './node';
import { readAccount } from './read';
import { recoveryTexts, spentHintsText } from './recovery';
import { repairToCome, transferToCome } from './repair';
import { ringAccount } from './ring';
import { roleText } from './role';
import { essential, joined, type Sentences } from './sentences';
import { writeAccount } from './write';

/** Returns no sentence if the facts name neither a key nor a node. */
export function sentencesOf(facts: Facts): Sentences {
  const { view, node, outlook } = facts;
  if (outlook?.ring) return ringAccount(facts, outlook, outlook.ring);
  if (!view) return node ? nodeAccount(facts, node) : { required: [] };
  const { required, optional = [] } = copiesAccount(facts, view);
  if (!outlook) return { required, optional };
  const [gravest = '', ...others] = optional.filter(Boolean);
  const recoveries = recoveryTexts(facts, outlook);
  return {
    required,
    optional: [
      ...recoveries.map(essential),
      gravest,
      essential(repairToCome(facts, outlook)),
      essential(transferToCome(facts, view, outlook)),
      spentHintsText(outlook),
      facts.request ? roleText(facts, view, facts.request, required.join(' ')) : '',
      ...others,
    ],
  };
}

function copiesAccount(facts: Facts, view: KeyView): Sentences {
  const { request } = facts;
  if (!request) return keyAccount(facts, view);
  const account = request.kind === 'get' ? readAccount : writeAccount;
  return account(facts, view, request);
}

export const markedAccountOf = (facts: Facts): string => joined(sentencesOf(facts));

export const accountOf = (facts: Facts): string => plainText(markedAccountOf(facts));
