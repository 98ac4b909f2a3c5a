/** Puts the narrator's statements into words, with their nodes marked. Load it after the first screen. */

import type { Runtime } from '../../shared/observer/protocol';
import { markedAccountOf } from '../account/account';
import type { Hint } from '../account/copies';
import { mechanismTexts } from '../account/recovery';
import { CART } from '../state/content/scenarios';
import { markNode, nodeList, plainText, withVerb } from '../state/node-marks';
import { quorumText } from '../state/request-names';
import { count, reasonOf, shortened } from '../state/text';
import * as action from './action-words';
import { copyChange } from './copy-words';
import * as data from './data-words';
import * as detection from './detection-words';
import type { Of, Shortage, Statement } from './statements';
import { STEP_WORDS } from './steps';

const ABSENCES = { asleep: 'is asleep', gone: 'has disconnected', silent: 'does not respond' };

const hostOf = (address: string): string => shortened(address.replace(/^\w+:\/\/|\/.*/g, ''));

const KILLED: Record<Runtime, string> = {
  worker: 'worker was terminated',
  process: 'process has discarded its memory and links',
  'durable-object': 'Durable Object has discarded its memory and links',
};

/** Returns what a sentence calls the key that the screen follows: "Ann’s cart" as its subject, or "the cart". */
function keyOf({ subject }: Statement, names: action.Names, isSubject = false): string {
  const { key = CART, client } = subject ?? {};
  if (key !== CART) return `${isSubject ? 'The key ' : ''}${action.keyText(names, key)}`;
  return isSubject ? `${client ? `${client}’s` : 'The'} cart` : 'the cart';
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

type Sentences = { [Is in Statement['is']]: (statement: Of<Is>, names: action.Names) => string };

const SENTENCES: Sentences = {
  ...STEP_WORDS,
  account: ({ facts }) => markedAccountOf(facts),
  placement: action.placement,
  pending: action.pending,
  saved: action.saved,
  read: action.read,
  down: action.down,
  partition: action.partition,
  recovery: action.recovery,
  join: action.membership,
  leave: action.membership,
  event: ({ text }) => text,
  outdated: action.outdated,
  fill: data.fill,
  reads: data.reads,
  'copy-change': copyChange,

  stored: ({ nodes, bystanders, next }) => {
    const stored = `${withVerb(nodes, 'stores', 'each store')} a replica.`;
    if (next === 'refused') return `${stored} This page may not kill ${nodes[1] ? 'them' : 'it'}.`;
    if (!next) return stored;
    return bystanders.length > 0
      ? `The cart does not belong on ${nodeList(bystanders)}, so try killing one of its replicas.`
      : `${stored} What if ${nodes[1] ? 'one of them' : 'it'} fails?`;
  },
  stale: (one, names) =>
    `${withVerb(one.nodes, 'lacks', 'lack')} the newest version of ${keyOf(one, names)}, ` +
    'until a repair or a write arrives.',
  siblings(one, names) {
    const { client = 'The client' } = one.subject ?? {};
    const sequel = {
      unknown: 'The next addition merges them.',
      nothing: `${client} reads them, then merges them.`,
      some: `${client}’s last read did not return them all, so a sibling will remain.`,
      all: `${client} has read them, so the next write merges them.`,
    }[one.read ?? 'unknown'];
    return `${keyOf(one, names, true)} has ${one.count} concurrent versions. ${sequel}`;
  },
  unseen: (one, names) =>
    `The ring stores a version of ${keyOf(one, names)} that ${one.subject?.client} has not seen, so a read comes first.`,
  deleted: (one, names) =>
    `${keyOf(one, names, true)} was deleted. Its newest version is a tombstone.`,
  empty: (one, names) => `No running node stores ${keyOf(one, names)}.`,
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
    const saved = `${nodeList(quorum)} acknowledged the write first (${quorumText('put', quorum.length)}).`;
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
  settling: () => 'The nodes are still at work. Watch Ann’s cart.',
  replicating: (one, names) =>
    `${keyOf(one, names, true)} is saved, but ` +
    (one.route?.unsuspected.length
      ? detection.awaiting(one.route)
      : `${markNode(one.node)} still wants N = ${one.n} copies.`),

  away: ({ node, absence, suspicion: s, hints }) =>
    `${markNode(node)} ${ABSENCES[absence]}. ` +
    (s ? `${s.by} of ${count(s.of, 'node')} ${s.by === 1 ? 'suspects' : 'suspect'} it. ` : '') +
    (hints.length > 0 ? hinted(hints) : 'It is a replica of the cart.'),
  'several-away': ({ nodes, n, hints }) =>
    `${nodes.length} of the cart’s ${n} replicas are away: ${nodeList(nodes)}. ` +
    (hints.length > 0 ? hinted(hints) : 'Add an item, and see who stores it.'),
  back: ({ node, isCurrent }) => {
    if (isCurrent === undefined) return `${markNode(node)} is back.`;
    return `${markNode(node)} is back, ${isCurrent ? 'and' : 'but'} its replica of the cart is ${isCurrent ? 'up to date' : 'still stale'}.`;
  },
  class: ({ devices, replicas, phone, isEmpty }) => {
    const size = `A ring of ${count(devices, 'device')}.`;
    if (!phone) return size;
    if (isEmpty) return `${size} Add an item to the cart.`;
    return `${size} The cart’s replicas are ${nodeList(replicas)}. Lock phone ${markNode(phone)}, and see who notices.`;
  },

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
};

export function markedSentenceOf(
  statement: Statement,
  names: action.Names = { keyName: (key) => key },
): string {
  const { recoveries = [], emptied = [] } = statement.repaired ?? {};
  const repairs = mechanismTexts(recoveries, emptied, true).map(([longest]) => longest);
  const words = SENTENCES[statement.is] as (one: Statement, names: action.Names) => string;
  const sentence = words(statement, names);
  // A repair comes before the state that it has led to, and after the action that has caused it.
  const isOfAction = !statement.subject || statement.is === 'account';
  return (isOfAction ? [sentence, ...repairs] : [...repairs, sentence]).join(' ');
}

export const sentenceOf = (statement: Statement): string => plainText(markedSentenceOf(statement));

/** A whiteboard on which nothing has happened says what to do. */
export function boardSentenceOf(statement: Statement | undefined, names: action.Names): string {
  if (!statement) return '';
  const sentence = markedSentenceOf(statement, names);
  const isIdle = statement.is === 'placement' && statement.replicas;
  return isIdle ? `${sentence} Put a value, type another key, or click a node.` : sentence;
}
