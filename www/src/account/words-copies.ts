/** The wording of the claims about who stores a version, and what follows from that. */

import { plural } from '../../shared/prose.ts';
import type { Version } from '../engine/types';
import { markNode, nodeList, withVerb } from '../state/node-marks';
import { absenceText, type Mention, mentionText, type Terms } from './phrases';
import type { Absent } from './reach';

export interface Stored {
  what: keyof ReturnType<typeof namesOf>;
  /** The value of an older version. */
  value?: Version['value'];
  nodes: string[];
  /** The nodes that keep hints, the replicas that those are for, and their number. */
  holders: string[];
  owners: string[];
  count: number;
  /** Whether the hints wait only for their replicas to return. */
  isWaiting: boolean;
  /** The outcome of the request, which the copies contrast with. */
  despite?: 'pending' | 'timeout' | 'stale';
  isSuperseded?: boolean;
  hasHintedSibling?: boolean;
}

const namesOf = ({ key, quoted }: Terms, value: Version['value']) => ({
  write: 'it',
  delete: 'its tombstone',
  'missed version': 'a version that the read lacks',
  'missed tombstone': 'a tombstone that the read lacks',
  newest: `the newest version of ${key}`,
  older: `the older version ${quoted(value)}`,
  tombstone: `the tombstone of ${key}`,
  siblings: `concurrent versions of ${key}`,
  'one sibling': `one version of ${key}`,
});

const OPENINGS = { pending: 'So far, ', timeout: 'Yet ', stale: 'That is stale: ' };

/** For example "A and C store it, and D keeps a hint until B returns". */
function holdersText({ nodes, holders, owners, count, isWaiting }: Stored, what: string): string {
  const stores = `${withVerb(nodes, 'stores', 'store')} ${what}`;
  if (count === 0) return stores;
  const purpose = isWaiting
    ? `until ${withVerb(owners, 'returns', 'return')}`
    : `for ${nodeList(owners)}`;
  const keeps = withVerb(holders, 'keeps', 'keep');
  const asHints = `${plural(count, 'a hint', 'hints')} ${purpose}`;
  return nodes.length > 0 ? `${stores}, and ${keeps} ${asHints}` : `${keeps} ${what} as ${asHints}`;
}

function stored(claim: Stored, terms: Terms): string {
  const opening = claim.despite ? OPENINGS[claim.despite] : '';
  const holders = holdersText(claim, namesOf(terms, claim.value)[claim.what]);
  const ending = claim.isSuperseded ? ', but another write has superseded it' : '';
  const sibling = claim.hasHintedSibling ? ' A concurrent version exists only as a hint.' : '';
  return `${opening}${holders}${ending}.${sibling}`;
}

interface Siblings {
  holders: string[];
  versions: Version[];
  /** Whether the first has the value of the account's write. */
  isEqual: boolean;
  isBrief?: boolean;
}

function siblings({ holders, versions, isEqual, isBrief }: Siblings, terms: Terms): string {
  const [other, more] = versions;
  const version = isEqual
    ? 'a concurrent version with the same value'
    : `the concurrent version ${terms.quoted(other?.value)}`;
  const one = other?.deleted ? 'a concurrent tombstone' : version;
  const result = isBrief ? '' : `, so ${terms.key} has siblings`;
  return `${withVerb(holders, 'has', 'have')} ${more ? 'concurrent versions' : one}${result}.`;
}

/** `replicas` are those of the absent holders that store it for themselves. */
function outOfReach(claim: { absent: Absent; it: Mention; replicas: string[] }, terms: Terms) {
  const { absent, it, replicas } = claim;
  const isAny = replicas.length > 1 && replicas.length === absent.nodes.length;
  const who = isAny ? 'one of them' : replicas.map(markNode).join(' or ');
  const until = who ? `${who} returns` : 'a hint is delivered';
  return `${absenceText(absent)}, so a read can miss ${mentionText(it, terms)} until ${until}.`;
}

interface OnlyHinted {
  /** The nodes that store it for themselves, if there are any. */
  absent?: Absent;
  it: Mention;
  count: number;
  canBeMissed?: boolean;
}

function onlyHinted({ absent, it, count, canBeMissed }: OnlyHinted, terms: Terms): string {
  const fact = `${absent ? `${absenceText(absent)}. ` : ''}No reachable replica has ${mentionText(it, terms)}`;
  // The return of a replica that stores it would do as well as a handoff.
  const until = absent ? '' : ` until ${plural(count, 'the', 'a')} hint is delivered`;
  return canBeMissed ? `${fact}, so a read can miss it${until}.` : `${fact}.`;
}

type About = { nodes: string[]; it: Mention };

export const COPY_WORDS = {
  stored,
  siblings,
  'not-stored': ({ when }: { when: 'so far' | 'any more' }) => `No node stores it ${when}.`,
  'no-copy': ({ isCollected }: { isCollected?: boolean }, { key }: Terms) =>
    `No node stores ${key}${isCollected ? ': it was deleted, and its tombstones have been collected' : ''}.`,
  unreported: ({ isOfKey, silent }: { isOfKey?: boolean; silent: string[] }, { key }: Terms) => {
    const but = silent[0] ? `, but ${withVerb(silent, 'has', 'have')} not reported since` : '';
    return `No node has reported a copy${isOfKey ? ` of ${key}` : ''}${but}.`;
  },
  superseded: () => 'Another write has superseded it.',
  'nothing-newer': () => 'No node has anything newer.',
  absent: ({ absent }: { absent: Absent }) => `${absenceText(absent)}.`,
  'no-old-copy': ({ absent }: { absent: Absent }) =>
    `${absenceText(absent)}, but has no old copy to bring back.`,
  'not-replica': ({ node }: { node: string }, { key }: Terms) =>
    `${markNode(node)} is not a replica of ${key}.`,
  'out-of-reach': outOfReach,
  'only-hinted': onlyHinted,
  stranded: ({ absent, owners, count }: { absent: Absent; owners: string[]; count: number }) =>
    `${absenceText(absent)}, so the ${plural(count, 'hint')} cannot reach ${nodeList(owners)} for now.`,
  'copy-erased': ({ nodes }: { nodes: string[] }) =>
    `${withVerb(nodes, 'lost its copy with its disk, and needs', 'lost their copies with their disks, and need')} a repair.`,
  lacks: ({ nodes, it }: About, terms: Terms) =>
    `${withVerb(nodes, 'lacks', 'lack')} ${mentionText(it, terms)}.`,
  'lacks-several': ({ nodes, isAll }: { nodes: string[]; isAll: boolean }) =>
    `${withVerb(nodes, 'lacks', 'lack')} ${isAll ? 'every version' : 'some versions'}.`,
  unhinted: ({ nodes, it }: About, terms: Terms) =>
    `${withVerb(nodes, 'lacks', 'lack')} ${mentionText(it, terms)}, and no node has a hint for ${plural(nodes.length, nodeList(nodes), 'them')}.`,
  'hint-repeats': ({ absent }: { absent: Absent }) =>
    `${absenceText(absent)}. It will send its hint when it returns, which does no harm.`,
  delivered: ({ holders, owners }: { holders: string[]; owners: string[] }) =>
    `${withVerb(holders, 'has delivered its hint', 'have delivered their hints')} to ${nodeList(owners)}.`,
  'missed-across': ({ nodes, it }: About, terms: Terms) =>
    `Across the partition, a read at ${nodeList(nodes)} can miss ${mentionText(it, terms)}.`,
  'fails-across': ({ nodes }: { nodes: string[] }) =>
    `Across the partition, a read at ${nodeList(nodes)} fails.`,
  'still-served': ({ absent, nodes, it }: About & { absent: Absent }, terms: Terms) =>
    `${absenceText(absent)}, but ${nodeList(nodes)} can still serve ${mentionText(it, terms)}.`,
};
