/** The account of a picture without a key, after a move that is about no single node. */

import type { Facts } from './facts';
import { absentAmong } from './placement';
import { absenceOf, areSeparated, isReachable } from './reach';
import type { Sentence, Sentences } from './sentences';

export function networkAccount(
  facts: Facts,
  replicas: ReadonlyMap<string, readonly string[]>,
): Sentences {
  const names = facts.snap.ring.nodes.map(({ name }) => name);
  const members = names.filter((name) => absenceOf(facts, name) !== 'removed');
  const absence = absentAmong(facts, members);
  const isSplit = (nodes: readonly string[]): boolean => {
    const running = nodes.filter((name) => isReachable(facts, name));
    return running.some((one) => running.some((other) => areSeparated(facts, one, other)));
  };
  if (!isSplit(names)) return { required: [absence ?? { is: 'connected' }] };
  const count = [...replicas.values()].filter(isSplit).length;
  const keys: Sentence = { is: 'keys-split', count, all: replicas.size };
  return { required: [{ is: 'split' }], optional: [replicas.size > 0 ? keys : undefined, absence] };
}
