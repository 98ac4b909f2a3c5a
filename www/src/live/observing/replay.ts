/**
 * Replays the nodes' events at a readable pace. It shows one exchange at a time, such as a request
 * or a handoff, in causal order: no node acts on a message before that has been seen to arrive.
 */

import { StoppableClock } from '../../../shared/host/clock';
import type { Informed, News } from '../../engine/news';
import type {
  OpKind,
  OpView,
  Outcome,
  Step,
  TracedMessage,
  Value,
  Version,
} from '../../engine/types';
import { isSame } from '../../state/same';

/** A message on its way across the picture. Nodes are given by their ids. */
export interface Flight extends Pick<TracedMessage, 'kind' | 'role'> {
  id: number;
  from: number;
  to: number;
  hintFor: number | null;
  isLost: boolean;
  sentAt: number;
  /** When its receiver died, if that was after it had left. */
  lostAt?: number;
}

/** A request, as far as it has been shown. */
export interface ShownRequest {
  exchange: string;
  tag: number | null;
  client?: string;
  op: OpKind;
  key: string;
  value: Value | null;
  via: number;
  coordinator?: number;
  need: number;
  acknowledgements: { node: number; standsInFor: number | null }[];
  outcome: Outcome;
  /** Whether it ran on a held ring, whose clocks measure no latency and no timeout. */
  isHeld?: boolean;
  /** As the node measured it. */
  latencyMs: number;
  error: string | null;
  /** What a get has found, or a put has made. */
  versions: Version[];
  shownAt: number;
}

/** The latest change in membership or health that a node has learned of. */
export interface ShownNews {
  kind: News['kind'];
  about: number;
  /** How each node has come to its suspicion. */
  evidence: Map<number, Informed['by']>;
  shownAt: number;
}

export interface ReplayOptions {
  /** Whether to show an exchange about this key. `isRequest` if a client began it. */
  wantsKey(key: string, isRequest: boolean): boolean;
  wantsNews(kind: News['kind'], about: number, node: number): boolean;
  /** Makes the picture show this key. */
  showKey(key: string): Promise<void>;
  /** Whether a message between these nodes cannot arrive. */
  isBlocked(from: number, to: number): boolean;
  /** How long the other nodes' reports of an exchange take to follow the first. */
  settleMs(): number;
  changed(): void;
}

interface Exchange {
  id: string;
  /** Those not shown yet; each node's are in its own order. */
  steps: Step[];
  key?: string;
  isNamed: boolean;
  /** Whether a node has changed what it stores. */
  hasChange?: boolean;
  reportedAt: number;
}

export const FLIGHT_MS = 700;
/** The last picture of an exchange stays this long before the next one begins. */
const REST_MS = 600;
const BUSY_RESTS = 6;
/** Beyond this backlog or age, exchanges are skipped. Named clients' requests are skipped last. */
const BACKLOG_MAX = 4;
const AGE_MAX_MS = 10_000;
const SAMPLING_MS = 2_000;
const STEPS_MAX = 256;
const REQUESTS_MAX = 20;

const UNANSWERED = {
  need: 0,
  acknowledgements: [],
  outcome: 'pending',
  latencyMs: 0,
  error: null,
  versions: [],
} satisfies Partial<ShownRequest>;

const link = (from: number, to: number): string => `${from}>${to}`;

export class Replay {
  /** Newest first. */
  requests: ShownRequest[] = [];
  handoff: { from: number; to: number; key: string; shownAt: number } | null = null;
  news: ShownNews | null = null;
  /** When a fault last ended the replay. What began earlier appears at once. */
  endedAt = -Infinity;
  /** The request whose picture that fault cut short, if the request had finished by then. */
  interrupted: ShownRequest | undefined;
  /** The key of a handoff whose picture that fault cut short, if the hint had arrived by then. */
  interruptedHandoff: string | undefined;
  readonly #options: ReplayOptions;
  readonly #queue = new Map<string, Exchange>();
  #current: Exchange | null = null;
  #flights: Flight[] = [];
  #nextFlight = 1;
  /** The key that the visitor last asked to see, and when. */
  #chosen = { key: '', at: -Infinity };
  /** When more exchanges were last waiting than the backlog holds. */
  #overflowedAt = -Infinity;
  /** Paces the picture. The nodes run on while it is stopped. */
  readonly #pace = new StoppableClock();
  #pausedAt: number | undefined;
  #isRunning = false;
  #isStopped = false;

  constructor(options: ReplayOptions) {
    this.#options = options;
  }

  /** Whether the ring is so busy that the picture shows only a sample of its exchanges. */
  get isSampling(): boolean {
    return performance.now() < this.#overflowedAt + SAMPLING_MS;
  }

  /** Whether an exchange has not been shown to its end. Its cards wait even before it begins. */
  get isPlaying(): boolean {
    return this.#current !== null || [...this.#queue.values()].some((it) => this.#isWanted(it));
  }

  /** Whether anything is being shown, or waits to be. */
  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** When the picture was paused, if it is. */
  get pausedAt(): number | undefined {
    return this.#pausedAt;
  }

  setPaused(isPaused: boolean): void {
    if (isPaused) {
      this.#pausedAt ??= performance.now();
      this.#pace.stop();
    } else if (this.#pausedAt !== undefined) {
      const now = performance.now();
      for (const flight of this.#flights)
        flight.sentAt += now - Math.max(this.#pausedAt, flight.sentAt);
      this.#pausedAt = undefined;
      this.#pace.resume();
    }
  }

  /** Whether this exchange is being shown, or has further steps that wait to be. */
  isBusyWith(exchange: string): boolean {
    return this.#queue.has(exchange);
  }

  /** Whether the request with this tag has been reported, and waits for its turn. */
  awaits(tag: number): boolean {
    const isTagged = ({ detail }: Step): boolean => detail.type === 'request' && detail.tag === tag;
    return [...this.#queue.values()].some(({ steps }) => steps.some(isTagged));
  }

  /** Returns the flights that have not ended. */
  flights(now: number): readonly Flight[] {
    this.#flights = this.#flights.filter(({ sentAt }) => now < sentAt + FLIGHT_MS);
    return this.#flights;
  }

  /** Returns the id of a node's first change of the key that has not been shown, or else 0. */
  firstUnshown(node: number, key: string): number {
    const ids = [...this.#queue.values()].flatMap(({ steps }) =>
      steps.flatMap(({ id, node: own, detail }) =>
        own === node && detail.type === 'change' && detail.key === key ? id : [],
      ),
    );
    return ids.length > 0 ? Math.min(...ids) : 0;
  }

  /** Takes one node's events, oldest first. */
  add(steps: readonly Step[]): void {
    for (const step of steps) {
      if (step.exchange) this.#enqueue(step.exchange, step);
      else this.#addNews(step);
    }
    this.#skipBacklog();
    if (!this.#isRunning) void this.#run();
  }

  /** Skips the exchanges about other keys that began before now, so that this key stays in view. */
  choose(key: string): void {
    this.#chosen = { key, at: performance.now() };
  }

  /** Call it with the time of a new fault, so that no node is seen to act after its death. */
  end(faultAt: number): void {
    this.endedAt = faultAt;
    this.interrupted = undefined;
    this.interruptedHandoff = undefined;
    this.#skipAll();
  }

  /** Clears the picture for a held request of this key. */
  skipTo(key: string): void {
    this.choose(key);
    this.#skipAll();
  }

  /** Shows the events of a held ring at once. Its messages are drawn as they are released. */
  showHeld(steps: readonly Step[], key: string): void {
    for (const step of steps) {
      this.#apply({ id: step.exchange ?? '', key }, step, performance.now());
      if (isRequest(step) && this.requests[0]) this.requests[0].isHeld = true;
    }
  }

  /** Shows that the client of one of these exchanges has given up, unless it has had a response. */
  showTimeout(exchanges: ReadonlySet<string>): void {
    const request = this.requests.find(({ exchange }) => exchanges.has(exchange));
    if (request?.outcome !== 'pending') return;
    request.outcome = 'timeout';
    request.shownAt = performance.now();
  }

  /**
   * Call it after `end`, with the page's successful request to a node that is now down. The node may
   * have responded to it after its last report, so that no event will ever show the response.
   */
  takeResponse(op: OpView, tag: number, via: number): void {
    const { id, client, kind, key, value = null, started_ms, latency_ms = 0, versions } = op;
    const shown = this.requests.find((one) => one.tag === tag);
    if (shown && shown.outcome !== 'pending') return;
    this.requests = this.requests.filter((one) => one !== shown);
    const begun = { exchange: id, tag, client, op: kind, key, via, value, versions };
    const shownAt = Math.max(this.#beforeEnd, started_ms);
    this.interrupted = { ...UNANSWERED, ...begun, outcome: 'ok', latencyMs: latency_ms, shownAt };
    this.#remember(this.interrupted);
  }

  stop(): void {
    this.#isStopped = true;
    this.#queue.clear();
  }

  #enqueue(id: string, step: Step): void {
    const exchange = this.#queue.get(id) ?? {
      id,
      steps: [],
      isNamed: false,
      reportedAt: performance.now(),
      key: this.requests.find((request) => request.exchange === id)?.key,
    };
    const { detail } = step;
    const { key } = 'message' in detail ? detail.message : 'key' in detail ? detail : { key: null };
    // A key that is not text cannot be selected, so its exchanges have none.
    if (typeof key === 'string') exchange.key ??= key;
    exchange.hasChange ||= detail.type === 'change';
    exchange.isNamed ||= detail.type === 'request' && detail.client !== null;
    // A node that returns can receive each retry of a hint at once, which would take long to show.
    const isRetry = id.startsWith('handoff') && exchange.steps.some((one) => repeats(step, one));
    if (!isRetry && exchange.steps.length < STEPS_MAX) exchange.steps.push(step);
    this.#queue.set(id, exchange);
  }

  /** News is only counted here. The picture of gossip shows who told whom. */
  #addNews({ node, detail }: Step): void {
    if (detail.type !== 'news') return;
    const { kind, about, by } = detail;
    if (about === node || !this.#options.wantsNews(kind, about, node)) return;
    const isKnown = this.news?.kind === kind && this.news.about === about;
    const evidence = new Map(isKnown ? this.news?.evidence : []);
    if (kind === 'failure') evidence.set(node, by);
    this.news = { kind, about, evidence, shownAt: performance.now() };
  }

  #isWanted({ id, key, isNamed, steps }: Exchange): boolean {
    if (key !== this.#chosen.key && steps.some(({ at }) => at < this.#chosen.at)) return false;
    return key !== undefined && (isNamed || this.#options.wantsKey(key, id.startsWith('request')));
  }

  /** A skipped exchange is not drawn, and its changes appear at once. */
  #skipBacklog(): void {
    const now = performance.now();
    const waiting = [...this.#queue.values()].filter((one) => one !== this.#current);
    const isSettled = (one: Exchange) => now - one.reportedAt >= this.#options.settleMs();
    const isKept = (one: Exchange) =>
      !isSettled(one) || (this.#isWanted(one) && now - (one.steps[0]?.at ?? 0) < AGE_MAX_MS);
    const rank = (one: Exchange) => Number(one.isNamed) * 2 + Number(hasRequest(one));
    const best = (all: Exchange[], count: number) =>
      all.sort((a, b) => rank(b) - rank(a) || b.reportedAt - a.reportedAt).slice(0, count);
    const candidates = waiting.filter(isKept);
    const fresh = candidates.filter((one) => !isSettled(one));
    if (candidates.length > 2 * BACKLOG_MAX) this.#overflowedAt = now;
    // Among fresh ones the oldest stay, or a steady stream would leave none to settle.
    const kept = new Set([
      ...best(candidates.filter(isSettled), BACKLOG_MAX),
      ...fresh.filter((one, i) => one.isNamed || i < 8 * BACKLOG_MAX),
    ]);
    for (const one of waiting) if (!kept.has(one)) this.#queue.delete(one.id);
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    for (let next = this.#next(); next && !this.#isStopped; next = this.#next()) {
      const wait = next.reportedAt + this.#options.settleMs() - performance.now();
      if (wait > 0) {
        await this.#sleep(Math.ceil(wait));
        this.#skipBacklog();
        continue;
      }
      const isShown = this.#isWanted(next) && next.steps.every(({ at }) => at > this.endedAt);
      if (isShown) await this.#show(next);
      else this.#showAtOnce(next);
      this.#options.changed();
      if (isShown) await this.#rest();
      this.#skipBacklog();
    }
    this.#isRunning = false;
  }

  /** A sample stays in view for longer, unless a named client's request is waiting. */
  async #rest(): Promise<void> {
    for (let rests = 0; rests < BUSY_RESTS; rests++) {
      await this.#sleep(REST_MS);
      if (!this.isSampling || [...this.#queue.values()].some(({ isNamed }) => isNamed)) return;
    }
  }

  /** Returns the exchange that began first. A node's own order overrules the clocks. */
  #next(): Exchange | undefined {
    const beginning = ({ steps }: Exchange) => steps.reduce((a, b) => (b.at < a.at ? b : a));
    const all = [...this.#queue.values()].sort((a, b) => beginning(a).at - beginning(b).at);
    const precedes = (one: Exchange, other: Exchange) => {
      const { node, id } = other.steps.find(isRequest) ?? beginning(other);
      return one.steps.some((step) => step.node === node && step.id < id);
    };
    return all.find((one) => !all.some((other) => other !== one && precedes(other, one))) ?? all[0];
  }

  async #show(exchange: Exchange): Promise<void> {
    this.#current = exchange;
    if (exchange.key) await this.#options.showKey(exchange.key);
    /** For each link, the messages that have arrived and have not been acted on. */
    const arrived: string[] = [];
    while (exchange.steps.length > 0 && !this.#isStopped) {
      const wave = this.#showReady(exchange, arrived);
      this.#flights.push(...wave);
      this.#options.changed();
      if (wave.length > 0) await this.#sleep(FLIGHT_MS);
      arrived.push(...wave.filter((one) => !one.isLost).map(({ from, to }) => link(from, to)));
    }
    this.#remove(exchange);
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#pace.after(ms, resolve));
  }

  #skipAll(): void {
    this.setPaused(false);
    this.#flights = [];
    // While its last message is in flight, it has no step by which `#next` could order it.
    if (this.#current) this.#showAtOnce(this.#current);
    for (let next = this.#next(); next; next = this.#next()) this.#showAtOnce(next);
  }

  /** After `end`, late steps may have queued another exchange with the same id. */
  #remove(exchange: Exchange): void {
    if (this.#queue.get(exchange.id) === exchange) this.#queue.delete(exchange.id);
    if (this.#current === exchange) this.#current = null;
  }

  /** The picture shows the latest activity, so the fault must be later than what it cut short. */
  get #beforeEnd(): number {
    return this.endedAt - 1;
  }

  /** Shows only the result of a wanted exchange, without its messages. */
  #showAtOnce(exchange: Exchange): void {
    const isCurrent = exchange === this.#current;
    const isWanted = isCurrent || this.#isWanted(exchange);
    const { id, key, steps } = exchange;
    exchange.steps = [];
    this.#remove(exchange);
    if (!isWanted) return;
    const isEarlier = ({ at }: Step): boolean => at <= this.endedAt;
    for (const step of [...steps.filter(isRequest), ...steps.filter((one) => !isRequest(one))])
      this.#apply(exchange, step, isEarlier(step) ? this.#beforeEnd : performance.now());
    const request = this.requests.find((one) => one.exchange === id);
    if (request && request.outcome !== 'pending' && request.shownAt <= this.endedAt)
      this.interrupted = request;
    if (id.startsWith('handoff') && exchange.hasChange && steps.every(isEarlier))
      this.interruptedHandoff = key;
    // The current exchange has shown its key already, and the visitor may have chosen another since.
    if (isCurrent) return;
    // The ring is being updated, and showing a key updates it again.
    if (key) queueMicrotask(() => void this.#options.showKey(key));
  }

  #remember(request: ShownRequest): void {
    this.requests = [request, ...this.requests].slice(0, REQUESTS_MAX);
  }

  /** Shows every step that waits for no message, and returns the messages that then leave. */
  #showReady(exchange: Exchange, arrived: string[]): Flight[] {
    const all = exchange.steps;
    const wave: Flight[] = [];
    /** Each node's first step that has to wait. */
    const blocked = new Map<number, TracedMessage>();
    exchange.steps = all.filter((step) => {
      const { node, detail } = step;
      if (blocked.has(node)) return true;
      if (detail.type === 'receive') {
        const at = arrived.indexOf(link(detail.message.peer, node));
        if (at < 0) return blocked.set(node, detail.message);
        arrived.splice(at, 1);
      } else if (detail.type === 'send') {
        wave.push(this.#flight(node, detail.message.peer, detail.message, all));
      } else this.#apply(exchange, step, performance.now());
      return false;
    });
    // A message whose sender did not report it is known from its receiver. It leaves once nothing
    // that the sender did is still to be shown, or when nothing else can move.
    const isDue = (from: number, to: number) =>
      !blocked.has(from) &&
      !wave.some((one) => one.to === from || link(one.from, one.to) === link(from, to));
    const due = [...blocked].filter(([node, { peer }]) => isDue(peer, node));
    const unreported = wave.length + due.length > 0 ? due : [...blocked].slice(0, 1);
    return [...wave, ...unreported.map(([node, one]) => this.#flight(one.peer, node, one, all))];
  }

  #flight(from: number, to: number, message: TracedMessage, steps: readonly Step[]): Flight {
    const hasArrived = steps.some(
      ({ node, detail }) =>
        detail.type === 'receive' &&
        [link(from, to), link(to, from)].includes(link(detail.message.peer, node)),
    );
    const isLost = !hasArrived && this.#options.isBlocked(from, to);
    const { kind, role, hint_for: hintFor } = message;
    const sentAt = performance.now();
    return { id: this.#nextFlight++, from, to, kind, role, hintFor, isLost, sentAt };
  }

  #apply(exchange: Pick<Exchange, 'id' | 'key'>, step: Step, shownAt: number): void {
    const { node, detail } = step;
    if (detail.type === 'request') {
      this.#remember({
        ...UNANSWERED,
        exchange: exchange.id,
        tag: detail.tag,
        client: detail.client ?? undefined,
        op: detail.op,
        key: exchange.key ?? '',
        via: node,
        value: detail.value,
        shownAt,
      });
    } else if (
      detail.type === 'change' &&
      detail.reason === 'handoff' &&
      detail.hint_for !== null
    ) {
      this.handoff = { from: node, to: detail.hint_for, key: exchange.key ?? '', shownAt };
    }
    const request = this.requests.find((one) => one.exchange === exchange.id);
    if (!request) return;
    request.shownAt = Math.max(request.shownAt, shownAt);
    if (detail.type === 'quorum') Object.assign(request, { need: detail.need, coordinator: node });
    else if (detail.type === 'acknowledgement') {
      const acknowledgement = { node: detail.node, standsInFor: detail.stands_in_for };
      request.acknowledgements = [...request.acknowledgements, acknowledgement];
    } else if (detail.type === 'response') {
      const { outcome, latency_ms: latencyMs, error, versions } = detail;
      Object.assign(request, { outcome, latencyMs, error, versions });
    }
  }
}

const isRequest = ({ detail }: Step): boolean => detail.type === 'request';
const repeats = (step: Step, earlier: Step): boolean =>
  step.node === earlier.node && 'message' in step.detail && isSame(step.detail, earlier.detail);
const hasRequest = ({ steps }: Exchange): boolean => steps.some(isRequest);
