/** The narrator's part for a live ring: the page's connection and the members. */

import type { Runtime } from '../../shared/observer/protocol';
import type { News } from '../engine/news';
import type { Snapshot } from '../engine/protocol';
import type { LostWrite, Membership, OpView, RunAction, Value } from '../engine/types';
import { CART } from '../state/content/scenarios';
import type { Detection } from '../state/detection';
import type { RunView } from '../state/run-store';
import { valueText } from '../state/text';
import type { Versioning } from '../state/versions';
import { Cart } from './cart';
import { withDetection } from './detection';
import { narrateCart, type Setting, workOf } from './narrator';
import type { Action, Narration, Repaired, RequestStatement, Statement } from './statements';

/** A member, as it last reported. A field is false or absent if the page does not know it. */
export interface LiveNode {
  name: string;
  state: 'up' | 'killed' | 'unknown';
  runtime?: Runtime;
  /** In the node's own view. A node that has lost its disk is `joining` at first. */
  membership?: Membership;
  acceptsFaults: boolean;
  /** Whether the page reaches it without a gateway, which a request needs. */
  isLinked: boolean;
  isRefilling: boolean;
  hasLostDisk: boolean;
  /** Whether its tab was closed, so that this tab can start it. */
  isAbandoned: boolean;
  suspects?: string[];
}

/** What the page knows of a live ring besides its snapshot. Times are `performance.now()`. */
export interface LiveFacts {
  nodes: LiveNode[];
  /** Whether the members have reported, and have found each other. */
  isSettled: boolean;
  isOwnRing: boolean;
  /** Whether a server's node waits for `ring init`, and no node that reports may have a ring. */
  needsFounding?: boolean;
  /** This tab's nodes, if every one of them has stopped with an error. */
  allFailed: string[];
  /** The server through which the page watches the ring, if there is one. */
  server: string;
  refusal?: { address: string; reason: string };
  /** The nodes of other tabs that hold them, but do not respond. */
  suspended: string[];
  /** The node that this tab has joined as, while it runs here. */
  ownNode?: { name: string; isLeaving: boolean };
  isAdding: boolean;
  /** The page's latest write of the cart that the versioning has discarded, and when that was seen. */
  discarded?: { client?: string; value: Value | null; at_ms: number };
  /** The page's acknowledged writes that the health check has found to be lost. */
  lost?: readonly LostWrite[];
  /** Former members that may still hold data. The picture no longer draws them. */
  leavers: { name: string; isTransferring: boolean }[];
  /** A killed former member, if the key's remaining replicas cannot refill without it. */
  awaitedLeaver?: Pick<LiveNode, 'name' | 'acceptsFaults'>;
  departure?: { node: string; at: number };
  diskLostAt: number;
  versioning: Versioning;
  /** The page's own requests, newest first. */
  requests: readonly OpView[];
  /** The main button's last request, until the picture begins to show it. */
  sending?: OpView;
  /** Whether the picture is still showing that request. */
  isShowingRequest: boolean;
  /** Set if faults have hit that request while it was held, and nothing has happened since. */
  disturbance?: { request: OpView; node?: string };
  /** The faults that the page has seen. */
  actions?: RunAction[];
  /** The cart's repairs since the latest request or fault began. */
  repaired?: Repaired;
  /** Whether the latest fault has cut short the recording of a handoff. */
  hasCutHandoff?: boolean;
  /** The nodes that have been down at some time during the request that is being held. */
  downDuringHold?: string[];
  detection?: Detection;
  /** What the picture illustrates. */
  focus: { op?: OpView; news?: News };
  /** The key in the picture, as it may be shown. Empty while the picture shows all keys. */
  key: string;
}

/** The first minute ends by adding a node to a ring of at most this size. */
const SMALL_RING = 6;
const ADD_NODE: Action = { do: 'add-node', command: { join: { name: '' } } };

const namesOf = (nodes: readonly LiveNode[]): string[] => nodes.map(({ name }) => name);

export function narrateLive(run: RunView, facts: LiveFacts): Narration {
  const { snap } = run;
  const statement = connectionOf(facts, snap !== null && facts.isSettled);
  if (statement?.is === 'starting' && facts.allFailed.length > 0)
    return { statement: { is: 'not-started' }, action: { do: 'adopt', nodes: facts.allFailed } };
  if (statement || !snap) return { statement: statement ?? { is: 'starting' } };
  const cart = new Cart(run, snap, facts.requests);
  const narration =
    membersOf(facts, snap) ??
    otherKeyOf(facts, cart) ??
    progressOf(facts, cart) ??
    restOf(facts, cart);
  return facts.detection ? withDetection(narration, cart, facts.detection) : narration;
}

export function requestOf(op: OpView): RequestStatement {
  const { client = 'The client', kind, key, outcome, need, latency_ms, error = '' } = op;
  const answers = op.answers.length >= need ? op.answers.slice(0, need) : [];
  const isEmptyRead = kind === 'get' && op.versions.length === 0 && answers.length > 0;
  return {
    is: 'request',
    client,
    kind,
    key,
    via: op.via ?? 'no node',
    outcome,
    need,
    quorum: answers.map(({ node }) => node),
    missedReplicas: isEmptyRead && op.answers.every(({ stands_in_for }) => stands_in_for),
    latencyMs: latency_ms,
    error,
  };
}

/** Says why the page has no ring to show, if it has none. */
function connectionOf(facts: LiveFacts, hasRing: boolean): Statement | undefined {
  const { nodes, suspended, refusal, server: address, ownNode } = facts;
  const isSilent = nodes.every(({ state }) => state === 'unknown');
  // A tab that refuses this page does not report either.
  if (refusal && isSilent) return { is: 'refused', ...refusal };
  if (suspended.length > 0 && nodes.every(({ state }) => state !== 'up')) {
    return { is: 'suspended', nodes: suspended };
  }
  if (facts.needsFounding) return { is: 'not-founded' };
  if (hasRing) return isSilent && address ? { is: 'disconnected', address } : undefined;
  if (facts.isOwnRing) return { is: 'starting' };
  if (address) return { is: 'connecting', address };
  return ownNode ? { is: 'own-node', node: ownNode.name, state: 'waiting' } : { is: 'searching' };
}

function unknownOf(facts: LiveFacts, nodes: string[]): Statement {
  const running = facts.nodes.filter(({ state }) => state === 'up');
  const suspectsAll = ({ suspects }: LiveNode): boolean =>
    nodes.every((node) => suspects?.includes(node));
  return { is: 'unknown', nodes, areSuspected: running.length > 0 && running.every(suspectsAll) };
}

/** Says why the ring cannot serve, or why this tab's node is not in it. */
function membersOf(facts: LiveFacts, { ring }: Snapshot): Narration | undefined {
  const { nodes, ownNode } = facts;
  const abandoned = namesOf(nodes.filter(({ isAbandoned }) => isAbandoned));
  if (abandoned.length > 0) {
    return {
      statement: unknownOf(facts, abandoned),
      action: { do: 'adopt', nodes: abandoned },
    };
  }
  if (ownNode && !namesOf(nodes).includes(ownNode.name)) {
    const state = ownNode.isLeaving ? 'leaving' : 'joining';
    return { statement: { is: 'own-node', node: ownNode.name, state } };
  }
  const running = nodes.filter(({ state }) => state === 'up');
  if (running.length > 0 && running.every(({ membership }) => membership === 'joining')) {
    const node = nodes.find(
      ({ state, acceptsFaults }) => state === 'killed' && acceptsFaults,
    )?.name;
    const restart = node && ({ do: 'restart', node, command: { restart: { node } } } as const);
    const heal = ring.cuts?.length
      ? ({ do: 'heal', command: { reconnect: {} } } as const)
      : undefined;
    return { statement: { is: 'no-ring' }, action: restart || heal };
  }
  if (facts.awaitedLeaver?.acceptsFaults && !ring.cuts?.length) {
    const node = facts.awaitedLeaver.name;
    const action = { do: 'restart', node, command: { restart: { node } } } as const;
    return { statement: { is: 'removal-waits', node }, action };
  }
  const { r, w, homes_min = Infinity } = ring;
  const need = Math.max(r, w);
  if (nodes.length < need && running.length > 0) {
    const action = facts.isAdding ? undefined : ADD_NODE;
    return { statement: { is: 'too-small', members: nodes.length, r, w }, action };
  }
  const isForming = homes_min < need && running.length === nodes.length && !ring.cuts?.length;
  return isForming ? { statement: { is: 'forming' } } : undefined;
}

function otherKeyOf(facts: LiveFacts, cart: Cart): Narration | undefined {
  const { key } = facts;
  if (key === CART) return undefined;
  const { statement } = narrateCart(cart, settingOf(facts, cart));
  const isPartitioned = Boolean(cart.snap.ring.cuts?.length);
  const resting: Statement = key ? { is: 'other-key', key } : { is: 'all-keys' };
  return {
    statement:
      activityOf(facts, cart, true) ?? (statement.is === 'partition' ? statement : resting),
    action: isPartitioned ? { do: 'heal', command: { reconnect: {} } } : { do: 'show-cart' },
  };
}

/** The main button's request, or a handoff, is under way. Other clients' requests never end. */
function progressOf(facts: LiveFacts, cart: Cart): Narration | undefined {
  const { sending, isShowingRequest, downDuringHold } = facts;
  if (sending)
    return { statement: { is: 'sending', client: sending.client ?? '', via: sending.via ?? '' } };
  const [shown] = cart.shown;
  const work = workOf(cart, downDuringHold);
  // What a held request has done is known as soon as its client has the response.
  if (downDuringHold && !work && cart.sent[0]?.outcome !== 'pending')
    return { statement: restOf(facts, cart).statement };
  if (isShowingRequest && shown) return { statement: work ?? requestOf(shown) };
  return work?.is === 'handoff' ? { statement: work } : undefined;
}

function restOf(facts: LiveFacts, cart: Cart): Narration {
  const { statement, action } = narrateCart(cart, settingOf(facts, cart));
  const isSilent = ({ name, state }: LiveNode): boolean =>
    state === 'unknown' && (statement.is === 'too-few-running' || cart.replicas.includes(name));
  const silent = namesOf(facts.nodes.filter(isSilent));
  const { suspended } = facts;
  const unknown: Statement =
    suspended.length > 0 ? { is: 'suspended', nodes: suspended } : unknownOf(facts, silent);
  const isPartitioned = Boolean(cart.snap.ring.cuts?.length);
  const usual = silent.length > 0 && !isPartitioned ? unknown : statement;
  // A node that is leaving is not drawn, but may have the only copy or complete a quorum.
  const leaving = ['empty', 'too-few-running'].includes(usual.is) ? leavingOf(facts) : undefined;
  const activity = activityOf(facts, cart, false);
  const told =
    discardOf(facts, cart) ??
    disturbanceOf(facts, cart) ??
    (isAccountOf(usual, activity) ? undefined : activity) ??
    leaving ??
    usual;
  // The visitor has aimed at the hint, and needs no advice to kill a replica.
  const isBeside = told.is === 'stored' && facts.hasCutHandoff;
  const final: Statement = isBeside ? { ...told, next: 'nothing' } : told;
  const { repaired } = facts;
  return { statement: repaired ? { ...final, repaired } : final, action };
}

/** Whether a statement is the account of the request that the activity merely names. */
function isAccountOf(statement: Statement, activity: Statement | undefined): boolean {
  const request = statement.is === 'account' ? statement.facts.request : undefined;
  if (!request || activity?.is !== 'request') return false;
  return request.client === activity.client && request.kind === activity.kind;
}

/** Returns the latest write, if a fallback node that had acknowledged it has just lost its disk. */
function erasedHintOf({ nodes, actions = [] }: LiveFacts, cart: Cart): LiveFacts['disturbance'] {
  const [request] = cart.sent;
  const { kind, nodes: [node] = [] } = actions.at(-1) ?? {};
  const isErased = kind === 'erase' && nodes.some((it) => it.name === node && it.hasLostDisk);
  const hadHint = request?.answers.some((it) => it.node === node && it.stands_in_for);
  return isErased && hadHint && request?.kind === 'put' ? { request, node } : undefined;
}

function disturbanceOf(facts: LiveFacts, cart: Cart): Statement | undefined {
  const { disturbance = erasedHintOf(facts, cart) } = facts;
  if (!disturbance || !cart.view) return undefined;
  const { request, node } = disturbance;
  const more = { ...settingOf(facts, cart).reported, node };
  return { is: 'account', facts: cart.facts(request, more) };
}

/** A discarded write is told until the next write or fault. */
function discardOf({ discarded, requests }: LiveFacts, cart: Cart): Statement | undefined {
  const write = requests.find(({ kind }) => kind !== 'get');
  if (!discarded || discarded.at_ms < Math.max(cart.faultAt, write?.started_ms ?? 0))
    return undefined;
  return {
    is: 'discarded',
    client: discarded.client ?? '',
    value: valueText(discarded.value ?? ''),
  };
}

function leavingOf({ leavers }: LiveFacts): Statement | undefined {
  const nodes = leavers.flatMap(({ name, isTransferring }) => (isTransferring ? name : []));
  return nodes.length > 0 ? { is: 'leaving', nodes } : undefined;
}

/** Describes a change of members, or the request that the picture shows. */
function activityOf(facts: LiveFacts, cart: Cart, includesAnn: boolean): Statement | undefined {
  const { op, news } = facts.focus;
  if (facts.isAdding) return { is: 'joining' };
  const { departure, nodes } = facts;
  const lastRequestAt = Math.max(0, ...cart.snap.ops.slice(0, 1).map((one) => one.started_ms));
  if (departure && departure.at >= Math.max(cart.faultAt, lastRequestAt, news?.updated_ms ?? 0)) {
    return leavingOf(facts) ?? { is: 'left', node: departure.node };
  }
  const isOwnWrite = op?.kind === 'put' && cart.own.some(({ client }) => client === op.client);
  const isRead = op?.kind === 'get' && op.versions.length > 1 && op.client === cart.seen?.client;
  if (op && (includesAnn || !(isOwnWrite || isRead))) return requestOf(op);
  const node = news?.kind === 'join' && nodes[news.about]?.name;
  return node ? { is: 'joined', node, isKnownToAll: news.uninformed.length === 0 } : undefined;
}

function settingOf(facts: LiveFacts, cart: Cart): Setting {
  const { nodes, diskLostAt, versioning, actions = [] } = facts;
  const { snap } = cart;
  const named = (name: string): LiveNode | undefined => nodes.find((node) => node.name === name);
  const handedOffAt = snap.handoff?.at_ms ?? 0;
  const isHandedOff =
    cart.faultAt > 0 && handedOffAt > Math.max(cart.faultAt, snap.ops[0]?.started_ms ?? 0);
  return {
    mayAsk: (name) => named(name)?.isLinked === true && named(name)?.membership === 'member',
    mayKill: (name) => named(name)?.acceptsFaults ?? false,
    isRefilling: (name) => named(name)?.isRefilling ?? false,
    killOf: (name) => {
      const { runtime, hasLostDisk = false } = named(name) ?? {};
      return runtime && { runtime, hasLostDisk };
    },
    mayHaveLost: ({ started_ms }) =>
      diskLostAt > started_ms && cart.facts().unreported?.length === 0,
    reported: {
      snap: { ...snap, actions },
      versioning,
      lost: facts.lost,
    },
    isHandedOff,
    ending: isHandedOff && nodes.length <= SMALL_RING ? ADD_NODE : undefined,
  };
}
