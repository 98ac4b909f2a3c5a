/**
 * Runs a recovery ahead on a copy of the world. The run is deterministic, so the picture knows how
 * long the recovery will take, and can start each flight before its delivery.
 */

import { changesMembership } from '../../engine/actions';
import type { Question } from '../../engine/protocol';
import type { RecoveryTrace, RunAction } from '../../engine/types';
import type { App } from '../../state/app';
import type { RunView } from '../../state/run-store';
import { slowdownOf, WATCHABLE_MS } from '../../state/shop/recovery';
import { type Batch, batchesOf } from './flights';

export interface Forecast {
  scenario: string;
  from_ms: number;
  /** The time up to which it has all deliveries. */
  known_ms: number;
  /** The end of the recovery, if that is too near to be watched in real time. */
  quickEnd_ms?: number;
  ended_ms: number | null;
  batches: Batch[];
}

/** How long a flight takes on the screen. */
const FLIGHT_MS = 1300;
/** A ring that stays unwell is followed for this long, because that doubles the engine's work. */
const FOLLOWED_MS = 60_000;

const causesOf = (run: RunView): RunAction[] => run.incidents.flatMap(({ causes }) => causes);

/** Returns when a fault last ended or, with `hasChanges`, a node last joined or was removed. */
export function latestRemedy(run: RunView, hasChanges = true): number {
  return causesOf(run).reduce((latest, cause) => {
    const { fault, to_ms = Infinity } = cause;
    const isRemedy = fault || (hasChanges && changesMembership(cause));
    return isRemedy && to_ms <= run.frame.now ? Math.max(latest, to_ms) : latest;
  }, -Infinity);
}

/** While another fault lasts the ring cannot become healthy, so the last hint ends the recovery. */
function quickEndOf({ from_ms, ended_ms, events }: RecoveryTrace, causes: readonly RunAction[]) {
  const isSoon = (ms: number) => ms < from_ms + WATCHABLE_MS;
  if (ended_ms !== null && isSoon(ended_ms)) return ended_ms;
  const hasFault = causes.some((it) => it.from_ms <= from_ms && (it.to_ms ?? Infinity) > from_ms);
  return events.findLast(({ work, at_ms }) => hasFault && work === 'handoff' && isSoon(at_ms))
    ?.at_ms;
}

export class Forecaster {
  #latest: Forecast | undefined;
  #work: Promise<void> | undefined;

  constructor(private readonly app: Pick<App, 'run' | 'ui' | 'session'>) {
    // The engine forgets its replays with the run.
    app.ui.on('reset', () => {
      this.#latest = undefined;
    });
  }

  /** The forecast of the recovery in which the run stands. */
  get current(): Forecast | undefined {
    const [{ run }, latest] = [this.app, this.#latest];
    return latest?.scenario === run.kept && latest.from_ms === latestRemedy(run)
      ? latest
      : undefined;
  }

  get isBusy(): boolean {
    return this.#work !== undefined;
  }

  /** Makes sure that the forecast reaches beyond every flight that could start soon. */
  async update(): Promise<void> {
    while (this.#work) await this.#work;
    const [{ run }, { current }] = [this.app, this];
    const [from_ms, { now }] = [latestRemedy(run), run.frame];
    if (now > from_ms + FOLLOWED_MS || (current && current.known_ms > now + 2 * FLIGHT_MS)) return;
    const start = current ? undefined : (['traceRecovery', from_ms] as const);
    this.#work = this.#trace(start, now + WATCHABLE_MS).finally(() => {
      this.#work = undefined;
    });
    await this.#work;
  }

  async #trace(start: Question | undefined, to_ms: number): Promise<void> {
    const { run, ui, session } = this.app;
    const [scenario, slot] = [run.kept, 'recovery' as const];
    if (start) this.#latest = undefined;
    let { result } = await session.ask('replay', { slot, start, to_ms });
    while (result === undefined && scenario === run.kept)
      ({ result } = await session.ask('replay', { slot, to_ms }));
    if (!result || scenario !== run.kept) return;
    const [trace, causes] = [result as RecoveryTrace, causesOf(run)];
    const { from_ms, ended_ms, events } = trace;
    const quickEnd_ms = quickEndOf(trace, causes);
    const flight_ms = FLIGHT_MS / slowdownOf((quickEnd_ms ?? Infinity) - from_ms);
    const turns_ms = causes
      .flatMap((it) => [it.from_ms, it.to_ms ?? Infinity])
      .filter((ms) => from_ms <= ms && ms <= to_ms);
    this.#latest = {
      ...{ scenario, from_ms, quickEnd_ms, ended_ms },
      known_ms: ended_ms === null ? to_ms : Infinity,
      batches: batchesOf(events, flight_ms, turns_ms),
    };
    ui.changed();
  }
}
