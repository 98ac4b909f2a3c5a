/** The wording of the claims about a picture without a key: news, suspicions, and counts of keys. */

import { counted, plural } from '../../shared/prose.ts';
import { markNode, nodeList } from '../state/node-marks';
import type { MembershipChange } from '../state/outlook/outlook';
import { duration } from '../state/text';
import { absenceText } from './phrases';
import type { Absence, Absent } from './reach';

type Change = Pick<MembershipChange, 'kind'>;
type OfNode = { node: string };
/** `count` of `all` nodes or keys. */
type Share = { count: number; all: number };
/** A node without an absence is running. */
type Status = { node: string; absence: Absence | undefined };

const statusText = ({ node, absence }: Status): string =>
  `${markNode(node)} is ${absence ?? 'running'}`;

const hasText = (status: Status): string =>
  status.absence ? `${statusText(status)}, and has` : `${markNode(status.node)} has`;

const afterText = (ms: number): string => (ms ? `After ${duration(ms)}` : 'By now');

function news({ kind, node, count, all }: Change & Share & OfNode): string {
  const some = `${count} of ${all} running nodes ${plural(count, 'knows', 'know')}`;
  const share =
    count === 0 || count === all ? `${count ? 'Every' : 'No'} running node knows` : some;
  return `${share} that ${markNode(node)} has ${kind === 'join' ? 'joined' : 'left'}.`;
}

const REASONS = { old_heartbeat: 'no new heartbeat arrived', timeout: 'requests to it timed out' };

export type Reason = keyof typeof REASONS;

function suspected(claim: Share & { node: string; after_ms: number; reasons: Reason[] }): string {
  const { node, count, all, reasons } = claim;
  const who = count === all && count > 2 ? `all ${count}` : `${count} of ${all}`;
  const why = reasons[0] ? `, because ${reasons.map((by) => REASONS[by]).join(', or ')}` : '';
  return `${afterText(claim.after_ms)}, ${who} ${plural(all, 'node')} ${plural(count, 'suspects', 'suspect')} ${markNode(node)}${why}.`;
}

export type Work = 'transfer' | 'refill';

interface Blocked {
  work: Work | 'news';
  absent: Absent;
  /** Whether the account has told of these nodes' absence already. */
  isTold: boolean;
}

function blocked({ work, absent, isTold }: Blocked): string {
  if (isTold) return `The ${work} waits for ${nodeList(absent.nodes)}.`;
  const them = plural(absent.nodes.length, 'it', 'them');
  return `${absenceText(absent)}, ${work === 'news' ? 'and' : 'so'} the ${work} waits for ${them}.`;
}

function filled(claim: Status & Share): string {
  const { count, all } = claim;
  const ofMany = `${count === all ? 'all' : count || 'none'} of its ${all} keys`;
  const share = ['no key to store', count ? 'its one key' : 'no key'][all] ?? ofMany;
  return `${hasText(claim)} ${share}.`;
}

export const RING_WORDS = {
  news,
  'last-heard': (claim: Change & { took_ms: number; relay?: { node: string; count: number } }) => {
    const { kind, took_ms, relay } = claim;
    const last = `last heard it ${duration(took_ms)} after the ${kind === 'join' ? 'join' : 'removal'}.`;
    if (!relay) return `The ${last}`;
    return `${markNode(relay.node)} had told ${counted(relay.count, 'node')}, and gossip did the rest: the ${last}`;
  },
  'news-cut-off': () => 'The news waits until the partition heals.',
  'news-spreading': () => 'Gossip has not reached the rest yet.',
  'news-unsent': () => 'No member has received the command yet.',
  'news-lost': () => 'The news was lost before gossip could spread it.',
  'removal-ignored': () =>
    'The removal was ignored, because it reached a member that had not heard of the join.',
  suspected,
  noticed: ({ node, isSuspected }: { node: string; isSuspected: boolean }) =>
    isSuspected
      ? `Other nodes suspect ${markNode(node)}.`
      : `No node suspects ${markNode(node)} yet.`,
  trusted: ({ node, count, after_ms }: { node: string; count: number; after_ms: number }) =>
    `${afterText(after_ms)}, ${counted(count, 'node has', 'nodes have')} stopped suspecting ${markNode(node)}.`,

  filled,
  'rest-lost': () => 'No node has the others.',
  draining: (claim: Status & { count: number }) =>
    `${hasText(claim)} ${counted(claim.count, 'key')} left.`,
  drained: ({ node, hasLoss }: { node: string; hasLoss: boolean }) =>
    `${markNode(node)} stores no key any more, and every ${hasLoss ? 'remaining ' : ''}key has its replicas.`,
  'copies-missing': ({ count }: { count: number }) =>
    `${counted(count, 'copy is', 'copies are')} missing.`,
  blocked,
  'senders-empty': ({ work, absent }: { work: Work; absent: Absent }) =>
    `The ${work} waits for ${nodeList(absent.nodes)}, which will have no key to send.`,
  unfinished: ({ work, isSplit }: { work: Work; isSplit: boolean }) =>
    `The ${work} has not finished yet${isSplit ? ', and the partition lasts' : ''}.`,
  'no-refill': () => 'Anti-entropy is off, so nothing refills the rest.',
  unserved: ({ count, all }: Share) =>
    count === 0
      ? `Other nodes keep serving the missing ${plural(all, 'key')}.`
      : `${counted(count, 'key is', 'keys are')} on no reachable node.`,

  status: (claim: Status) => `${statusText(claim)}.`,
  'disk-lost': ({ node }: OfNode) => `${markNode(node)} is down, and has lost its disk.`,
  'restarts-empty': ({
    count,
    all,
    hasAntiEntropy,
  }: OfNode & Share & { hasAntiEntropy: boolean }) => {
    const means = hasAntiEntropy ? 'Then anti-entropy' : 'Only repairs and new writes';
    const some = `${count > 0 ? `only ${count}` : 'none'} of its ${counted(all, 'key')}`;
    return `It will restart empty. ${means} can refill ${count === all ? 'it' : some}.`;
  },
  inventory: (claim: Status & { keys: number; hints: number }) => {
    const hints = claim.hints > 0 ? ` and ${counted(claim.hints, 'hint')}` : '';
    return `${statusText(claim)}, and stores ${claim.keys ? counted(claim.keys, 'key') : 'no key'}${hints}.`;
  },
  'hints-wait': (_: OfNode) => 'Hints wait with their holder.',
  unaffected: (_: OfNode) => 'No data is affected.',
  unshared: ({ count, all }: OfNode & Share) =>
    count === 0
      ? `${plural(all, 'That key', 'Each of those keys')} is also on a node that can be reached.`
      : `${counted(count, 'key has', 'keys have')} a version that no reachable replica stores.`,
  connected: () => 'Every node is running, and can reach all others.',
  split: () => 'The network is split, and no message crosses the partition.',
  'keys-split': ({ count, all }: Share) =>
    `Of ${counted(all, 'key')}, ${count} ${plural(count, 'has', 'have')} replicas on different sides.`,
};
