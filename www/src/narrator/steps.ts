/** The statements of which the steps of a request consist on either engine, and their wording. */

import { listed, plural } from '../../shared/prose.ts';
import type { OpKind } from '../engine/types';
import { groupsOf } from '../state/groups';
import { listOf } from '../state/name-lists';
import { markNode, nodeList, withVerb } from '../state/node-marks';
import { quorumText, REQUEST_NOUNS } from '../state/request-names';
import { cartText, count, duration, shortened } from '../state/text';
import { type Success, successText } from './outcome';

/** A step names up to this many nodes that have not responded. */
const SILENT_MAX = 12;

/** The values of some versions. Null is a tombstone. */
export type Contents = { values: (string | null)[]; isCart: boolean };

/** The replica that a receiver replaces. Only real nodes have a `transport`. */
type Link = { hintFor?: string; transport?: string };

export type Recipient = { node: string; isFallback: boolean } & Link;

/** `client` begins the sentence, as in "A shopper". */
type Opening = { client: string; keyName: string };

/** A `retry` follows the silence of some nodes. Real nodes do not report its time. */
type Attempt = { kind: OpKind; from: string; retry?: { silent: string[]; after_ms?: number } };

type Failure = { kind: OpKind; took_ms: number };

/** An acknowledgement's position in the quorum, or the reason why it has none. */
type Place = number | 'late' | 'uncounted';

/** Why a real node takes no copy of a write. */
type Obstacle = 'step-down' | 'step-unresponsive' | 'step-cut-off' | 'step-not-replica';

/** The kinds of statement that only name some nodes. */
export type NodesKind =
  Obstacle | 'step-silent' | 'step-empty' | 'step-unreached' | 'step-unreported';

export type StepStatement =
  | ({ is: 'step-reads'; via?: string } & Opening)
  | ({ is: 'step-writes' } & Opening & Contents)
  | ({ is: 'step-adds'; item: string; cart: string } & Opening)
  | ({ is: 'step-checks-out'; items: string[] } & Opening)
  | { is: 'step-replicas'; nodes: string[]; isCart: boolean }
  | { is: 'step-arrived'; kind: OpKind; node: string; zone?: string; isBalanced?: boolean }
  | ({ is: 'step-forwarded'; to: string[]; isLost: boolean } & Attempt & Link)
  | { is: 'step-suspects'; node: string; suspected: string[] }
  /** A coordinator that uses its own store is among the recipients. */
  | ({ is: 'step-sent'; to: Recipient[] } & Attempt)
  | { is: 'step-hint'; node: string; hintFor: string; keyName: string }
  | ({ is: 'step-acknowledged'; isOwn: boolean; place: Place; need: number } & Recipient)
  | { is: 'step-stored'; copies: Recipient[] }
  | { is: 'step-answered'; answers: ({ node: string; isHint: boolean } & Contents)[] }
  | ({ is: 'step-read'; client: string; need: number; isUnanimous: boolean } & Contents)
  | ({ is: 'step-succeeded' } & Success)
  | { is: NodesKind; nodes: string[] }
  | ({ is: 'step-failed'; error: string } & Failure)
  /** The client has heard nothing from `via`, which may have been waiting for `awaited`. */
  | ({ is: 'step-unanswered'; via: string; isDown: boolean; awaited?: string } & Failure)
  | { is: 'step-not-undone' }
  | { is: 'step-few-copies'; copies: number; n: number }
  | {
      is: 'step-fallbacks';
      absent: string[];
      areDown: boolean;
      holders: string[];
      isSloppy: boolean;
    }
  | { is: 'step-strict-accepts'; acknowledged: number; absent: string[]; hasHandoff: boolean }
  | { is: 'step-strict-refuses'; need: number; reachable: number };

/** A function for each kind of statement. */
export type StepTable<Result> = {
  [Is in StepStatement['is']]: (statement: StepStatement & { is: Is }) => Result;
};

export function contentsText({ values, isCart }: Contents): string {
  const quoted = values.map((value) => {
    if (value === null) return 'a tombstone';
    if (value === '') return isCart ? 'an empty cart' : 'an empty value';
    return `“${shortened(isCart ? cartText(value) : value, 50)}”`;
  });
  if (quoted.length > 3) return `${quoted.length} siblings`;
  return quoted.length > 1 ? `the siblings ${listed(quoted)}` : (quoted[0] ?? '“not found”');
}

const nodesOf = (all: readonly { node: string }[]): string[] => all.map(({ node }) => node);
const over = (transport?: string): string => (transport ? ` over ${transport}` : '');
const fallbackNodes = (nodes: readonly string[]): string =>
  `the fallback ${plural(nodes.length, 'node')} ${nodeList(nodes)}`;
const theReplicas = (nodes: readonly string[], one: string, many: string): string =>
  `The ${plural(nodes.length, 'replica')} ${withVerb(nodes, one, many)}`;
const fails = ({ kind, took_ms }: Failure): string =>
  `The ${REQUEST_NOUNS[kind]} fails ${took_ms ? `after ${duration(took_ms)}` : 'at once'}`;

/** Names the recipients on each transport: first the replicas, and then the fallback nodes. */
function recipientsText(recipients: readonly Recipient[], preposition: string): string {
  const groups = groupsOf(recipients, ({ transport }) => transport).map(([transport, group]) => {
    const replicas = nodesOf(group.filter(({ isFallback }) => !isFallback));
    const fallbacks = nodesOf(group.filter(({ isFallback }) => isFallback));
    const parts = [nodeList(replicas), fallbacks.length > 0 && fallbackNodes(fallbacks)];
    const nodes = parts.filter(Boolean).join(replicas.length > 1 ? ', and ' : ' and ');
    return `${over(transport)}${preposition} ${nodes}`;
  });
  return groups.join(', and');
}

export const STEP_WORDS: StepTable<string> = {
  'step-reads': ({ client, keyName, via }) =>
    `${client} reads ${keyName}${via ? ` through ${markNode(via)}` : ''}.`,
  'step-writes': (it) =>
    `${it.client} ${it.values[0] === null ? 'deletes' : `writes ${contentsText(it)} to`} ${it.keyName}.`,
  'step-adds': ({ client, keyName, item, cart }) =>
    `${client} adds ${shortened(item)} to ${keyName}${cart === item ? '' : `, making it ${contentsText({ values: [cart], isCart: true })}`}.`,
  'step-checks-out': ({ client, keyName, items }) =>
    `${client} checks out${items.length ? ` with ${listed(items.map((it) => shortened(it)))}` : ''}, which empties ${keyName}.`,
  'step-replicas': ({ nodes, isCart }) =>
    `The ${isCart ? 'cart' : 'key'}’s ${plural(nodes.length, 'replica is', 'replicas are')} ${nodeList(nodes)}.`,
  'step-arrived': ({ kind, node, zone, isBalanced }) => {
    if (zone) return `The ${REQUEST_NOUNS[kind]} arrives at ${markNode(node)} in ${zone}.`;
    if (isBalanced)
      return `The load balancer picks ${markNode(node)} for the ${REQUEST_NOUNS[kind]}.`;
    return `${markNode(node)} receives the ${REQUEST_NOUNS[kind]}.`;
  },
  'step-down': ({ nodes }) => `${theReplicas(nodes, 'is', 'are')} down.`,
  'step-unresponsive': ({ nodes }) => `${theReplicas(nodes, 'does', 'do')} not respond.`,
  'step-cut-off': ({ nodes }) => `${theReplicas(nodes, 'is', 'are')} cut off from the coordinator.`,
  'step-not-replica': ({ nodes }) =>
    `The coordinator ${nodeList(nodes)} is not a replica, and stores no copy.`,
  'step-forwarded': ({ kind, from, to, isLost, hintFor, transport, retry }) => {
    const cause = retry
      ? `${nodeList(retry.silent)} has not answered after ${duration(retry.after_ms ?? 0)}. `
      : '';
    const role = hintFor ? ` as the fallback node for ${markNode(hintFor)}` : '';
    const fate = isLost ? 'but it never arrives' : `which is to coordinate it${role}`;
    return `${cause}${markNode(from)} forwards the ${REQUEST_NOUNS[kind]}${over(transport)} to ${nodeList(to)}${to.length > 1 ? ' in turn' : ''}, ${fate}.`;
  },
  'step-suspects': ({ node, suspected }) =>
    `${markNode(node)} suspects that ${withVerb(suspected, 'has', 'have')} failed.`,
  'step-sent': ({ kind, from, to, retry: { silent = [], after_ms } = {} }) => {
    const own = to.find(({ node }) => node === from);
    const others = to.filter((it) => it !== own);
    const keeps = own?.isFallback ? 'keeps a copy as a fallback node' : 'keeps a copy';
    const acts =
      kind === 'get'
        ? [own && 'checks its own store', others[0] && `asks${recipientsText(others, '')}`]
        : [
            own && keeps,
            others[0] && `sends the ${REQUEST_NOUNS[kind]}${recipientsText(others, ' to')}`,
          ];
    const time = after_ms === undefined ? '' : `After ${duration(after_ms)}, `;
    const response = kind === 'get' ? 'answer' : 'acknowledgement';
    const cause =
      silent.length > 0
        ? ` has no ${response} from ${listOf(silent.map(markNode), SILENT_MAX)}, so it`
        : '';
    return `${time}${markNode(from)}${cause} ${acts.filter(Boolean).join(', and ')}.`;
  },
  'step-hint': ({ node, hintFor, keyName }) =>
    `${markNode(node)} stores a hinted replica of ${keyName} until it can reach ${markNode(hintFor)}.`,
  'step-acknowledged': ({ node, isOwn, isFallback, transport, place, need }) => {
    const event = isOwn
      ? `The coordinator ${markNode(node)} has stored its own copy.`
      : `${markNode(node)} acknowledges the write${over(transport)}.`;
    if (place === 'late') return `${event} The quorum was already complete.`;
    if (place === 'uncounted') return `${event} A strict quorum does not count a fallback node.`;
    return `${event} ${isFallback ? 'A sloppy quorum counts that as' : 'That is'} acknowledgement ${place} of ${need}.`;
  },
  'step-stored': ({ copies }) => {
    const hint = (owner?: string) => (owner ? ` (as a hint for ${markNode(owner)})` : '');
    const holders = new Set(copies.map(({ node, hintFor }) => markNode(node) + hint(hintFor)));
    return `${listed([...holders])} ${plural(holders.size, 'stores', 'store')} this version.`;
  },
  'step-answered': ({ answers }) => {
    const clauses = groupsOf(
      answers,
      (it) => contentsText(it) + (it.isHint ? ' from a hint' : ''),
    ).map(([what, group]) => `${withVerb(nodesOf(group), 'answers', 'answer')} with ${what}`);
    return `${clauses.join(', and ')}.`;
  },
  'step-read': (it) =>
    `That is enough (${quorumText('get', it.need)}), so ${it.client} gets ${it.isUnanimous ? 'this answer' : contentsText(it)}.`,
  'step-succeeded': successText,
  'step-silent': ({ nodes }) => `${withVerb(nodes, 'does', 'do')} not respond.`,
  'step-empty': ({ nodes }) =>
    `${withVerb(nodes, 'finds', 'find')} nothing, which does not count while a replica may have a copy.`,
  'step-unreached': ({ nodes }) => `The write does not reach ${nodeList(nodes)}.`,
  'step-unreported': ({ nodes }) => `${withVerb(nodes, 'has', 'have')} not reported storing it.`,
  'step-failed': (it) => `${fails(it)}${it.error && `: ${it.error}`}.`,
  'step-unanswered': ({ via, isDown, awaited, ...failure }) => {
    if (isDown) return `${fails(failure)}: node ${markNode(via)} is down.`;
    const cause = awaited
      ? `never got the result from ${markNode(awaited)}`
      : 'did not respond in time';
    return `${fails(failure)}: ${markNode(via)} ${cause}.`;
  },
  'step-not-undone': () => 'The write is reported as failed, but nothing undoes it.',
  'step-few-copies': ({ copies, n }) =>
    `The write has only ${copies} ${plural(copies, 'copy', 'copies')}, although N = ${n}.`,
  'step-fallbacks': ({ absent, areDown, holders, isSloppy }) => {
    const rule = isSloppy
      ? 'That is a sloppy quorum: fallback nodes may count toward W.'
      : 'Only a sloppy quorum would count hints toward W.';
    return `${withVerb(absent, 'is', 'are')} ${areDown ? 'down' : 'unreachable'}, so ${fallbackNodes(holders)} ${plural(holders.length, 'keeps a hint', 'keep hints')}. ${rule}`;
  },
  'step-strict-accepts': ({ acknowledged, absent, hasHandoff }) => {
    const use = hasHandoff ? `, from which ${nodeList(absent)} will catch up` : '';
    return `With ${count(acknowledged, 'replica')}, a strict quorum would have accepted this write too. The ${plural(absent.length, 'hint still matters: it is an extra copy', 'hints still matter: they are extra copies')}${use}.`;
  },
  'step-strict-refuses': ({ need, reachable }) =>
    `A strict quorum would have refused this write: W = ${need}, but ${reachable > 0 ? `only ${count(reachable, 'replica')}` : 'no replica'} could be reached. The sloppy quorum saved it.`,
};

export const stepText = (statements: readonly StepStatement[]): string =>
  statements.map((it) => (STEP_WORDS[it.is] as (it: StepStatement) => string)(it)).join(' ');
