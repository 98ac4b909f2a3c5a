/** The account of a picture without a key, after a move that is about no single node. */

import { counted } from '../../shared/prose.ts';
import type { Facts } from './facts';
import { absenceText } from './placement';
import { absenceOf, areSeparated, isReachable } from './reach';
import type { Sentences } from './sentences';

export function networkAccount(
  facts: Facts,
  replicas: ReadonlyMap<string, readonly string[]>,
): Sentences {
  const names = facts.snap.ring.nodes.map(({ name }) => name);
  const absent = names.filter((name) => ![undefined, 'removed'].includes(absenceOf(facts, name)));
  const absence = absent.length > 0 ? `${absenceText(facts, absent)}.` : '';
  const isSplit = (nodes: readonly string[]): boolean => {
    const running = nodes.filter((name) => isReachable(facts, name));
    return running.some((one) => running.some((other) => areSeparated(facts, one, other)));
  };
  if (!isSplit(names)) {
    return { required: [absence || 'Every node is running, and can reach all others.'] };
  }
  const { length } = [...replicas.values()].filter(isSplit);
  const keys = `Of ${counted(replicas.size, 'key')}, ${length} ${length === 1 ? 'has' : 'have'} replicas on different sides.`;
  return {
    required: ['The network is split, and no message crosses the partition.'],
    optional: [replicas.size > 0 ? keys : '', absence],
  };
}
