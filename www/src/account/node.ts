/** The account of a node, for a picture that shows no key. */

import { emptiedNodes } from '../engine/actions';
import type { Version } from '../engine/types';
import { descendsFrom } from '../state/versions';
import type { Claim } from './claims';
import type { Facts } from './facts';
import { absenceOf, isReachable } from './reach';
import type { Sentences } from './sentences';
import { dueTo } from './transfer';

export const isErased = (facts: Facts, node: string): boolean =>
  absenceOf(facts, node) === 'down' && emptiedNodes(facts.snap.actions).includes(node);

export function nodeAccount(facts: Facts, node: string): Sentences {
  const { state } = facts.snap;
  const absence = absenceOf(facts, node);
  const status: Claim = { is: 'status', node, absence };
  const store = state.nodes[node];
  // The page knows only what real nodes store of the selected key.
  if (!store || facts.unreported) return { required: [status] };
  if (isErased(facts, node)) {
    const { left, all } = dueTo(facts, node);
    const hasAntiEntropy = Boolean(facts.outlook?.settings.anti_entropy);
    const refill: Claim = { is: 'restarts-empty', node, count: left.length, all, hasAntiEntropy };
    return { required: [{ is: 'disk-lost', node }, refill] };
  }
  if (!store.keys) return { required: [status] };
  const keys = Object.entries(store.keys);
  const hints = store.hints.length;
  const stores: Claim = { is: 'inventory', node, absence, keys: keys.length, hints };
  if (!absence) return { required: [stores] };
  if (keys.length === 0)
    return { required: [stores, { is: hints ? 'hints-wait' : 'unaffected', node }] };
  const others = Object.entries(state.nodes).filter(([other]) => isReachable(facts, other));
  const isElsewhere = (key: string, version: Version): boolean =>
    others.some(([, other]) =>
      other.keys?.[key]?.some(
        ({ id, clock }) => id === version.id || descendsFrom(clock, version.clock),
      ),
    );
  const unique = keys.filter(([key, versions]) => !versions.every((one) => isElsewhere(key, one)));
  return { required: [stores, { is: 'unshared', node, count: unique.length, all: keys.length }] };
}
