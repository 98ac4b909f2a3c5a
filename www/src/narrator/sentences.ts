/** Puts the narrator's statements into words, with their nodes marked. Load it after the first screen. */

import type { Runtime } from '../../shared/observer/protocol';
import { markedAccountOf } from '../account/account';
import type { Hint } from '../account/copies';
import { mechanismTexts } from '../account/recovery';
import { markNode, nodeList, plainText, withVerb } from '../state/node-marks';
import { count, duration, reasonOf, shortened } from '../state/text';
import * as detection from './detection-words';
import { placementOf } from './first-words';
import type { RequestStatement, Shortage, Statement } from './statements';

const hostOf = (address: string): string => shortened(address.replace(/^\w+:\/\/|\/.*/g, ''));
const quorumOf = (kind: string, need: number): string => `${kind === 'get' ? 'R' : 'W'} = ${need}`;

const KILLED: Record<Runtime, string> = {
  worker: 'worker was terminated',
  process: 'process has discarded its memory and links',
  'durable-object': 'Durable Object has discarded its memory and links',
};

function request(one: RequestStatement): string {
  const { client, kind, key, via, outcome, need, quorum } = one;
  const who = shortened(client);
  const verb = { put: 'write', get: 'read', delete: 'delete' }[kind];
  const what = `${who}’s ${verb} of ${shortened(key)}`;
  if (outcome === 'pending') {
    const wait = need ? `, which waits for ${quorumOf(kind, need)} replicas` : '';
    return `${what} reached ${markNode(via)}${wait}.`;
  }
  if (outcome === 'timeout' && kind !== 'get')
    return `${what} timed out. It may still take effect.`;
  if (outcome !== 'ok') return `${what} failed${one.error && `: ${reasonOf(one.error)}`}.`;
  if (one.missedReplicas) {
    const nodes = `${quorum.length > 1 ? 'nodes' : 'node'} ${nodeList(quorum)}`;
    return `${what} found nothing, because only the fallback ${nodes} responded.`;
  }
  const how = `${nodeList(quorum)} ${kind === 'get' ? 'responded' : 'acknowledged it'}`;
  const detail = quorum.length > 0 ? `: ${how} (${quorumOf(kind, need)})` : '';
  const result = one.latencyMs === undefined ? 'succeeded' : `took ${duration(one.latencyMs)}`;
  return `${what} ${result}${detail}.`;
}

function failureOf(kill: { node: string; runtime?: Runtime; hasLostDisk?: boolean }): string {
  const node = markNode(kill.node);
  if (kill.hasLostDisk) return `${node} has lost its disk`;
  return kill.runtime ? `${node}’s ${KILLED[kill.runtime]}` : `${node} is down`;
}

const holdersOf = (hints: readonly Hint[]): string[] => [...new Set(hints.map((it) => it.holder))];

function hinted(hints: readonly Hint[]): string {
  const holders = holdersOf(hints);
  const owners = [...new Set(hints.map(({ owner }) => owner))];
  const replicas = hints.length > 1 ? 'hinted replicas' : 'a hinted replica';
  const stores = `${withVerb(holders, 'stores', 'store')} ${replicas}`;
  return `${stores} until ${withVerb(owners, 'recovers', 'recover')}.`;
}

const refusal = ({ running, n, rival }: Shortage): string =>
  `With ${running ? `only ${running} of ${n} replicas` : 'no replica'} up, a ${rival} quorum would refuse a write`;

type Worded = Exclude<Statement, { is: 'account' }>;
type Sentences = { [S in Worded as S['is']]: (statement: S) => string };

const SENTENCES: Sentences = {
  placement: ({ n }) => placementOf(n),
  stored: ({ nodes, bystanders, next }) => {
    const stored = `${withVerb(nodes, 'stores', 'each store')} a replica.`;
    if (next === 'refused') return `${stored} This page may not kill ${nodes[1] ? 'them' : 'it'}.`;
    if (next === 'nothing') return stored;
    return bystanders.length > 0
      ? `The cart does not belong on ${nodeList(bystanders)}, so try killing one of its replicas.`
      : `${stored} What if ${nodes[1] ? 'one of them' : 'it'} fails?`;
  },
  stale: ({ nodes }) =>
    `${withVerb(nodes, 'lacks', 'lack')} the newest version of the cart, ` +
    'until a repair or a write arrives.',
  siblings: ({ count: versions, read }) =>
    `Ann’s cart has ${versions} concurrent versions. ` +
    {
      nothing: 'She reads them, then merges them.',
      some: 'Her last read did not return them all, so a sibling will remain.',
      all: 'She has read them, so her next write merges them.',
    }[read],
  unseen: () => 'The ring stores a cart that Ann has not seen. She reads it before she adds to it.',
  deleted: () => 'Ann’s cart was deleted. Its newest version is a tombstone.',
  empty: () => 'No running node stores Ann’s cart.',
  refilling: ({ nodes }) => `Anti-entropy is refilling ${nodeList(nodes)} from the other replicas.`,
  'too-few-running': ({ w }) =>
    `Even Dynamo has a limit: a write needs W = ${count(w, 'running node')}.`,
  'replicas-down': ({ nodes, hasFallback, shortage }) => {
    const down = `${withVerb(nodes, 'is', 'are')} down`;
    if (!hasFallback) return `${down}, and no fallback node is left.`;
    return `${shortage ? refusal(shortage) : down}. Can Ann still add to her cart?`;
  },
  killed: (one) => `${failureOf(one)}. Can Ann still add to her cart?`,
  gossiping: (one) => detection.gossiping(failureOf(one), one.node),
  suspected: (one) => `${one.hasLostDisk ? `${failureOf(one)}. ` : ''}${detection.suspected(one)}`,
  returning: detection.returning,
  paused: ({ nodes }) => `${withVerb(nodes, 'is', 'are')} paused.`,
  'enough-replicas': ({ hints, quorum, route }) => {
    const saved = `${nodeList(quorum)} acknowledged the write first (${quorumOf('put', quorum.length)}).`;
    if (!route) return `${saved} ${hinted(hints)}`;
    const keeps = withVerb(holdersOf(hints), 'stores a hinted replica', 'store hinted replicas');
    return `${detection.routed(route)}. ${keeps} instead. ${saved}`;
  },
  sloppy: ({ replicas, fallbacks, w, shortage, route }) => {
    const others = replicas.length > 0 ? `${nodeList(replicas)} and ` : '';
    const nodes = `${others}fallback ${fallbacks[1] ? 'nodes' : 'node'} ${nodeList(fallbacks)}`;
    const refused = `A ${shortage.rival} quorum would have refused`;
    return route
      ? `${detection.routed(route)}. ${refused}, but the sloppy quorum counted ${nodes}.`
      : `${refused} this write. Dynamo’s sloppy quorum counted ${nodes} toward W = ${w}.`;
  },
  handoff: ({ holder, owner, reasons = [] }) =>
    reasons.map(detection.dueHint).join(' ') ||
    `${markNode(holder)} has a hinted replica to deliver to ${markNode(owner)}.`,
  'handed-off': ({ hints, repaired }) => {
    // After the sentence about another repair, "that" would mean the repair.
    const opening = repaired ? 'Hinted handoff has ended too' : 'That was hinted handoff';
    const delivery = hints ? `the ${hints > 1 ? 'hints' : 'hint'} went home, and ` : '';
    return `${opening}: ${delivery}every replica has caught up.`;
  },
  coordinating: ({ node, kind, need, route }) =>
    route
      ? detection.routing(route)
      : `${markNode(node)} contacts the replicas and waits until ${quorumOf(kind, need)} confirm.`,
  'coordinator-down': ({ node }) =>
    `The request’s coordinator, ${markNode(node)}, is not running. The client waits.`,
  'coordinator-restarted': ({ node }) =>
    `${markNode(node)} has restarted, and has forgotten the request. The client waits.`,
  settling: () => 'The nodes are still at work. Watch Ann’s cart.',
  replicating: ({ node, n, route }) =>
    route?.unsuspected.length
      ? detection.awaiting(route)
      : `Ann’s cart is saved, but ${markNode(node)} still wants N = ${n} copies.`,
  partition: ({ from, to, isOneWay }) =>
    isOneWay
      ? `The network drops all messages from ${nodeList(from)} to ${nodeList(to)}.`
      : `A network partition separates ${nodeList(from)} from ${nodeList(to)}.`,
  request,

  starting: () => 'Starting the nodes…',
  'not-started': () => 'This tab could not start its nodes.',
  searching: () => 'Looking for the ring’s nodes. Without a server, they must run in this browser.',
  connecting: ({ address }) => `Connecting to ${hostOf(address)}…`,
  disconnected: ({ address }) =>
    `This page has lost its connection to ${hostOf(address)}. ` +
    'It reconnects when the server is back.',
  refused: ({ address, reason }) =>
    address.startsWith('channel:')
      ? `The nodes of another tab refused this page: ${reasonOf(reason)}. Reload or close that tab.`
      : `The node at ${hostOf(address)} refused this page: ${reasonOf(reason)}.`,
  suspended: ({ nodes }) =>
    `${withVerb(nodes, 'runs', 'run')} in another tab, which does not respond. ` +
    'The browser may have suspended it. Switch to that tab, or close it.',
  unknown: ({ nodes, areSuspected }) =>
    `${withVerb(nodes, 'does not report, so its', 'do not report, so their')} state is unknown.` +
    (areSuspected ? ` Every running node suspects ${nodes.length > 1 ? 'them' : 'it'}.` : ''),
  'own-node': ({ node, state }) =>
    ({
      waiting: `This tab is node ${markNode(node)}. It is waiting for a member to add it.`,
      joining: `${markNode(node)} is joining the ring.`,
      leaving: `${markNode(node)} is transferring its data. Keep this tab open.`,
    })[state],
  'no-ring': () =>
    'Every running node has lost its disk. The ring forms again when all members reach each other.',
  'not-founded': () =>
    'No node has a ring. If this is a new ring, run “ring init” once, in a terminal. ' +
    'If the ring has existed, start its surviving nodes instead.',
  'removal-waits': ({ node }) =>
    `${markNode(node)}’s removal is waiting: ${markNode(node)} is down, and this key’s remaining replicas are refilling.`,
  'too-small': ({ members, r, w }) =>
    `The ring has ${count(members, 'node')}, too few for R = ${r} and W = ${w}.`,
  forming: () => 'The ring is forming: some keys do not have enough replicas yet.',
  joining: () => 'A new node asks a member to add it.',
  joined: ({ node, isKnownToAll }) =>
    isKnownToAll
      ? `Every running node knows that ${markNode(node)} has joined.`
      : `${markNode(node)} has joined and takes its share of the keys. The news is spreading.`,
  leaving: ({ nodes }) =>
    `${withVerb(nodes, 'is', 'are')} leaving the ring, ` +
    `and must first transfer ${nodes[1] ? 'their' : 'its'} data.`,
  left: ({ node }) => `${markNode(node)} has left the ring.`,
  discarded: ({ client, value }) =>
    `${client}’s write of “${shortened(value)}” was acknowledged, but it is gone: ` +
    'the versioning discarded it for a concurrent write.',
  sending: ({ client, via }) => `${client}’s request is on its way to ${markNode(via)}.`,
  'other-key': ({ key }) => `These are the replicas of ${shortened(key)}.`,
  'all-keys': () => 'The picture shows all keys.',
};

export function markedSentenceOf(statement: Statement): string {
  const { recoveries = [], emptied = [] } = statement.repaired ?? {};
  const repairs = mechanismTexts(recoveries, emptied, true).map(([longest]) => longest);
  if (statement.is === 'account') return [markedAccountOf(statement.facts), ...repairs].join(' ');
  const sentence = (SENTENCES[statement.is] as (statement: Worded) => string)(statement);
  return (statement.is === 'request' ? [sentence, ...repairs] : [...repairs, sentence]).join(' ');
}

export const sentenceOf = (statement: Statement): string => plainText(markedSentenceOf(statement));
