/** Puts the narrator's statements and actions into words. */

import type { Runtime } from '../../shared/observer/protocol';
import type { Hint } from '../account/copies';
import type { Facts } from '../account/facts';
import { listOf, withVerb } from '../state/name-lists';
import { count, duration, reasonOf, shortened } from '../state/text';
import type { Action, RequestStatement, Shortage, Statement } from './statements';

/** The name of a client that gave none. The page's own requests always do. */
export const UNNAMED_CLIENT = 'HTTP client';

const hostOf = (address: string): string => shortened(address.replace(/^\w+:\/\/|\/.*/g, ''));
const quorumOf = (kind: string, need: number): string => `${kind === 'get' ? 'R' : 'W'} = ${need}`;

const KILLED: Record<Runtime, string> = {
  worker: 'worker was terminated',
  process: 'process has discarded its memory and links',
  'durable-object': 'Durable Object has discarded its memory and links',
};

function request(one: RequestStatement): string {
  const { client, kind, key, via, outcome, need, quorum } = one;
  const who = client === UNNAMED_CLIENT ? 'An HTTP client' : shortened(client);
  const verb = { put: 'write', get: 'read', delete: 'delete' }[kind];
  const what = `${who}’s ${verb} of ${shortened(key)}`;
  if (outcome === 'pending') {
    const wait = need ? `, which waits for ${quorumOf(kind, need)} replicas` : '';
    return `${what} reached ${via}${wait}.`;
  }
  if (outcome === 'timeout' && kind !== 'get')
    return `${what} timed out. It may still take effect.`;
  if (outcome !== 'ok') return `${what} failed${one.error && `: ${reasonOf(one.error)}`}.`;
  if (one.missedReplicas) {
    const nodes = `${quorum.length > 1 ? 'nodes' : 'node'} ${listOf(quorum)}`;
    return `${what} found nothing, because only the fallback ${nodes} responded.`;
  }
  const how = `${listOf(quorum)} ${kind === 'get' ? 'responded' : 'acknowledged it'}`;
  const detail = quorum.length > 0 ? `: ${how} (${quorumOf(kind, need)})` : '';
  const result = one.latencyMs === undefined ? 'succeeded' : `took ${duration(one.latencyMs)}`;
  return `${what} ${result}${detail}.`;
}

function hinted(hints: readonly Hint[]): string {
  const holders = [...new Set(hints.map(({ holder }) => holder))];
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
  placement: ({ n }) =>
    `Ann’s cart belongs on the first ${n > 1 ? `${n} nodes` : 'node'} clockwise from its key.`,
  stored: ({ nodes, bystanders, next }) => {
    const stored = `${withVerb(nodes, 'stores', 'each store')} a replica.`;
    if (next === 'refused') return `${stored} This page may not kill ${nodes[1] ? 'them' : 'it'}.`;
    if (next === 'nothing') return stored;
    return bystanders.length > 0
      ? `The cart does not belong on ${listOf(bystanders)}, so try killing one of its replicas.`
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
  refilling: ({ nodes }) => `Anti-entropy is refilling ${listOf(nodes)} from the other replicas.`,
  'too-few-running': ({ w }) =>
    `Even Dynamo has a limit: a write needs W = ${count(w, 'running node')}.`,
  'replicas-down': ({ nodes, hasFallback, shortage }) => {
    const down = `${withVerb(nodes, 'is', 'are')} down`;
    if (!hasFallback) return `${down}, and no fallback node is left.`;
    return `${shortage ? refusal(shortage) : down}. Can Ann still add to her cart?`;
  },
  killed: ({ node, runtime, hasLostDisk }) =>
    `${hasLostDisk ? `${node} has lost its disk` : `${node}’s ${KILLED[runtime]}`}. ` +
    'Can Ann still add to her cart?',
  paused: ({ nodes }) => `${withVerb(nodes, 'is', 'are')} paused.`,
  'enough-replicas': ({ hints, nodes, n }) =>
    `${listOf(nodes)} acknowledged the write: ${nodes.length} of ${n} replicas` +
    `${2 * nodes.length > n ? ', a majority' : ''}. ${hinted(hints)}`,
  sloppy: ({ fallbacks, w, shortage }) =>
    `A ${shortage.rival} quorum would have refused this write. Dynamo’s sloppy quorum counted ` +
    `the fallback ${fallbacks[1] ? 'nodes' : 'node'} ${listOf(fallbacks)} toward W = ${w}.`,
  handoff: ({ holder, owner }) =>
    `${owner} responds again, so ${holder} delivers its hinted replica.`,
  'handed-off': () =>
    'That was hinted handoff: every replica has caught up, and Ann never had to wait for that.',
  coordinating: ({ node, kind, need }) =>
    `${node} contacts the replicas and waits until ${quorumOf(kind, need)} confirm.`,
  'coordinator-down': ({ node }) =>
    `The request’s coordinator, ${node}, is not running. The client waits.`,
  'coordinator-restarted': ({ node }) =>
    `${node} has restarted, and has forgotten the request. The client waits.`,
  settling: () => 'The nodes are still at work. Watch Ann’s cart.',
  replicating: ({ node, n }) => `Ann’s cart is saved, but ${node} still wants N = ${n} copies.`,
  partition: ({ from, to, isOneWay }) =>
    isOneWay
      ? `The network drops all messages from ${listOf(from)} to ${listOf(to)}.`
      : `A network partition separates ${listOf(from)} from ${listOf(to)}.`,
  request,

  starting: () => 'Starting the nodes…',
  'not-started': () => 'This tab could not start its nodes.',
  searching: () => 'Looking for the ring’s nodes. Without a server, they must run in this browser.',
  connecting: ({ address }) => `Connecting to ${hostOf(address)}…`,
  disconnected: ({ address }) =>
    `This page has lost its connection to ${hostOf(address)}. ` +
    'It reconnects when the server is back.',
  refused: ({ address, reason }) =>
    `The node at ${hostOf(address)} refused this page: ${reasonOf(reason)}.`,
  suspended: ({ nodes }) =>
    `${withVerb(nodes, 'runs', 'run')} in another tab, which does not respond. ` +
    'The browser may have suspended it. Switch to that tab, or close it.',
  unknown: ({ nodes }) =>
    `${withVerb(nodes, 'does not report, so its', 'do not report, so their')} state is unknown.`,
  'own-node': ({ node, state }) =>
    ({
      waiting: `This tab is node ${node}. It is waiting for a member to add it.`,
      joining: `${node} is joining the ring.`,
      leaving: `${node} is transferring its data. Keep this tab open.`,
      withholding: `${node} was removed from the ring. It hands over no more data, because that could bring deleted keys back.`,
    })[state],
  'no-ring': () =>
    'Every running node has lost its disk. The ring forms again when all members reach each other.',
  'removal-waits': ({ node }) =>
    `${node}’s removal is waiting: ${node} is down, and this key’s remaining replicas are refilling.`,
  'too-small': ({ members, r, w }) =>
    `The ring has ${count(members, 'node')}, too few for R = ${r} and W = ${w}.`,
  forming: () => 'The ring is forming: some keys do not have enough replicas yet.',
  joining: () => 'A new node asks a member to add it.',
  joined: ({ node, isKnownToAll }) =>
    isKnownToAll
      ? `Every running node knows that ${node} has joined.`
      : `${node} has joined and takes its share of the keys. The news is spreading.`,
  leaving: ({ nodes }) =>
    `${withVerb(nodes, 'is', 'are')} leaving the ring, ` +
    `and must first transfer ${nodes[1] ? 'their' : 'its'} data.`,
  left: ({ node }) => `${node} has left the ring.`,
  discarded: ({ client, value }) =>
    `${client}’s write of “${shortened(value)}” was acknowledged, but it is gone: ` +
    'the versioning discarded it for a concurrent write.',
  sending: ({ client, via }) => `${client}’s request is on its way to ${via}.`,
  'other-key': ({ key }) => `These are the replicas of ${shortened(key)}.`,
  'all-keys': () => 'The picture shows all keys.',
};

/** `accountOf` is an argument because the first minute loads it after the first paint. */
export function sentenceOf(statement: Statement, accountOf: (facts: Facts) => string): string {
  if (statement.is === 'account') return accountOf(statement.facts);
  return (SENTENCES[statement.is] as (statement: Worded) => string)(statement);
}

const LABELS = {
  read: 'Read the cart',
  heal: 'Heal the network',
  'add-node': 'Add a node',
  'show-cart': 'Show Ann’s cart',
  continue: 'Continue',
  'start-lessons': 'Take the course',
};

export function labelOf(action: Action): string {
  switch (action.do) {
    case 'add':
      return action.client === 'Ann'
        ? `Add ${action.item}`
        : `${action.client} adds ${action.item} on the other side`;
    case 'kill':
      return `Kill ${action.node}${action.isSecond ? ' too' : ''}`;
    case 'restart': {
      const { length } = action.further ?? [];
      return `Restart ${[action.node, 'both'][length] ?? `all ${length + 1}`}`;
    }
    case 'adopt':
      return action.nodes[3]
        ? `Restart ${count(action.nodes.length, 'node')}`
        : `Restart ${listOf(action.nodes)}`;
    default:
      return LABELS[action.do];
  }
}
