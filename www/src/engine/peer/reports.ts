/** Polls the nodes of a ring as an observer, and keeps the latest report of each. */

import { Peer, RingObserver } from '../../../pkg/dynamo_peer.js';
import type { KeyPage } from '../../../shared/generated/api';
import type { Timers } from '../../../shared/host/clock';
import type { Target } from '../../../shared/links/dialler';
import { addressesBeside, Observer } from '../../../shared/observer/observer';
import type {
  ClientRequest,
  ClientResponse,
  Commands,
  Report,
  Runtime,
} from '../../../shared/observer/protocol';
import { RingFaults } from '../../../shared/observer/ring-faults';
import { isOnLoopback, type RingLink } from '../link';
import type { KeyReport, ReportedView, Step } from '../types';
import { ActorNames } from './actor-names';
import { Channels } from './channels';
import { dial } from './socket';

/** What the observer knows of one node. */
export interface Observed {
  readonly id: number;
  /** Null until the node reports, and whenever it has failed to. */
  report: Report | null;
  /** When `report` arrived, by `performance.now()`. */
  reportedAt: number;
  /** Whether a poll has timed out since the last report. */
  isSilent: boolean;
  /** The last that it reported of each, which a killed node keeps. */
  view: ReportedView | null;
  key: KeyReport | null;
  /** Like `key`, with the further keys. */
  named: KeyReport[];
  /** Whether it has lost its disk since it reported `view`. */
  isViewLost?: boolean;
  /** The first of its own keys, if its last report was to list them. */
  page?: KeyPage;
  runtime?: Runtime;
}

export interface ReportsOptions {
  /** Whether the link's `via` is a node. A classroom only relays. */
  dialsVia: boolean;
  /** Whether to poll this node. */
  wants(node: number): boolean;
  /** Whether the picture needs only a sample of the events, and those not at once. */
  isSampling?(): boolean;
  /** Whether to poll a node only once, when its link opens. */
  isPaused?(): boolean;
  /** A node has reported, this long after it was asked. */
  onReport?(node: number, report: Report, roundTripMs: number): void;
  /** Whether `onSteps` wants more than news. */
  wantsExchanges?(): boolean;
  /** Takes one node's events, oldest first. */
  onSteps(steps: Step[]): void;
  onChange(): void;
}

const POLL_MS = 250;
/** The interval grows in a ring that would need more polls a second than this. */
const POLLS_PER_SECOND = 48;
/** For a sample, half as many polls suffice, up to this interval. */
const SAMPLE_POLL_MS_MAX = 1_000;
/** After this long without a change, the observer polls only every `QUIET_POLL_MS`. */
const QUIET_MS = 5_000;
/** A node stops recording events five seconds after a poll, so both must be well below that. */
const QUIET_POLL_MS = { local: 1_000, remote: 2_000 };
const FAULT_TIMEOUT_MS = 8_000;
const SILENT_MS = 2_500;
/** How long `refresh` waits for slow nodes. */
const REFRESH_MS = 300;
const NAMED_KEYS_MAX = 8;

export class Reports {
  /** Answers what has happened on the ring. */
  readonly observer = new RingObserver();
  /** Every vector clock from a node must pass through this, or the observer, before it is shown. */
  readonly actors: ActorNames;
  readonly nodes = new Map<number, Observed>();
  /** The names of the members and former members, by id. A ring limits their number. */
  readonly names = new Map<number, string>();
  /** Why the nodes at these addresses refused the observer. */
  readonly refusals = new Map<string, string>();
  /** The newest view that any node has. If all have lost their disks, the last one that any had. */
  view: ReportedView | null = null;
  /** The key whose versions and hints the nodes report. */
  key = '';
  /** They report on these keys too, as far as a report has room. */
  furtherKeys: readonly string[] = [];
  /** The node whose reports also list its own keys. */
  listedNode: number | undefined;
  readonly faults = new RingFaults({
    send: (node, fault) => this.call(node, 'fault', fault, FAULT_TIMEOUT_MS),
    isLocal: (node) => this.#connection.links.hasChannelTo(node),
  });
  readonly #link: RingLink;
  readonly #options: ReportsOptions;
  readonly #connection: Observer;
  readonly #channels: Channels;
  /** The poll in flight to each node. */
  readonly #polls = new Map<number, Promise<void>>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** When a command was last sent, or a report last had news. */
  #activeAt = performance.now();
  /** The nodes to which the observer had a socket at its last poll. */
  #sockets: number[] = [];
  /** Why the ring does not count as quiet, although its reports have no news. */
  readonly #busyReasons = new Set<string>();
  #isQuiet = false;
  #isStopped = false;

  /** The wasm module must have been initialised. */
  constructor(link: RingLink, options: ReportsOptions) {
    this.#link = link;
    this.#options = options;
    this.actors = new ActorNames(this.observer, link);
    this.#connection = new Observer({
      secret: link.secret,
      Peer,
      connect: dial,
      onLink: (node) => {
        this.refusals.clear();
        // A poll in flight went to the node's earlier worker or socket.
        this.#polls.delete(node);
        void this.#poll(node);
      },
      onRefusal: (address, reason) => {
        this.refusals.set(address, reason);
        options.onChange();
      },
    });
    this.#channels = new Channels(link, 'observer', this.#connection.links);
    this.#tick();
  }

  /** The id by which the nodes know this observer. */
  get observerId(): number {
    return this.#connection.id;
  }

  /** The time between two polls while anything happens. */
  get intervalMs(): number {
    const shortest = (1000 * this.nodes.size) / POLLS_PER_SECOND;
    const sampled = this.#options.isSampling?.() ? Math.min(2 * shortest, SAMPLE_POLL_MS_MAX) : 0;
    return Math.max(POLL_MS, shortest, sampled);
  }

  /** Every node has been polled since this time. */
  get reportedAt(): number {
    return performance.now() - this.intervalMs;
  }

  /** Whether nothing has happened for some seconds. */
  get isQuiet(): boolean {
    return this.#isQuiet;
  }

  /** Whether the page connects to the ring's server. */
  get isRemote(): boolean {
    return this.#options.dialsVia && Boolean(this.#link.via);
  }

  /** Whether that server is on another machine, where messages may cost money. */
  get isMetered(): boolean {
    return this.isRemote && !isOnLoopback(this.#link);
  }

  /** Keeps the polls at their full rate for a reason, such as a picture of gossip, or ends that. */
  keepPolling(reason: string, isWanted: boolean): void {
    if (isWanted) this.#busyReasons.add(reason);
    if (isWanted || this.#busyReasons.delete(reason)) this.#wake();
  }

  /** Drops the report and the link of a node that has ended. A worker's channel would stay open. */
  forget(node: number): void {
    this.#polls.delete(node);
    this.#connection.links.disconnect(node);
    Object.assign(this.nodes.get(node) ?? {}, { report: null, isSilent: true });
  }

  /** Whether the node is reached without a gateway. */
  isLinked(node: number): boolean {
    return this.#connection.links.nodes().includes(node);
  }

  call<K extends keyof Commands>(
    node: number,
    type: K,
    args: Commands[K]['in'],
    timeoutMs?: number,
    clock?: Timers,
  ): Promise<Commands[K]['out']> {
    if (type !== 'report' && type !== 'probe') this.#wake();
    const gateway = this.#gateway(node);
    const result = this.#connection.call(node, type, args, { gateway, timeoutMs, clock });
    if (type !== 'request') return result;
    this.#follow(node, args as ClientRequest, result);
    return (result as Promise<ClientResponse>).then((response) => ({
      ...response,
      versions: this.actors.inVersions(response.versions),
    }));
  }

  #follow(node: number, { tag, op, key }: ClientRequest, response: Promise<unknown>): void {
    if (tag === undefined) return;
    this.observer.onSent(tag, node, op === 'get' ? undefined : key, performance.now());
    response.then(
      () => this.observer.onAnswered(tag, performance.now()),
      () => undefined,
    );
  }

  /** Polls now. Resolves when all nodes have reported, or those that do so promptly. */
  async refresh(): Promise<void> {
    const prompt = this.#targets().filter((node) => !this.nodes.get(node)?.isSilent);
    const late = new Promise((resolve) => setTimeout(resolve, REFRESH_MS));
    await Promise.race([this.pollAgain(prompt), late]);
  }

  /** Resolves when each of these nodes has answered a poll that begins after this call, or failed to. */
  async pollAgain(nodes: readonly number[]): Promise<void> {
    const again = (node: number) =>
      Promise.resolve(this.#polls.get(node)).then(() => this.#poll(node));
    await Promise.all(nodes.map(again));
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#channels.close();
    this.#connection.close();
  }

  /** A hidden page polls nobody, so its nodes stop recording and an edge ring can go to sleep. */
  #tick = (): void => {
    this.#connection.links.want(document.hidden ? [] : this.#addresses());
    if (this.#options.isPaused?.()) {
      this.#timer = setTimeout(this.#tick, POLL_MS);
      return;
    }
    if (!document.hidden) this.#pollAll();
    this.#isQuiet = this.#busyReasons.size === 0 && performance.now() > this.#activeAt + QUIET_MS;
    this.#timer = setTimeout(this.#tick, this.#tickMs);
  };

  get #tickMs(): number {
    const quietMs = QUIET_POLL_MS[this.isRemote ? 'remote' : 'local'];
    return Math.max(this.intervalMs, this.#isQuiet ? quietMs : 0);
  }

  /** Under load, polls that all arrive at once would delay the requests among them. */
  #pollAll(): void {
    const targets = this.#targets();
    const isSpread = this.#options.isSampling?.() && !this.#isQuiet;
    if (isSpread) this.#forgetDisconnected();
    for (const [i, node] of targets.entries()) {
      if (isSpread) setTimeout(() => this.#poll(node), (i * this.intervalMs) / targets.length);
      else void this.#poll(node);
    }
  }

  /** A socket that has closed shows a stopped server seconds before a poll times out. */
  #forgetDisconnected(): void {
    const { links } = this.#connection;
    for (const node of this.#sockets) if (!this.isLinked(node)) this.forget(node);
    this.#sockets = links.nodes().filter((node) => !links.hasChannelTo(node));
  }

  #wake(): void {
    this.#activeAt = performance.now();
    if (!this.#isQuiet || this.#isStopped) return;
    this.#isQuiet = false;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#tick, this.intervalMs);
  }

  #targets(): number[] {
    const members = this.view?.ring.nodes.flatMap(({ id }) => id ?? []) ?? [];
    const all = new Set([...this.#connection.links.nodes(), ...members]);
    for (const node of this.nodes.keys()) {
      if (!all.has(node) || !this.#options.wants(node)) this.nodes.delete(node);
    }
    return [...all].filter(this.#options.wants);
  }

  #addresses(): Target[] {
    const { via } = this.#link;
    if (!this.#options.dialsVia) return [];
    const reports = [...this.nodes.values()].map(({ report }) => report);
    const members = (this.view?.ring.nodes ?? []).flatMap(({ id, name, address }) =>
      address ? [{ node: id, name, address }] : [],
    );
    const others = via ? addressesBeside(via, reports) : [];
    return [...others.map((address) => ({ name: '', address })), ...members];
  }

  /** Returns the node itself if it is linked, else a running node that may be linked to it. */
  #gateway(node: number): number {
    const linked = this.#connection.links.nodes();
    if (linked.includes(node)) return node;
    const running = linked.filter((other) => this.nodes.get(other)?.report?.node);
    const knows = (other: number) => this.nodes.get(other)?.report?.links.includes(node);
    return running.find(knows) ?? running[0] ?? node;
  }

  #poll(id: number): Promise<void> {
    const pending = this.#polls.get(id);
    if (pending || this.#isStopped) return pending ?? Promise.resolve();
    const observed = this.nodes.get(id) ?? unobserved(id);
    this.nodes.set(id, observed);
    const { incarnation, node } = observed.report ?? {};
    const cursor = { incarnation, fromEvent: node?.next_event, viewDigest: node?.view_digest };
    const askedAt = performance.now();
    const gossip = this.observer.gossipQuery(id, askedAt) ?? undefined;
    const keys = this.key ? [...new Set([this.key, ...this.furtherKeys])] : [];
    const page = id === this.listedNode ? '' : undefined;
    const poll: Promise<void> = this.call(
      id,
      'report',
      { keys: keys.slice(0, NAMED_KEYS_MAX), page, ...cursor, gossip },
      // Through a class's relay, a poll makes two round trips.
      this.#options.dialsVia ? SILENT_MS : 2 * SILENT_MS,
    )
      .catch(() => null)
      .then((report) => {
        if (this.#polls.get(id) !== poll || this.#isStopped) return;
        this.#polls.delete(id);
        if (hasNews(observed.report, report)) this.#wake();
        if (report) this.#take(observed, report, askedAt);
        else Object.assign(observed, { report: null, isSilent: true });
        if (report) this.#takeGossip(id, report, askedAt);
        if (report) this.#options.onReport?.(id, report, performance.now() - askedAt);
        if (!this.#isQuiet) this.#options.onChange();
      });
    this.#polls.set(id, poll);
    return poll;
  }

  #takeGossip(id: number, { gossip, incarnation, node }: Report, askedAt: number): void {
    if (gossip && node)
      this.observer.onGossip(id, gossip, incarnation, node.now_ms, askedAt, performance.now());
  }

  /**
   * A ring that is founded again begins with a lower revision, so earlier views do not count. Nor
   * does a lost one, or that of a removed node that has stopped, which will never replace it.
   */
  #chooseView(): void {
    const views = [...this.nodes.values()].flatMap(({ id, report, view, isViewLost }) => {
      const isMember = view?.ring.nodes.some((node) => node.id === id);
      return view && !isViewLost && (isMember || report?.node) ? view : [];
    });
    const [newest] = views.sort((a, b) => b.revision - a.revision);
    if (newest && (newest.revision > 0 || !this.view)) this.view = newest;
  }

  #forgetDisk(observed: Observed): void {
    observed.key &&= { ...observed.key, copies: [] };
    observed.page = undefined;
    observed.isViewLost = true;
    this.#chooseView();
  }

  #take(observed: Observed, report: Report, askedAt: number): void {
    const now = performance.now();
    Object.assign(observed, { report, reportedAt: now, isSilent: false, runtime: report.runtime });
    this.faults.onReport(observed.id, report);
    // A killed worker runs, with its journal, until its page has terminated it.
    if (report.node) report.killed = null;
    const { node, killed } = report;
    if (killed?.isDiskLost) this.#forgetDisk(observed);
    if (killed) this.observer.onStopped(observed.id, killed.isDiskLost, now);
    if (!node) return;
    if (node.view) Object.assign(observed, { view: node.view, isViewLost: false });
    for (const { id = 0, name } of node.view?.ring.nodes ?? []) this.names.set(id, name);
    if (node.view) this.#chooseView();
    // Only the observation says which of a node's new actors is the oldest, so it comes first.
    const steps = this.actors.update(() =>
      this.observer.onObservation(
        observed.id,
        node.observation,
        Float64Array.from(node.events_ms, (ms) => now - (node.now_ms - ms)),
        askedAt,
        now,
        this.#options.wantsExchanges?.() ?? true,
      ),
    );
    observed.named = this.actors.inKeys(node.named);
    observed.key = observed.named[0] ?? null;
    observed.page = report.page && { ...report.page, keys: this.actors.inKeys(report.page.keys) };
    if (steps.length > 0) this.#options.onSteps(steps);
  }
}

/** Whether the node's state has changed, or it has recorded an event. */
function hasNews(before: Report | null, report: Report | null): boolean {
  const stateOf = (one: Report | null): string =>
    JSON.stringify(
      one?.node ? { ...one, ...VOLATILE_HOST, node: { ...one.node, ...VOLATILE } } : one,
    );
  return Boolean(report?.node?.events_ms.length) || stateOf(before) !== stateOf(report);
}

/** `JSON.stringify` omits undefined fields, so a report that loses one of these has no news. */
const VOLATILE_HOST = { sent: undefined, gossip: undefined, journalBytes: undefined };
const VOLATILE = { now_ms: 0, next_event: 0, observation: '', events_ms: [], view: null };

const unobserved = (id: number): Observed => ({
  id,
  report: null,
  reportedAt: 0,
  isSilent: false,
  view: null,
  key: null,
  named: [],
});
