/** Says how many of its keys a joining or emptied node has, and what the rest waits for. */

import { emptiedNodes } from '../engine/actions';
import type { Outlook } from '../state/outlook/outlook';
import type { Claim } from './claims';
import { unique } from './copies';
import type { Facts } from './facts';
import { lostKeysOf } from './harm';
import { absenceOf, absentOf, isReachable } from './reach';
import type { Work } from './words-ring';

type Replicas = ReadonlyMap<string, readonly string[]>;

const holdersOf = ({ snap }: Facts, key: string): string[] =>
  Object.entries(snap.state.nodes).flatMap(([name, { keys = {} }]) => (key in keys ? name : []));

/** Returns the keys of which a node is a replica: those that are left, and the number of all. */
export function dueTo(facts: Facts, node: string): { left: string[]; all: number } {
  const lost = lostKeysOf(facts);
  const own = [...(facts.outlook?.ring?.replicas ?? [])].flatMap(([key, names]) =>
    names.includes(node) ? key : [],
  );
  const left = own.filter((key) => holdersOf(facts, key).length > 0);
  return { left, all: own.filter((key) => left.includes(key) || lost.includes(key)).length };
}

/** Returns the count, and then what the missing keys wait for. */
export function fillOf(
  facts: Facts,
  outlook: Outlook,
  replicas: Replicas,
  node: string,
  work: Work,
): Claim[] {
  const { left: due, all } = dueTo(facts, node);
  const missing = due.filter((key) => !holdersOf(facts, key).includes(node));
  const count = due.length - missing.length;
  const filled: Claim = { is: 'filled', node, absence: absenceOf(facts, node), count, all };
  if (missing.length === 0) return count < all ? [filled, { is: 'rest-lost' }] : [filled];
  if (work === 'refill' && !outlook.settings.anti_entropy) return [filled, { is: 'no-refill' }];
  const emptied = emptiedNodes(facts.snap.actions).filter((name) => !isReachable(facts, name));
  // A range is sent by the node that gives it up. Any other replica can refill a disk.
  const sendersOf = (key: string): string[] => {
    const holders = holdersOf(facts, key);
    if (work === 'refill') return holders;
    const givers = holders.filter((name) => !replicas.get(key)?.includes(name));
    // A node that has lost the key with its disk must still give up the range.
    return givers.length > 0 ? givers : emptied;
  };
  const blockers = isReachable(facts, node)
    ? missing
        .map(sendersOf)
        .filter((names) => names.every((name) => !isReachable(facts, name)))
        .flat()
    : [node];
  const awaited = unique(blockers).sort();
  const areEmpty = awaited[0] && awaited.every((name) => name !== node && emptied.includes(name));
  const wait: Claim = areEmpty
    ? { is: 'senders-empty', work, absent: absentOf(facts, awaited) }
    : waitOf(facts, work, blockers, node);
  const unserved = missing.filter(
    (key) => !holdersOf(facts, key).some((name) => isReachable(facts, name)),
  );
  return [filled, wait, { is: 'unserved', count: unserved.length, all: missing.length }];
}

/** Returns how many keys a removed node still stores, and what they wait for. */
export function drainOf(facts: Facts, replicas: Replicas, node: string): Claim[] {
  const kept = [...replicas].filter(([key]) => holdersOf(facts, key).includes(node));
  const short = [...replicas].flatMap(([key, names]) =>
    names.filter((name) => !holdersOf(facts, key).includes(name)),
  );
  if (kept.length === 0 && short.length === 0)
    return [{ is: 'drained', node, hasLoss: lostKeysOf(facts).length > 0 }];
  const absence = absenceOf(facts, node);
  const isDraining = kept.length > 0 && absence !== 'removed';
  const count: Claim = isDraining
    ? { is: 'draining', node, absence, count: kept.length }
    : { is: 'copies-missing', count: short.length };
  const involved = [...(isDraining ? [node] : []), ...kept.flatMap(([, names]) => names), ...short];
  const blockers = involved.filter((name) => !isReachable(facts, name));
  return [count, waitOf(facts, 'transfer', blockers, node)];
}

/** The absences of `named` and of the visitor's node have been told already. */
function waitOf(facts: Facts, work: Work, blockers: readonly string[], named: string): Claim {
  if (blockers.length === 0)
    return { is: 'unfinished', work, isSplit: facts.snap.ring.cuts.length > 0 };
  const isTold = blockers.every((name) => [named, facts.node].includes(name));
  return { is: 'blocked', work, absent: absentOf(facts, unique(blockers).sort()), isTold };
}
