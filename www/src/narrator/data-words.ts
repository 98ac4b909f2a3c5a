/** Puts the statements about many keys into words. */

import type { BatchProgress, ReplicaMoves } from '../engine/types';
import { addedKey, isUnderWay } from '../state/added-keys';
import { markNode, nodeList } from '../state/node-marks';
import type { RunView } from '../state/run-store';
import { count, figure, shortened } from '../state/text';
import type { Moves, Of, Spread } from './statements';

type Names = Pick<RunView, 'keyName'>;

const failures = ({ failed, requests }: BatchProgress, noun: string): string =>
  failed > 0 ? `${figure(failed)} of the ${count(requests, noun)} failed. ` : '';

const nodeNoun = ({ isOfRunning }: Spread): string => (isOfRunning ? 'running node' : 'node');

/** For example "the fullest node, C, stores 72 keys: 1.5 times as many as the emptiest, A, with 48". */
export function storedText(spread: Spread): string {
  const { most, least } = spread;
  if (most.count === least.count)
    return `every ${nodeNoun(spread)} stores ${count(most.count, 'key')}`;
  const fullest = `the fullest ${nodeNoun(spread)}, ${markNode(most.node)}, stores ${count(most.count, 'key')}`;
  const emptiest = `the emptiest, ${markNode(least.node)},`;
  if (least.count === 0) return `${fullest}, and ${emptiest} stores none`;
  const ratio = most.count / least.count;
  return `${fullest}: ${ratio.toFixed(ratio < 1.05 ? 2 : 1)} times as many as ${emptiest} with ${figure(least.count)}`;
}

export function fill({ batch, stored }: Of<'fill'>): string {
  const keys = `${addedKey(batch.from)} to ${addedKey(batch.to)}`;
  if (isUnderWay(batch)) return `A client writes the keys ${keys}.`;
  const outcome =
    batch.failed > 0
      ? `${failures(batch, 'write')}A key without an acknowledged write may be stored, but has no dot. `
      : `The ring stores ${keys}. `;
  return stored ? `${outcome}Now ${storedText(stored)}.` : outcome.trim();
}

export function reads({ batch, answered, hot }: Of<'reads'>, names: Names): string {
  const all = count(batch.requests, 'read');
  const key = batch.hot === undefined ? '' : shortened(names.keyName(batch.hot), 24);
  if (isUnderWay(batch)) {
    const which = key ? `, and half of them are for ${key}` : ', one key after another';
    return `A client sends ${all}${which}. A key’s replicas answer each read of it.`;
  }
  const opening = `${failures(batch, 'read')}${key ? `Half of the ${all} were for ${key}` : `The ${all} took the keys in turn`}.`;
  if (hot?.othersMost !== undefined && hot.least > hot.othersMost) {
    const each = hot.replicas.length > 1 ? 'replicas' : 'replica';
    return `${opening} Its ${each} ${nodeList(hot.replicas)} answered at least ${figure(hot.least)}${hot.replicas.length > 1 ? ' each' : ''}, and no other node more than ${figure(hot.othersMost)}.`;
  }
  if (!answered) return opening;
  const { most, least } = answered;
  if (most.count === least.count)
    return `${opening} Every ${nodeNoun(answered)} answered ${count(most.count, 'read')}.`;
  return `${opening} The busiest ${nodeNoun(answered)}, ${markNode(most.node)}, answered ${count(most.count, 'read')}, and the least busy, ${markNode(least.node)}, ${figure(least.count)}.`;
}

const nodesIn = (routes: readonly ReplicaMoves[], end: 'from' | 'to'): string[] =>
  [...new Set(routes.flatMap((route) => route[end] ?? []))].sort();

export function moves({ moved, waiting, replicas, routes }: Moves): string {
  const givers = nodesIn(routes, 'from');
  const from = givers.length > 0 ? ` from ${nodeList(givers)}` : '';
  const way = `${from} to ${nodeList(nodesIn(routes, 'to'))}`;
  const some = `${figure(moved + waiting)} of the ${count(replicas, 'replica')}`;
  return waiting > 0
    ? `${some} are to move${way}.`
    : `${some} moved${way}. No other replica moved.`;
}

export function refill({ routes, stored }: NonNullable<Of<'recovery'>['refill']>): string {
  if (stored === 0) return 'Its disk is empty.';
  const senders = nodesIn(routes, 'from');
  const isComplete = routes.reduce((sum, { moved }) => sum + moved, 0) >= stored;
  const from = `${isComplete ? '' : ', among others'} from ${nodeList(senders)}`;
  const received = `It has received ${count(stored, 'replica')}`;
  return senders.length > 0
    ? `${received}${from}.`
    : `${received}. Anti-entropy refills it from the nodes that share its ranges.`;
}
