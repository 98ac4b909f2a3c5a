/** Puts the nodes' events together into whole requests, and keeps the latest of those. */

import type { Step } from '../../engine/peer/reports';
import type { OpKind, RequestOutcome, TraceDetail, Value } from '../../engine/types';

export interface RecordedRequest {
  id: string;
  op: OpKind;
  key: string;
  value: Value | null;
  /** The node that the client asked. */
  via: number;
  beganAt: number;
  latencyMs: number;
  outcome: RequestOutcome;
  /** Whether a shopper of this page has sent it. Only then can it be judged stale. */
  isShoppers: boolean;
  /** Each node's events are in its own order. */
  steps: Step[];
}

type Detail<T> = Extract<TraceDetail, { type: T }> & { reporter: number; at: number };
type Verdict = Pick<RecordedRequest, 'op' | 'key' | 'beganAt' | 'outcome'>;

/** The kinds of message, as `src/describe/kind.rs` numbers them. */
export const KIND = { put: 0, get: 3, found: 4, notFound: 5, hint: 7, handoff: 8, forward: 15 };

/** A replica can time out, and be replaced, this long after the client has had its response. */
const AFTERMATH_MS = 300;
/** A request without a response after this time has not been recorded whole. */
const OPEN_MS_MAX = 4_000;
/** Some runtimes round their clocks. */
const CLOCK_STEP_MS = 20;
const EXCHANGES_MAX = 512;
const STEPS_MAX = 256;
const KEPT_MAX = 200;

/** Returns the events of one type. */
export function eventsOf<T extends TraceDetail['type']>(
  steps: readonly Step[],
  type: T,
): Detail<T>[] {
  const wanted = steps.filter(({ event }) => event.detail.type === type);
  return wanted.map(
    ({ node, at, event }) => ({ ...event.detail, reporter: node, at }) as Detail<T>,
  );
}

export class Recorder {
  /** Oldest first. */
  requests: RecordedRequest[] = [];
  readonly #open = new Map<string, { steps: Step[]; since: number; continuations: string[] }>();
  #verdicts: Verdict[] = [];

  /** Notes how the page has judged a shopper's request. */
  onVerdict(verdict: Verdict): void {
    this.#verdicts = [...this.#verdicts.slice(1 - KEPT_MAX), verdict];
  }

  /** Takes one node's events, oldest first. */
  add(steps: readonly Step[]): void {
    /** The exchange in which the node has just begun to coordinate. */
    let coordinated: string | undefined;
    for (const step of steps) {
      const { exchange: id, detail } = step.event;
      if (!id?.startsWith('request')) continue;
      const exchange = this.#open.get(id) ?? { steps: [], since: step.at, continuations: [] };
      if (exchange.steps.length < STEPS_MAX) exchange.steps.push(step);
      if (this.#open.size < EXCHANGES_MAX) this.#open.set(id, exchange);
      if (detail.type === 'quorum') coordinated = id;
      else if (detail.type === 'receive' || detail.type === 'request') coordinated = undefined;
      else if (detail.type === 'send' && detail.message.key !== null && coordinated) {
        // The coordinator of a forwarded write asks the replicas under an id of its own.
        if (id !== coordinated) this.#open.get(coordinated)?.continuations.push(id);
        coordinated = undefined;
      }
    }
  }

  /** Returns the requests that have become complete. Every node reports once in `pollMs`. */
  collect(pollMs: number): RecordedRequest[] {
    const [now, complete] = [performance.now(), [] as RecordedRequest[]];
    for (const [id, { steps, since, continuations }] of this.#open) {
      const end = steps.find(({ event }) => event.detail.type === 'response');
      const isComplete = end && now > end.at + AFTERMATH_MS + pollMs;
      if (isComplete || now > since + OPEN_MS_MAX) this.#open.delete(id);
      if (!isComplete) continue;
      const all = [...steps, ...continuations.flatMap((it) => this.#open.get(it)?.steps ?? [])];
      const request = this.#describe(id, all);
      if (request) complete.push(request);
    }
    // Nodes report in a fixed order, which must not decide whose requests are drawn.
    complete.sort((one, other) => one.beganAt - other.beganAt);
    this.requests = [...this.requests, ...complete].slice(-KEPT_MAX);
    return complete;
  }

  #describe(id: string, steps: Step[]): RecordedRequest | undefined {
    const [[request], [response]] = [eventsOf(steps, 'request'), eventsOf(steps, 'response')];
    if (!request || !response || typeof request.key !== 'string') return undefined;
    const { op, key, value, reporter: via, at: beganAt } = request;
    // A cart has one shopper at a time, and a report dates an event late rather than early.
    const verdict = this.#verdicts.findLast(
      (it) => it.key === key && it.op === op && it.beganAt <= beganAt + CLOCK_STEP_MS,
    );
    const isShoppers = verdict !== undefined && beganAt < verdict.beganAt + AFTERMATH_MS;
    const success = isShoppers ? verdict.outcome : 'current';
    const outcome = response.outcome === 'ok' ? success : 'failed';
    steps.sort((one, other) => one.event.id - other.event.id);
    const latencyMs = response.latency_ms;
    return { id, op, key, value, via, beganAt, latencyMs, outcome, isShoppers, steps };
  }
}
