/**
 * The account of a request: what the client heard, who really stores the write, and what follows.
 * It reads the nodes' stores, and not the acknowledgements, because a write that timed out is
 * usually stored. Load it after the first paint.
 */

import type { KeyView, Version } from '../engine/types';
import { plainText } from '../state/node-marks';
import type { Gap } from '../state/outlook/outlook';
import { includes } from '../state/versions';
import type { Claim } from './claims';
import type { Facts } from './facts';
import { lostDisks, lostHints, lostKeys, noQuorum } from './harm';
import { keyAccount } from './key';
import { nodeAccount } from './node';
import { type Mention, termsOf } from './phrases';
import { readAccount } from './read';
import { recoveriesOf, spentHints } from './recovery';
import { repairToCome, transferToCome } from './repair';
import { ringAccount } from './ring';
import { plannedHits, roleOf, scenarioClaims } from './role';
import {
  type Draft,
  essential,
  joined,
  type KeySentences,
  type Sentences,
  toldIn,
} from './sentences';
import { survivorsAccount } from './survivors';
import { writeAccount } from './write';

/** Returns no sentence if the facts name neither a key nor a node. */
export function draftOf(facts: Facts): Draft {
  const { harm = [], ...topic } = topicOf(facts);
  const losses = [lostKeys(facts), ...harm];
  if (losses.some(Boolean)) losses.push(lostDisks(facts));
  const worst = [...losses, noQuorum(facts), lostHints(facts), ...scenarioClaims(facts)];
  return { ...topic, harm: [plannedHits(facts), ...worst], terms: termsOf(facts) };
}

function topicOf(facts: Facts): Sentences {
  const { view, node, outlook, request } = facts;
  if (outlook?.ring) return ringAccount(facts, outlook, outlook.ring);
  if (!view) return node ? nodeAccount(facts, node) : { required: [] };
  const told = copiesAccount(facts, view);
  const { harm, required, optional = [], subject = view.alive, others } = told;
  const role = request && !told.isNodeSpared ? roleOf(facts, view, request) : undefined;
  if (!outlook) {
    return {
      harm,
      required,
      optional: [...optional, essential(others), facts.unreported ? role : undefined],
    };
  }
  const isSubject = ({ version }: Gap): boolean => includes(subject, version);
  const isWrite = request && request.kind !== 'get';
  const isOneTopic = !others && (isWrite || subject.length === 1) && outlook.gaps.every(isSubject);
  // Siblings can have the same value.
  const mention = (version: Version): Mention =>
    others &&
    view.alive.length === 2 &&
    !includes(subject, version) &&
    includes(view.alive, version)
      ? 'that version'
      : version;
  const details = optional.filter(Boolean);
  const later = isOneTopic ? details.splice(1) : [];
  return {
    harm,
    required,
    optional: [
      ...recoveriesOf(facts, outlook).map(essential),
      ...details,
      essential(others),
      ...repairToCome(facts, outlook, isOneTopic ? undefined : mention).map(essential),
      essential(transferToCome(facts, view, outlook)),
      spentHints(outlook),
      role,
      ...later,
    ],
  };
}

function copiesAccount(facts: Facts, view: KeyView): KeySentences {
  const { request } = facts;
  if (!request) return keyAccount(facts, view);
  if (request.kind === 'get') return readAccount(facts, view, request);
  return survivorsAccount(facts, view, request) ?? writeAccount(facts, view, request);
}

/** Returns the claims that are told, after the word limit has been applied. */
export const claimsOf = (facts: Facts): Claim[] => toldIn(draftOf(facts));

export const markedAccountOf = (facts: Facts): string => joined(draftOf(facts));

export const accountOf = (facts: Facts): string => plainText(markedAccountOf(facts));
