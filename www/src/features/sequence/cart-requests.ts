/**
 * The recent requests for one cart of the shop. They are copied from the engine, whose log forgets
 * them within a minute, so the one that is shown stays until the user chooses another.
 */

import type { Question } from '../../engine/protocol';
import type { LogEvent, Sequence } from '../../engine/types';
import type { App } from '../../state/app';

const REQUESTS_MAX = 20;
/** The size of the engine's log. */
const EVENTS_MAX = 20_000;
/** Retries and read repair may follow the response for this long. */
const SETTLED_MS = 2000;

/** Returns how much a request shows: a failure most, and a plain read least. */
function interestOf({ op, hops }: Sequence): number {
  if (op.outcome === 'timeout' || op.outcome === 'refused') return 5;
  if (op.stale) return 4;
  const isDiverted =
    hops.some(({ end }) => end === 'lost') || op.answers.some((one) => one.stands_in_for);
  return (isDiverted ? 2 : 0) + (op.kind === 'get' ? 0 : 1);
}

export class CartRequests {
  /** Oldest first. Null until they have been read. */
  all: Sequence[] | null = null;
  #shownId = '';
  #subject = '';
  #nextEvent = 0;
  #unsettled: string[] = [];
  #readFor: unknown;
  #isReading = false;

  constructor(private readonly app: Pick<App, 'run' | 'ui' | 'session'>) {}

  get shown(): Sequence | undefined {
    return this.all?.find(({ op }) => op.id === this.#shownId);
  }

  neighbour(step: -1 | 1): Sequence | undefined {
    return this.shown && this.all?.[this.all.indexOf(this.shown) + step];
  }

  show({ op }: Sequence): void {
    this.#shownId = op.id;
    this.app.ui.changed();
  }

  /** Catches up with the latest snapshot. Call it after each render. */
  async update(key: string): Promise<void> {
    const { run, ui } = this.app;
    const { snap } = run;
    if (this.#isReading || !snap || snap === this.#readFor) return;
    [this.#isReading, this.#readFor] = [true, snap];
    try {
      // A render also catches up with a snapshot that has arrived meanwhile.
      if ((await this.#collect(key, snap.now)) || run.snap !== snap) ui.changed();
    } finally {
      this.#isReading = false;
    }
  }

  /** Returns whether anything has changed. */
  async #collect(key: string, now: number): Promise<boolean> {
    const { run, ui } = this.app;
    const selected = ui.selection.op;
    const subject = `${key} ${selected} ${run.epoch}`;
    const isNew = subject !== this.#subject;
    const from = isNew ? Math.max(0, run.frame.nextEvent - EVENTS_MAX) : this.#nextEvent;
    const events = await this.#read<LogEvent[]>(['marks', from, EVENTS_MAX]);
    [this.#subject, this.#nextEvent] = [subject, (events.at(-1)?.id ?? from - 1) + 1];
    const seen = new Set(events.flatMap((event) => (event.key === key && event.op) || []));
    const wanted = isNew ? [selected, this.#shownId].filter(Boolean) : this.#unsettled;
    const ids = [...new Set([...wanted, ...[...seen].slice(-REQUESTS_MAX)])];
    const answers = await Promise.all(
      ids.map((id) => this.#read<Sequence | null>(['sequence', id])),
    );
    // For a request that it has forgotten, the engine returns the newest one.
    const fresh = answers.flatMap((one, i) =>
      one && one.op.id === ids[i] && one.op.key === key && !one.cut_short ? one : [],
    );
    this.#unsettled = fresh.flatMap(({ op }) =>
      now < op.started_ms + (op.latency_ms ?? Infinity) + SETTLED_MS ? op.id : [],
    );
    const kept = isNew ? [] : (this.all ?? []);
    const byId = new Map([...kept, ...fresh].map((one) => [one.op.id, one]));
    const all = [...byId.values()].sort((a, b) => a.op.started_ms - b.op.started_ms);
    if (isNew && byId.has(selected)) this.#shownId = selected;
    if (!byId.has(this.#shownId)) {
      this.#shownId = [...all].sort((a, b) => interestOf(a) - interestOf(b)).at(-1)?.op.id ?? '';
    }
    this.all = all.filter(({ op }, i) => i >= all.length - REQUESTS_MAX || op.id === this.#shownId);
    return isNew || fresh.length > 0;
  }

  #read<T>(question: Question): Promise<T> {
    return this.app.session.ask('read', { question }) as Promise<T>;
  }
}
