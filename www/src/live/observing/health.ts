/** Checks a live ring's health again and again, and describes it as the simulator does. */

import { HealthCheck, LiveRecovery } from '../../../pkg/dynamo_peer.js';
import { PROBE_TIMEOUT_MS, runCheck, type SendProbe } from '../../../shared/observer/health-check';
import type { Reports } from '../../engine/peer/reports';
import type {
  CheckPicture,
  HealthReport,
  KeyMark,
  RingCheck,
  RingHealth,
} from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import { type Situation, withOwnLosses } from '../../state/shop/situation';
import { isErased, ObservedActions, sidesOf } from './actions';
import { isCartKey } from './carts';
import type { Ledger } from './ledger';
import type { Member } from './members';
import type { LiveOutcomes } from './outcomes';
import { RecoveryRecording } from './recovery-recording';
import type { SavedChanges } from './saved-changes';
import { recordsOf } from './stored';

export interface HealthOptions {
  reports: Reports;
  ledger: Ledger;
  outcomes: LiveOutcomes;
  saved: SavedChanges;
  /** Whether the picture shows every key. */
  listsKeys(): boolean;
  /** Whether a key that is no cart is known to be a visitor's, and not an application's. */
  isVisitors(key: string): boolean;
  /** When data could last have been lost: by an erased disk, or a removal. */
  lossAt(): number;
  /** Whether the page holds the nodes between the messages of a request. */
  isHeld(): boolean;
  changed(): void;
}

/** The pause between two checks during a recovery, of a shop's fault, otherwise, and at rest. */
const [RECOVERY_MS, FAULT_MS, USUAL_MS, QUIET_MS] = [250, 750, 1_500, 5_000];
/** The pause on a remote ring that is quiet and healthy. Any news in a report ends it. */
const IDLE_MS = 30_000;
/** A slow check is followed by a longer pause, so that a busy ring spends little on checks. */
const PAUSE_FACTOR = { watched: 3, usual: 10 };
/** An older result says nothing about the present. */
const VALID_MS = 15_000;

export class LiveHealth {
  readonly recording = new RecoveryRecording();
  readonly #actions = new ObservedActions();
  readonly #meter = new LiveRecovery();
  readonly #options: HealthOptions;
  #members: readonly Member[] = [];
  #last: { result: RingCheck; picture: CheckPicture; startedAt: number } | null = null;
  /** Why the latest check had no result. */
  #failure = '';
  #timer: ReturnType<typeof setTimeout> | undefined;
  #state: 'new' | 'waiting' | 'checking' | 'stopped' = 'new';
  #isHurried = false;
  /** Whether the latest check was followed by the long pause. */
  #isIdle = false;

  constructor(options: HealthOptions) {
    this.#options = options;
  }

  stop(): void {
    this.#state = 'stopped';
    clearTimeout(this.#timer);
  }

  /** The first call starts the checks. */
  onMembers(members: readonly Member[]): void {
    this.#members = members;
    const [actions, now] = [this.#actions, performance.now()];
    const hasChanged = actions.onMembers(members, now);
    if (hasChanged && actions.actedAt === now) this.#onAction(now);
    if (hasChanged) this.#options.outcomes.restartTrend();
    const health = hasChanged && this.#health();
    if (health) this.#meter.onHealth(now, health);
    if (hasChanged) this.#options.outcomes.followCuts(actions.all);
    const situation = hasChanged && actions.actedAt === now && this.situation();
    if (situation) this.recording.onAction(situation, members);
    const hasWoken = this.#isIdle && !this.#options.reports.isQuiet;
    if (hasChanged || hasWoken || this.#state === 'new') this.hurry();
  }

  #onAction(now: number): void {
    const erased = Uint32Array.from(this.#members.filter(isErased), ({ id }) => id);
    if (!this.#meter.onAction(now, this.#actions.incidentAt === now, erased)) return;
    this.#actions.beginRecovery();
    this.#options.outcomes.countFrom(now);
    this.#options.saved.restart();
  }

  /** Checks now, or as soon as the check in progress has ended. */
  hurry(): void {
    this.#isHurried = true;
    if (this.#state === 'waiting' || this.#state === 'new') this.#schedule(0);
  }

  /** Returns null until the first check has a result. */
  report(): HealthReport | null {
    const [health, picture] = [this.#health(), this.#last?.picture];
    if (!health || !picture) return null;
    const { ledger, outcomes, listsKeys } = this.#options;
    const index = (id: number) => this.#members.findIndex((member) => member.id === id);
    const isUp = (node: number) => this.#members[node]?.state === 'up';
    const hints = this.#meter.hints().map((it) => ({
      ...it,
      holder: index(it.holder),
      target: index(it.target),
    }));
    // A probe also lists the members that a restarted node has yet to hear from.
    const reported = new Set(this.#reportedSuspicions().map(String));
    const confirmed = picture.suspicions.filter(({ node, whom }) =>
      reported.has(`${node},${whom}`),
    );
    const suspicions = confirmed.map((it) => ({
      ...it,
      node: index(it.node),
      whom: index(it.whom),
    }));
    const recovery = this.#meter.latest();
    for (const one of [recovery, recovery?.previous]) {
      if (!one) continue;
      one.hint_holders = one.hint_holders.map(index).filter((node) => node >= 0);
      one.hints = one.hints.map((it) => ({ ...it, target: index(it.target) }));
    }
    const [uncounted, keys] = [this.#uncounted(), { ...health.keys }];
    for (const { state } of uncounted) keys[state] -= 1;
    const isCounted = ({ key }: { key: string }) => uncounted.every((it) => it.key !== key);
    return {
      health: { ...health, keys },
      recovery,
      hints: hints.filter(({ holder, target }) => holder >= 0 && target >= 0),
      suspicions: suspicions.filter(({ node, whom }) => isUp(node) && whom >= 0),
      lost: ledger.losses.lost,
      discarded: ledger.losses.discarded,
      keys: listsKeys() ? picture.keys.filter(isCounted) : [],
      ranges: listsKeys() ? picture.ranges : [],
      siblings: picture.keys.flatMap(({ key, angle }) => (outcomes.hasSiblings(key) ? angle : [])),
      outcomes: outcomes.counts,
      sides: outcomes.sideCounts,
      saved_changes: this.#options.saved.count,
      stale_trend: outcomes.staleTrend,
    };
  }

  situation(): Situation | null {
    const [report, members, last] = [this.report(), this.#members, this.#last];
    if (!report || !last) return null;
    const { n, problem, is_exact, offline_partitions } = last.result;
    const silent = members.flatMap(({ name, state }) => (state === 'unknown' ? name : []));
    const hasOnlyCarts =
      report.ranges.length === 0 && report.keys.every(({ key }) => isCartKey(key) || key === CART);
    return {
      ...withOwnLosses(report, this.#ownKeyTest()),
      now: performance.now(),
      n,
      noun: this.#options.listsKeys() && hasOnlyCarts ? 'cart' : 'key',
      actions: this.#actions.all,
      incident: this.#actions.incident,
      hasHandoff: last.picture.has_handoff,
      erased: members.filter(isErased).map(({ name }) => name),
      running: members.flatMap(({ state }, node) => (state === 'up' ? node : [])),
      sides: sidesOf(members),
      impairments: [],
      name: (node) => members[node]?.name ?? '',
      live: {
        silent,
        closed: members.flatMap(({ name, absence }) => (absence === 'closed' ? name : [])),
        problem: this.#failure || problem || 'the nodes have not been asked yet',
        isEstimate: !is_exact,
        uncounted: last.picture.keys.length > 0 ? 0 : offline_partitions,
        hasKeys: members.some(({ observed }) => recordsOf(observed?.report?.node) > 0),
      },
    };
  }

  /** Returns the id of each member with that of each node that it suspects. */
  #reportedSuspicions(): [number, number][] {
    return this.#members.flatMap(({ id, observed }) =>
      (observed?.report?.node?.suspects ?? []).map((whom): [number, number] => [id, whom]),
    );
  }

  /** Returns a visitor's keys among a shop's carts. */
  #uncounted(): KeyMark[] {
    const isOwn = this.#ownKeyTest();
    return this.#last?.picture.keys.filter(({ key }) => isOwn(key)) ?? [];
  }

  /** Returns a test for a visitor's keys. In a ring without a shop's carts, no key passes it. */
  #ownKeyTest(): (key: string) => boolean {
    const hasCarts = this.#last?.picture.keys.some(({ key }) => isCartKey(key)) ?? false;
    return (key) => hasCarts && !isCartKey(key) && key !== CART && this.#options.isVisitors(key);
  }

  /** What the members report now overrules an older check, so a fault never shows as healthy. */
  #health(): RingHealth | null {
    if (!this.#last) return null;
    const { result, startedAt } = this.#last;
    const members = this.#members;
    const isCurrent = startedAt >= this.#actions.changedAt;
    const isDown = ({ name, state }: Member) =>
      state === 'killed' ||
      (result.outstanding.down.includes(name) && (isCurrent || state !== 'up'));
    const down = members.filter(isDown).map(({ name }) => name);
    const is_partitioned = sidesOf(members).length > 1;
    const isKnown = members.every(({ state }) => state === 'up') && !this.#failure;
    let status = isCurrent ? result.status : 'recovering';
    const validMs = VALID_MS + (this.#isIdle ? IDLE_MS : 0);
    if (!isKnown || performance.now() > startedAt + validMs) status = 'unknown';
    if (down.length > 0 || is_partitioned) status = 'degraded';
    const isUp = (node: number) => members.some(({ id, state }) => id === node && state === 'up');
    const wary = members.filter(({ observed }) => observed?.report?.node?.suspects.some(isUp));
    const suspicious = Math.min(isCurrent ? result.outstanding.suspicious : Infinity, wary.length);
    const outstanding = { ...result.outstanding, down, is_partitioned, suspicious };
    const { keys } = result;
    const hints = this.#meter.hints().reduce((sum, { count }) => sum + count, 0);
    return { status, keys, hints, discarded: this.#options.ledger.losses.discards, outstanding };
  }

  #schedule(ms: number): void {
    clearTimeout(this.#timer);
    this.#state = 'waiting';
    this.#timer = setTimeout(() => void this.#run(), ms);
  }

  /** A hidden page asks nothing. */
  async #run(): Promise<void> {
    const { reports, listsKeys, changed } = this.#options;
    if (document.hidden || !listsKeys()) this.recording.onUnobserved();
    if (document.hidden) return this.#schedule(USUAL_MS);
    const startedAt = performance.now();
    [this.#state, this.#isHurried] = ['checking', false];
    await this.#check(startedAt);
    if (this.#state !== 'checking') return;
    const health = this.#health();
    if (health && this.#failure) this.#meter.onHealth(performance.now(), health);
    const isRecovering = health?.status === 'recovering';
    const isWatched = isRecovering || (listsKeys() && health?.status !== 'healthy');
    const watched = isRecovering ? RECOVERY_MS : FAULT_MS;
    const usual = isWatched ? watched : reports.isQuiet && !listsKeys() ? QUIET_MS : USUAL_MS;
    const factor = PAUSE_FACTOR[isWatched ? 'watched' : 'usual'];
    const fair = Math.min(QUIET_MS, factor * (performance.now() - startedAt));
    this.#isIdle = reports.isRemote && reports.isQuiet && health?.status === 'healthy';
    this.#schedule(this.#isHurried ? 0 : Math.max(this.#isIdle ? IDLE_MS : usual, fair));
    changed();
  }

  async #check(startedAt: number): Promise<void> {
    const { ledger, listsKeys, lossAt, isHeld } = this.#options;
    const wasHeld = isHeld();
    const running = this.#members.filter(
      (it) => it.observed?.report?.node?.membership === 'member',
    );
    const revision = ({ observed }: Member) => observed?.view?.revision ?? 0;
    const [entry] = running.sort((one, other) => revision(other) - revision(one));
    if (!entry) return this.#onNoMember();
    const check = new HealthCheck(entry.id, listsKeys());
    try {
      ledger.beforeCheck(check, lossAt());
      for (const { key } of this.#last?.picture.keys ?? []) check.addKey(key, false);
      await runCheck(check, this.#sendProbe);
      const [result, picture] = [check.result(), check.picture()];
      // The result's own reason advises an operator, whereas the page simply asks again.
      this.#failure = result.members === 0 ? 'the page is asking another node' : '';
      if (this.#failure) return;
      ledger.afterCheck(check);
      // A held write has yet to reach some replicas, which leaves a healthy ring nothing to recover from.
      const isMidWrite = (wasHeld || isHeld()) && result.status === 'recovering';
      if (isMidWrite && this.#last && this.#health()?.status === 'healthy') {
        this.#last.startedAt = startedAt;
        return;
      }
      this.#last = { result, picture, startedAt };
      this.#meter.ignore(this.#uncounted().map(({ key }) => key));
      const health = startedAt >= this.#actions.changedAt && this.#health();
      const work =
        health && this.#meter.onCheck(performance.now(), health, check, this.#reportedSuspicions());
      const situation = work && listsKeys() && this.situation();
      if (work && situation) this.recording.onCheck(situation, this.#members, work);
    } finally {
      check.free();
    }
  }

  /** Without a running member, no key can be reached. */
  #onNoMember(): void {
    this.#failure = 'no member reports';
    if (!this.#last) return;
    const { result, picture } = this.#last;
    const offline = ({ lost, ...others }: RingCheck['keys']) => {
      const all = Object.values(others).reduce((sum, keys) => sum + keys);
      return { replicated: 0, hinted: 0, under_replicated: 0, offline: all, lost };
    };
    result.keys = offline(result.keys);
    picture.ranges = picture.ranges.map(offline);
    picture.keys = picture.keys.map((it) =>
      it.state === 'lost' ? it : { ...it, state: 'offline' },
    );
  }

  /** A node that has failed to report is not waited for. */
  #sendProbe: SendProbe = (node, probe) => {
    const { reports } = this.#options;
    const observed = reports.nodes.get(node);
    if (!observed || observed.isSilent || this.#state === 'stopped') return null;
    return reports.call(node, 'probe', { probe }, PROBE_TIMEOUT_MS);
  };
}
