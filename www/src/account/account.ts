/**
 * The account of a request: what the client heard, who really stores the write, and what follows.
 * It reads the nodes' stores, and not the acknowledgements, because a write that timed out is
 * usually stored. Load it after the first paint.
 */

import type { KeyView, Version } from '../engine/types';
import { plainText } from '../state/node-marks';
import type { Gap } from '../state/outlook/outlook';
import { includes } from '../state/versions';
import { versionText } from './copies';
import type { Facts } from './facts';
import { failuresText, lostDisksText, lostHintsText, lostKeysText } from './harm';
import { keyAccount } from './key';
import { nodeAccount } from './node';
import { readAccount } from './read';
import { recoveryTexts, spentHintsText } from './recovery';
import { repairToCome, transferToCome } from './repair';
import { ringAccount } from './ring';
import { plannedText, roleText, scenarioTexts } from './role';
import { essential, joined, type KeySentences, type Sentences } from './sentences';
import { writeAccount } from './write';

/** Returns no sentence if the facts name neither a key nor a node. */
export function sentencesOf(facts: Facts): Sentences {
  const { harm = [], ...topic } = topicOf(facts);
  const losses = [lostKeysText(facts), ...harm].filter(Boolean);
  if (losses.length > 0) losses.push(lostDisksText(facts));
  const worst = [...losses, failuresText(facts), lostHintsText(facts), ...scenarioTexts(facts)];
  return { ...topic, harm: [plannedText(facts), ...worst].filter(Boolean) };
}

function topicOf(facts: Facts): Sentences {
  const { view, node, outlook, request } = facts;
  if (outlook?.ring) return ringAccount(facts, outlook, outlook.ring);
  if (!view) return node ? nodeAccount(facts, node) : { required: [] };
  const told = copiesAccount(facts, view);
  const { harm, required, optional = [], subject = view.alive, others = '' } = told;
  const role = request && !told.isNodeSpared ? roleText(facts, view, request) : '';
  if (!outlook) {
    return {
      harm,
      required,
      optional: [...optional, essential(others), facts.unreported ? role : ''],
    };
  }
  const isSubject = ({ version }: Gap): boolean => includes(subject, version);
  const isWrite = request && request.kind !== 'get';
  const isOneTopic = !others && (isWrite || subject.length === 1) && outlook.gaps.every(isSubject);
  // Siblings can have the same value.
  const nameOf = (version: Version): string =>
    others &&
    view.alive.length === 2 &&
    !includes(subject, version) &&
    includes(view.alive, version)
      ? 'that version'
      : versionText(facts, version);
  const details = optional.filter(Boolean);
  const later = isOneTopic ? details.splice(1) : [];
  return {
    harm,
    required,
    optional: [
      ...recoveryTexts(facts, outlook).map(essential),
      ...details,
      essential(others),
      essential(repairToCome(facts, outlook, isOneTopic ? undefined : nameOf)),
      essential(transferToCome(facts, view, outlook)),
      spentHintsText(outlook),
      role,
      ...later,
    ],
  };
}

function copiesAccount(facts: Facts, view: KeyView): KeySentences {
  const { request } = facts;
  if (!request) return keyAccount(facts, view);
  const account = request.kind === 'get' ? readAccount : writeAccount;
  return account(facts, view, request);
}

export const markedAccountOf = (facts: Facts): string => joined(sentencesOf(facts));

export const accountOf = (facts: Facts): string => plainText(markedAccountOf(facts));
