/** One visit to a live ring: passes the nodes' reports to the parts that count, act and draw. */

import type { RingObserver } from '../../pkg/dynamo_peer.js';
import type { RingLink } from '../engine/link';
import type { News } from '../engine/news';
import { RunningElsewhere } from '../engine/peer/claim';
import type { LocalNodes } from '../engine/peer/local-nodes';
import { peerModule } from '../engine/peer/module';
import { inWords } from '../engine/peer/refused';
import { Reports } from '../engine/peer/reports';
import type {
  FaultChange,
  FaultHistory,
  KeyReport,
  PageLosses,
  ReportedView,
  RunAction,
} from '../engine/types';
import type { RingClass } from '../state/classroom';
import { CART } from '../state/content/scenarios';
import { Emitter } from '../state/emitter';
import { showsGossip } from '../state/gossip-switch';
import { rememberWatched } from '../state/rings';
import { RunStore } from '../state/run-store';
import type { Situation } from '../state/shop/situation';
import { UiState } from '../state/ui-state';
import { connectVisit } from './acting/balancer';
import { Client } from './acting/client';
import { Filler } from './acting/filler';
import { HeldRequest, type HoldPlan, type SendRequest } from './acting/held-request';
import { Shoppers } from './acting/shoppers';
import type { OtherTabs } from './hosting/other-tabs';
import { StartProgress } from './hosting/start-progress';
import type { OwnRing } from './hosting/stored';
import { TabNodes, type Visit } from './hosting/tab-nodes';
import { type StartCounts, UnfinishedStart } from './hosting/unfinished-start';
import type { Windows } from './hosting/windows';
import { observeMembers } from './observing/actions';
import { CART_KEYS, isCartKey } from './observing/carts';
import { Deliveries } from './observing/deliveries';
import { LiveDetection } from './observing/detection';
import { Exchanges } from './observing/exchanges';
import { Follower } from './observing/follower';
import { LiveHealth } from './observing/health';
import { IDLE_MINUTES, IdleLimit } from './observing/idle-limit';
import { type Member, membersOf, withPresumptions } from './observing/members';
import { LiveOutcomes } from './observing/outcomes';
import { RecoveryReplay } from './observing/recovery-replay';
import { Replay } from './observing/replay';
import { Sample } from './observing/sample';
import { recordsOf } from './observing/stored';
import { Transports } from './observing/transports';
import { ZoneOrder } from './observing/zone-order';
import { Stage } from './stage';

/** What the picture follows: the key of the latest request, or the shop. */
export type Subject = { kind: 'latest' | 'shop' };

/** News of one node's health holds the picture this long against news of another's. */
const NEWS_MS = 8_000;
/** In a class of at most this many nodes, every device polls every node. */
const SMALL_CLASS = 8;
/** All events of a request have been reported this long after it was sent. */
const EVENTS_KNOWN_MS = 4_000;
/** From this many keys on, the whiteboard draws them as dots and bars. */
const MANY_KEYS = 50;
const RENDER_MS = 30;
const WAIT_MS = 1_000;
/** The shop's figures change all the time, and its nodes may share the processor with the page. */
const SHOP_RENDER_MS = 200;
const DISCONNECTED =
  `Nobody has used this page for ${IDLE_MINUTES} minutes. A connected page keeps a ring awake, ` +
  'which uses up Cloudflare’s daily allowance. The ring keeps its data.';

export class LiveRing extends Emitter<'reported'> {
  readonly run = new RunStore();
  readonly ui = new UiState(true);
  readonly outcomes: LiveOutcomes = new LiveOutcomes(this);
  readonly client: Client = new Client(this);
  readonly shoppers: Shoppers = new Shoppers({
    observer: () => this.observer,
    connect: (cart) => connectVisit(this.reports, this.members, cart, this.zones.homes),
    onResponse: (request, ...response) =>
      this.sample.onVerdict(request.tag, this.outcomes.onResponse(request, ...response)),
    onFilled: () => {
      this.outcomes.onFilled();
      this.health?.hurry();
    },
    onError: this.ui.say,
    onExpired: () => this.ui.changed(),
  });
  readonly filler: Filler = new Filler({
    observer: () => this.observer,
    connect: (number) => connectVisit(this.reports, this.members, number, this.zones.homes),
    changed: () => {
      this.health?.hurry();
      this.#updateSoon();
    },
  });
  readonly idleLimit = new IdleLimit(() => this.fail(DISCONNECTED));
  readonly startProgress = new StartProgress();
  readonly replay: Replay;
  readonly sample = new Sample();
  readonly transports = new Transports();
  readonly exchanges = new Exchanges();
  readonly deliveries = new Deliveries();
  readonly follower: Follower = new Follower(this);
  readonly detection: LiveDetection = new LiveDetection(this);
  readonly recovery: RecoveryReplay = new RecoveryReplay(this);
  readonly stage: Stage = new Stage(this);
  readonly visit: Visit;
  /** Resolves once this tab's nodes run. Rejects with `failure`. */
  readonly ready: Promise<void>;
  link: RingLink | null = null;
  /** Set if this browser has founded the ring by itself. */
  own: OwnRing | undefined;
  local: LocalNodes | null = null;
  windows: Windows | null = null;
  otherTabs: OtherTabs | null = null;
  reports: Reports | null = null;
  /** Null in a class, whose devices are too many to check each other. */
  health: LiveHealth | null = null;
  /** Null until the first check of health has a result. */
  situation: Situation | null = null;
  room: RingClass | null = null;
  /** The latest request for which the ring was held. It may be over. */
  held: HeldRequest | undefined;
  members: Member[] = [];
  zones = new ZoneOrder();
  subject: Subject = { kind: 'latest' };
  /** The R and W that the visitor has chosen for Ann's and Bob's requests. */
  quorums: { r?: number; w?: number } = {};
  /** Whether the start is over: the members have reported, and have found each other. */
  isSettled = false;
  /** It stays set when disks are lost. */
  hasManyKeys = false;
  /** Why there is no ring to show. */
  failure = '';
  /** The node that the link asks for, if the failure is that another tab runs it. */
  awaitedNode = '';
  /** How far the last start came, if the failure is that it has not finished. */
  unfinishedStart: StartCounts | undefined;
  /** The observer's latest answer to which faults have happened. */
  faults: FaultHistory = { actions: [], incidents: [], fault_ms: 0, former_members_ms: 0 };
  /** The page's lost writes, as of the latest health check. */
  losses: PageLosses = { lost: [], discarded: [] };
  /** The view whose settings the observer has. */
  #view: ReportedView | null = null;
  /** The key that is drawn. While the nodes are asked about another, the picture waits. */
  #key = CART;
  #tab: TabNodes | undefined;
  #renderTimer: ReturnType<typeof setTimeout> | null = null;
  #waitTimer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;

  /** `reopen` replaces this visit with a new one to the same ring. */
  constructor(visit: Visit, reopen: () => void) {
    super();
    this.visit = visit;
    this.ui.recovery = this.recovery;
    if (visit.isShop) [this.subject, this.#key] = [{ kind: 'shop' }, ''];
    this.replay = new Replay({
      wantsKey: (key, isRequest) =>
        (key === this.#key && !this.filler.isWriting(key)) ||
        (isRequest && this.subject.kind === 'latest' && !isCartKey(key) && !this.filler.has(key)),
      wantsNews: (kind, about, node) => this.#wantsNews(kind, about, node),
      showKey: async (key) => {
        // A request of a named client may still be waiting when the visitor turns to the shop.
        if (!this.isShop) await this.show(key);
      },
      isBlocked: (from, to) => this.observer.reaches(from, to) === false,
      settleMs: () => (this.reports?.intervalMs ?? 0) + 50,
      changed: () => this.update(),
    });
    this.ready = this.#start(reopen).catch((thrown: unknown) => {
      const error = inWords(thrown);
      if (error instanceof RunningElsewhere) this.awaitedNode = error.node;
      if (error instanceof UnfinishedStart) this.unfinishedStart = error.counts;
      this.fail(error.message);
      throw error;
    });
    this.ready.catch(() => undefined);
  }

  get observer(): RingObserver {
    if (!this.reports) throw new Error('The ring has not started yet.');
    return this.reports.observer;
  }

  /** The faults and repairs since the ring's start, oldest first. */
  get actions(): RunAction[] {
    return this.faults.actions;
  }

  /** When the state of a node or of the network last changed. */
  get faultAt(): number {
    return this.faults.fault_ms;
  }

  get key(): string {
    return this.#key;
  }

  /** The node of a tab that has joined. */
  get ownName(): string {
    return this.#tab?.ownName ?? '';
  }

  get isShop(): boolean {
    return this.subject.kind === 'shop';
  }

  /** Whether the whiteboard is open. The shop and a class have screens of their own. */
  get hasBoard(): boolean {
    return !this.isShop && (this.visit.kind === 'own' || !this.visit.isClass);
  }

  /** Whether the picture tells the story of Ann's cart, as the first minute does. */
  get isNarrated(): boolean {
    return this.#key === CART && !this.room && !this.isShop && !this.follower.story;
  }

  /** The request for which the ring is held now. */
  get holding(): HeldRequest | undefined {
    return this.held?.isOver ? undefined : this.held;
  }

  member(name: string): Member | undefined {
    return this.members.find((member) => member.name === name);
  }

  async follow(subject: Subject): Promise<void> {
    this.subject = subject;
    if (this.isShop) void this.held?.end('shop');
    await this.show(this.isShop ? '' : this.#key || CART);
    if (this.isShop) this.health?.hurry();
    this.update();
  }

  startShoppers(): Promise<void> {
    this.shoppers.start(this.reports?.isMetered ?? false);
    return this.follow({ kind: 'shop' });
  }

  /** Begins to write the added keys with these numbers. */
  async fill(from: number, to: number): Promise<void> {
    await this.held?.end('request');
    this.filler.fill(from, to);
    this.update();
  }

  /** Shows this key, once the nodes have reported on it. */
  async show(key: string): Promise<void> {
    const { reports } = this;
    if (!reports || (key === this.#key && key === reports.key)) return;
    reports.key = key;
    await reports.refresh();
    if (reports.key !== key) return;
    this.#key = key;
    this.update();
  }

  /** Holds the ring for a request of this key. Resolves when the hold is over. */
  async hold(key: string, send: SendRequest, plan?: HoldPlan): Promise<void> {
    // A request that is sent during a pause waits too.
    const isPaused = this.holding?.isPaused;
    await this.held?.end('request');
    this.held = new HeldRequest(this, key);
    this.ui.changed();
    await this.held.run(send, { ...plan, startsPaused: plan?.startsPaused || isPaused });
  }

  /** Asks a running member where a key belongs. */
  async placementOf(key: string): Promise<KeyReport> {
    const member = this.members.find((it) => it.observed?.report?.node?.membership === 'member');
    const report = member && (await this.reports?.call(member.id, 'report', { keys: [key] }));
    const [placement] = report?.node?.named ?? [];
    if (!placement) throw new Error('No node is running. Restart one first.');
    return placement;
  }

  joinClass(room: RingClass): void {
    if (this.#isStopped) room.end();
    else this.room = room;
    this.update();
  }

  /** Stops this tab's nodes, and shows the reason in place of the ring. */
  fail(reason: string): void {
    if (this.#isStopped) return;
    this.failure = reason;
    this.stop();
    this.ui.dismissNotice();
  }

  stop(): void {
    this.#isStopped = true;
    void this.held?.end('closed');
    this.replay.stop();
    this.shoppers.stop();
    this.idleLimit.stop();
    this.health?.stop();
    this.reports?.stop();
    this.#tab?.stop();
    this.room?.end();
    this.room = null;
  }

  /** Rebuilds the picture from the latest reports. */
  update(): void {
    const { reports, local, windows, run, ui } = this;
    if (!reports || !local || !windows || this.#isStopped) return;
    this.members = membersOf(reports, local.names).map(windows.explain);
    if (this.room?.pollsReplicasOnly) this.members = withPresumptions(this.members, this.ownName);
    const change = this.#observeMembers(reports);
    if (!this.isSettled && reports.observer.isSettled()) {
      this.isSettled = true;
      // The ring has accepted the secret, so a bookmark of its address can use it.
      if (this.visit.kind === 'watch' && !this.visit.isClass) rememberWatched(this.visit.link);
      if (this.visit.kind === 'own' && this.visit.isShop) this.shoppers.start(false);
    }
    this.#noteManyKeys(reports);
    this.zones.update(this.members, this.isSettled);
    this.detection.update();
    reports.observer.askForNews(this.isShop && this.isSettled, showsGossip(ui));
    this.client.update(reports.observer);
    this.idleLimit.onMembers(this.members);
    if (this.isSettled) this.health?.onMembers(this.members, change);
    this.situation = this.recovery.situation(this.health?.situation() ?? null);
    this.#tab?.update(reports);
    // A class's ring is not drawn before its text can be masked.
    const awaitsClass = this.visit.kind !== 'own' && this.visit.isClass && !this.room;
    if (reports.view && reports.key === this.#key && !awaitsClass)
      this.stage.draw(reports, reports.view.ring);
    this.emit('reported');
    // A quiet ring causes no updates, so a timer lets the start and pending requests expire.
    const isWaiting = !this.isSettled || run.snap?.ops.some(({ outcome }) => outcome === 'pending');
    clearTimeout(this.#waitTimer);
    if (isWaiting) this.#waitTimer = setTimeout(this.#updateSoon, WAIT_MS);
    if (this.isShop && (!reports.isQuiet || this.recovery.showing)) this.#updateSoon();
    ui.changed();
  }

  #noteManyKeys({ view }: Reports): void {
    if (this.hasManyKeys || !this.hasBoard || !view) return;
    const replicas = this.members.reduce(
      (sum, it) => sum + recordsOf(it.observed?.report?.node),
      0,
    );
    this.hasManyKeys = this.filler.fills.length > 0 || replicas >= MANY_KEYS * view.ring.n;
    if (this.hasManyKeys) this.health?.hurry();
  }

  /** Reports come in bursts, and one rendering serves a whole burst. */
  #updateSoon = (): void => {
    this.#renderTimer ??= setTimeout(
      () => {
        this.#renderTimer = null;
        this.update();
      },
      this.isShop ? SHOP_RENDER_MS : RENDER_MS,
    );
  };

  async #start(reopen: () => void): Promise<void> {
    const changed = (): void => {
      this.reports?.observer.onStartProgress();
      this.#updateSoon();
    };
    this.#tab = new TabNodes(this, { changed, reopen });
    const { link, own, local, windows, otherTabs } = this.#tab;
    Object.assign(this, { link, own, local, windows, otherTabs });
    this.zones = new ZoneOrder(own?.get().zones);
    const observing = this.#observe(link);
    observing.catch(() => undefined);
    await this.#tab.start(observing);
    this.update();
  }

  async #observe(link: RingLink): Promise<void> {
    await peerModule();
    if (this.#isStopped) return;
    this.reports = new Reports(link, {
      dialsVia: this.visit.kind === 'own' || !this.visit.isClass,
      wants: (node) => this.#wantsReports(node),
      isSampling: () => this.isShop && this.isSettled,
      // Polls would delay the workers, and the start cannot end before the last has connected.
      isPaused: () => !this.isSettled && (this.local?.areStarting ?? false),
      onReport: (node, report, roundTripMs) => {
        this.transports.onReport(node, report);
        if ((this.hasBoard || this.isShop) && this.exchanges.onReport(node, report))
          this.#updateSoon();
        // The way to another machine says nothing about this one.
        if (this.reports?.isMetered || this.shoppers.isFilling || !this.isSettled) return;
        this.shoppers.throttle.onRoundTrip(roundTripMs);
      },
      wantsExchanges: () => this.#wantsExchanges(),
      onSteps: (steps) => {
        this.deliveries.onSteps(steps);
        this.replay.add(this.held?.onSteps(steps) ?? steps);
      },
      onChange: this.#updateSoon,
    });
    this.reports.key = this.#key;
    // Workers that never start would cause no update.
    this.#updateSoon();
    if (this.reports.isMetered) this.idleLimit.start();
    if (this.visit.kind !== 'own' && this.visit.isClass) return;
    this.health = new LiveHealth({
      reports: this.reports,
      faults: () => this.faults,
      isVisitors: (key) => this.own !== undefined || this.client.hasPut(key),
      isShop: () => this.isShop,
      listsKeys: () => this.isShop || this.hasManyKeys,
      isHeld: () => this.holding !== undefined,
      onLost: (writes) => {
        this.losses = this.observer.losses();
        for (const { key, value } of writes)
          if (CART_KEYS.includes(key)) this.outcomes.examples.onLoss(key, value);
      },
      changed: this.#updateSoon,
    });
  }

  /** The shop draws a sample of whole requests, and replays only news and a script's requests. */
  #wantsExchanges(): boolean {
    // Otherwise, the card of that client would be out of date when Ann's cart returns.
    const sentAt = this.client.requests[0]?.started_ms ?? -Infinity;
    return !this.isShop || performance.now() < sentAt + EVENTS_KNOWN_MS;
  }

  /** Sixty phones cannot all poll each other, so a participant polls only the key's replicas. */
  #wantsReports(node: number): boolean {
    if (!this.room?.pollsReplicasOnly || this.reports?.isLinked(node)) return true;
    if (this.members.length <= SMALL_CLASS) return true;
    return this.member(this.ownName)?.observed?.key?.replicas.includes(node) ?? false;
  }

  #wantsNews(kind: News['kind'], about: number, node: number): boolean {
    const { news, requests, handoff } = this.replay;
    if (kind === 'leave' || (kind === 'recovery' && this.isShop)) return false;
    if (kind === 'join') {
      // A node that joins, or has lost its disk, also learns of all the older members.
      const ids = this.reports?.view?.ring.nodes.map(({ id = 0 }) => id) ?? [];
      // The view can be newer than the observer's members.
      const joinedAt = (id: number) =>
        ids.includes(id) ? (this.observer.joinedAt(id) ?? Infinity) : 0;
      const since = joinedAt(about);
      return since > 0 && ids.every((id) => joinedAt(id) <= since) && joinedAt(node) !== since;
    }
    const isOtherNews = news && news.about !== about && performance.now() < news.shownAt + NEWS_MS;
    // What a fault did to a request or a hint stays in view until the next fault.
    const hasEffect = [requests[0], handoff].some((one) => one && one.shownAt > this.faultAt);
    const awaitsHandoff = this.run.snap?.key?.holders.some(
      ({ hint_for = -1 }) => this.members[hint_for]?.id === about,
    );
    return !isOtherNews && !awaitsHandoff && (!hasEffect || this.#key === '');
  }

  #observeMembers({ observer, view }: Reports): FaultChange | null {
    if (view && view !== this.#view) {
      const { quorum, r, w } = view.ring;
      observer.setShop(CART_KEYS, view.settings.versioning, quorum, r, w);
      this.#view = view;
    }
    const isPolled = (node: number) => this.#wantsReports(node);
    const now = performance.now();
    const change = observeMembers(observer, now, this.members, isPolled, Boolean(this.link?.via));
    if (!change) return null;
    this.faults = observer.faultHistory();
    this.outcomes.onFaults(change);
    if (change.has_departure && this.replay.news?.kind === 'join') this.replay.news = null;
    if (change.begins_fault) this.#endReplay(now, change.victims);
    return change;
  }

  #endReplay(faultAt: number, victims: readonly string[]): void {
    this.replay.end(faultAt);
    const [op] = this.client.requests;
    const via = op?.outcome === 'ok' ? this.member(op.via ?? '') : undefined;
    const isRecent = op && performance.now() < op.started_ms + EVENTS_KNOWN_MS;
    if (isRecent && via && victims.includes(via.name))
      this.replay.takeResponse(op, this.client.tagOf(op), via.id);
  }
}
