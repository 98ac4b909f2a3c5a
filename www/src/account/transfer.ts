/** Says how many of its keys a joining or emptied node has, and what the rest waits for. */

import { counted, plural } from '../../shared/prose.ts';
import { emptiedNodes } from '../engine/actions';
import { markNode, nodeList } from '../state/node-marks';
import type { Outlook } from '../state/outlook/outlook';
import type { Facts } from './facts';
import { lostKeysOf } from './harm';
import { absenceText, unique } from './placement';
import { absenceOf, isReachable } from './reach';

type Replicas = ReadonlyMap<string, readonly string[]>;

const holdersOf = ({ snap }: Facts, key: string): string[] =>
  Object.entries(snap.state.nodes).flatMap(([name, { keys = {} }]) => (key in keys ? name : []));

function statusOf(facts: Facts, node: string): string {
  const absence = absenceOf(facts, node);
  return absence ? `${markNode(node)} is ${absence}, and has` : `${markNode(node)} has`;
}

function shareOf(stored: number, due: number): string {
  if (due === 1) return stored === 1 ? 'its one key' : 'no key';
  return `${stored === due ? 'all' : stored || 'none'} of its ${due} keys`;
}

/** Returns the keys of which a node is a replica: those that are left, and the number of all. */
function dueTo(facts: Facts, node: string): { left: string[]; all: number } {
  const lost = lostKeysOf(facts);
  const own = [...(facts.outlook?.ring?.replicas ?? [])].flatMap(([key, names]) =>
    names.includes(node) ? key : [],
  );
  const left = own.filter((key) => holdersOf(facts, key).length > 0);
  return { left, all: own.filter((key) => left.includes(key) || lost.includes(key)).length };
}

/** Says what can be refilled of an emptied node. */
export function refillText(facts: Facts, node: string): string {
  const { left, all } = dueTo(facts, node);
  if (left.length === all) return 'it';
  return `${left.length > 0 ? `only ${left.length}` : 'none'} of its ${counted(all, 'key')}`;
}

/** Returns the count, and then what the missing keys wait for. */
export function fillTexts(
  facts: Facts,
  outlook: Outlook,
  replicas: Replicas,
  node: string,
  cause: 'join' | 'erase',
): string[] {
  const { left: due, all } = dueTo(facts, node);
  const missing = due.filter((key) => !holdersOf(facts, key).includes(node));
  const status = statusOf(facts, node);
  if (all === 0) return [`${status} no key to store.`];
  const stored = due.length - missing.length;
  const count = `${status} ${shareOf(stored, all)}.`;
  if (missing.length === 0) return stored < all ? [count, 'No node has the others.'] : [count];
  const mechanism = cause === 'join' ? 'The transfer' : 'The refill';
  if (cause === 'erase' && !outlook.settings.anti_entropy)
    return [count, 'Anti-entropy is off, so nothing refills the rest.'];
  const emptied = emptiedNodes(facts.snap.actions).filter((name) => !isReachable(facts, name));
  // A range is sent by the node that gives it up. Any other replica can refill a disk.
  const sendersOf = (key: string): string[] => {
    const holders = holdersOf(facts, key);
    if (cause === 'erase') return holders;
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
  const wait = areEmpty
    ? `${mechanism} waits for ${nodeList(awaited)}, which will have no key to send.`
    : waitText(facts, mechanism, blockers, node);
  return [count, wait, servedText(facts, missing)];
}

/** Returns how many keys a removed node still stores, and what they wait for. */
export function drainTexts(facts: Facts, replicas: Replicas, node: string): string[] {
  const kept = [...replicas].filter(([key]) => holdersOf(facts, key).includes(node));
  const short = [...replicas].flatMap(([key, names]) =>
    names.filter((name) => !holdersOf(facts, key).includes(name)),
  );
  const isGone = facts.snap.state.nodes[node]?.state === 'left';
  if (kept.length === 0 && short.length === 0)
    return [
      `${markNode(node)} stores no key any more, and every ${lostKeysOf(facts).length > 0 ? 'remaining ' : ''}key has its replicas.`,
    ];
  const count =
    kept.length > 0 && !isGone
      ? `${statusOf(facts, node)} ${counted(kept.length, 'key')} left.`
      : `${counted(short.length, 'copy is', 'copies are')} missing.`;
  const involved = [
    ...(kept.length > 0 && !isGone ? [node] : []),
    ...kept.flatMap(([, names]) => names),
    ...short,
  ];
  return [
    count,
    waitText(
      facts,
      'The transfer',
      involved.filter((name) => !isReachable(facts, name)),
      node,
    ),
  ];
}

/** The absences of `named` and of the visitor's node have been told already. */
function waitText(
  facts: Facts,
  subject: string,
  blockers: readonly string[],
  named: string,
): string {
  const absent = [...new Set(blockers)].sort();
  if (absent.length === 0) {
    const isSplit = facts.snap.ring.cuts.length > 0;
    return `${subject} has not finished yet${isSplit ? ', and the partition lasts' : ''}.`;
  }
  const isTold = absent.every((name) => [named, facts.node].includes(name));
  if (isTold) return `${subject} waits for ${nodeList(absent)}.`;
  const them = plural(absent.length, 'it', 'them');
  return `${absenceText(facts, absent)}, so ${subject.toLowerCase()} waits for ${them}.`;
}

function servedText(facts: Facts, missing: readonly string[]): string {
  const { length } = missing.filter(
    (key) => !holdersOf(facts, key).some((name) => isReachable(facts, name)),
  );
  return length === 0
    ? `Other nodes keep serving the missing ${plural(missing.length, 'key', 'keys')}.`
    : `${counted(length, 'key is', 'keys are')} on no reachable node.`;
}
