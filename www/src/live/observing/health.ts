/** Checks a live ring's health again and again, and passes the checks to the observer. */

import { PROBE_TIMEOUT_MS, runCheck, type SendProbe } from '../../../shared/observer/health-check';
import { incidentSince } from '../../engine/actions';
import type { Reports } from '../../engine/peer/reports';
import type { FaultChange, FaultHistory, PageWrite } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import { type Situation, withOwnLosses } from '../../state/shop/situation';
import { isCartKey } from './carts';
import type { Member } from './members';
import { RecoveryRecording } from './recovery-recording';
import { recordsOf } from './stored';

export interface HealthOptions {
  reports: Reports;
  faults(): FaultHistory;
  isShop(): boolean;
  /** Whether the picture shows every key. */
  listsKeys(): boolean;
  /** Whether a key that is no cart is known to be a visitor's, and not an application's. */
  isVisitors(key: string): boolean;
  /** Whether the page holds the nodes between the messages of a request. */
  isHeld(): boolean;
  onLost(writes: readonly PageWrite[]): void;
  changed(): void;
}

/** The pause between two checks during a recovery, of a shop's fault, otherwise, and at rest. */
const [RECOVERY_MS, FAULT_MS, USUAL_MS, QUIET_MS] = [250, 750, 1_500, 5_000];
/** The pause on a remote ring that is quiet and healthy. Any news in a report ends it. */
const IDLE_MS = 30_000;
/** A slow check is followed by a longer pause, so that a busy ring spends little on checks. */
const PAUSE_FACTOR = { watched: 3, usual: 10 };

const isCart = (key: string): boolean => isCartKey(key) || key === CART;

export class LiveHealth {
  readonly recording = new RecoveryRecording();
  #members: readonly Member[] = [];
  /** A visitor's keys among a shop's carts. */
  #ownKeys: string[] = [];
  /** Why the latest check had no result. */
  #failure = '';
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** It is `idle` during the long pause. */
  #state: 'new' | 'waiting' | 'idle' | 'checking' | 'stopped' = 'new';
  #isHurried = false;

  constructor(private readonly options: HealthOptions) {}

  stop(): void {
    this.#state = 'stopped';
    clearTimeout(this.#timer);
  }

  /** Call it when the observer has taken the members' states. The first call starts the checks. */
  onMembers(members: readonly Member[], change: FaultChange | null): void {
    this.#members = members;
    const situation = change?.is_action && this.situation();
    if (situation) this.recording.onAction(situation, members);
    const hasWoken = this.#state === 'idle' && !this.options.reports.isQuiet;
    if (change?.has_other_states || hasWoken || this.#state === 'new') this.hurry();
  }

  /** Checks now, or as soon as the check in progress has ended. */
  hurry(): void {
    this.#isHurried = true;
    if (this.#state !== 'checking' && this.#state !== 'stopped') this.#schedule(0);
  }

  /** Returns null until the first check has a result. */
  situation(): Situation | null {
    const { reports, faults, isShop, listsKeys } = this.options;
    const [members, now] = [this.#members, performance.now()];
    const checked = reports.observer.checkedHealth(now, listsKeys());
    if (!checked) return null;
    // The shop counts a transfer's progress by its recording.
    const report = isShop() ? { ...checked.report, rebalancing: undefined } : checked.report;
    const names = (matches: (it: Member) => boolean) =>
      members.filter(matches).map((it) => it.name);
    const hasOnlyCarts = report.ranges.length === 0 && report.keys.every(({ key }) => isCart(key));
    return {
      ...withOwnLosses(report, (key) => this.#ownKeys.includes(key)),
      now,
      n: checked.n,
      noun: listsKeys() && hasOnlyCarts ? 'cart' : 'key',
      actions: faults().actions,
      incident: incidentSince(faults().incidents, report.outcomes.from_ms),
      hasHandoff: checked.has_handoff,
      erased: names(({ observed }) => observed?.report?.killed?.isDiskLost === true),
      running: members.flatMap(({ state }, node) => (state === 'up' ? node : [])),
      sides: checked.sides,
      impairments: [],
      name: (node) => members[node]?.name ?? '',
      gaps: {
        silent: names(({ state }) => state === 'unknown'),
        closed: names(({ absence }) => absence === 'closed'),
        problem: this.#failure || checked.problem || 'the nodes have not been asked yet',
        isEstimate: !checked.is_exact,
        uncounted: checked.uncounted,
        hasKeys: members.some(({ observed }) => recordsOf(observed?.report?.node) > 0),
      },
    };
  }

  #schedule(ms: number): void {
    clearTimeout(this.#timer);
    this.#state = ms === IDLE_MS ? 'idle' : 'waiting';
    this.#timer = setTimeout(() => void this.#run(), ms);
  }

  /** A hidden page asks nothing. */
  async #run(): Promise<void> {
    const { reports, isShop, listsKeys, changed } = this.options;
    if (document.hidden || !isShop()) this.recording.onUnobserved();
    if (document.hidden) return this.#schedule(USUAL_MS);
    const startedAt = performance.now();
    [this.#state, this.#isHurried] = ['checking', false];
    this.#failure = await this.#check(startedAt);
    if (this.#state !== 'checking') return;
    const status = reports.observer.checkedHealth(performance.now(), false)?.report.health.status;
    const isWatched = status === 'recovering' || (listsKeys() && status !== 'healthy');
    const watched = status === 'recovering' ? RECOVERY_MS : FAULT_MS;
    const usual = isWatched ? watched : reports.isQuiet && !isShop() ? QUIET_MS : USUAL_MS;
    const factor = PAUSE_FACTOR[isWatched ? 'watched' : 'usual'];
    const fair = Math.min(QUIET_MS, factor * (performance.now() - startedAt));
    const isIdle = reports.isRemote && reports.isQuiet && status === 'healthy';
    reports.observer.extendCheck(isIdle ? IDLE_MS : 0);
    this.#schedule(this.#isHurried ? 0 : isIdle ? IDLE_MS : Math.max(usual, fair));
    changed();
  }

  /** Returns why the check has no result, or ''. */
  async #check(startedAt: number): Promise<string> {
    const { reports, isShop, listsKeys, isVisitors, isHeld, onLost } = this.options;
    const [{ observer }, wasHeld] = [reports, isHeld()];
    const running = this.#members.filter(
      (it) => it.observed?.report?.node?.membership === 'member',
    );
    const revision = ({ observed }: Member) => observed?.view?.revision ?? 0;
    const [entry] = running.sort((one, other) => revision(other) - revision(one));
    if (!entry) {
      observer.skipCheck(startedAt);
      return 'no member reports';
    }
    const check = observer.beginCheck(entry.id, listsKeys());
    try {
      await runCheck(check, this.#sendProbe);
      const keys = isShop() ? check.picture().keys.map(({ key }) => key) : [];
      const own = keys.some(isCartKey) ? keys.filter((key) => !isCart(key) && isVisitors(key)) : [];
      const news = observer.endCheck(check, startedAt, performance.now(), wasHeld || isHeld(), own);
      // The result's own reason advises an operator, whereas the page simply asks again.
      if (!news) return 'the page is asking another node';
      this.#ownKeys = own;
      if (news.lost.length > 0) onLost(news.lost);
      const situation = news.work && isShop() && this.situation();
      if (news.work && situation) this.recording.onCheck(situation, this.#members, news.work);
      return '';
    } finally {
      check.free();
    }
  }

  /** A node that has failed to report is not waited for. */
  #sendProbe: SendProbe = (node, probe) => {
    const { reports } = this.options;
    if (reports.nodes.get(node)?.isSilent !== false || this.#state === 'stopped') return null;
    return reports.call(node, 'probe', { probe }, PROBE_TIMEOUT_MS);
  };
}
