/**
 * Decides what the replays of an incident count.
 *
 * ```text
 *   the incident begins       it ends       this run has recovered
 *   from_ms ───────────────── end_ms ────── + AFTER_RECOVERY_MS ── to_ms
 *   failures, stale reads, latency
 *   siblings and lost writes ──────────────────────────────────────────
 * ```
 */

import { changesMembership, startsClients } from '../../engine/actions';
import type { Incident, RunAction } from '../../engine/types';

/** What still lasts, and a join or a removal that ends an incident, counts for at least this long. */
const COUNTED_MIN_MS = 10_000;
const WITHOUT_FAULTS_MS = 60_000;

/** What disturbs the ring during an incident. */
export type Disturbances = Pick<Incident, 'causes' | 'rushes'>;

export interface Plan extends Disturbances {
  from_ms: number;
  end_ms: number;
  /** When the next incident begins. The replays leave out the script from then on. */
  next_ms: number;
  /** Whether the replays heal all faults at `end_ms`, so that siblings and losses can appear. */
  heals: boolean;
  /** If a rush lasts beyond `end_ms`: the rate to which the replays return then. */
  calmTraffic: number | null;
  /** The first replay decides it, unless there are no faults. */
  to_ms?: number;
  until_ms: number;
}

/** Returns the index of the latest incident that has begun by some time, or else 0. */
export const incidentAt = (incidents: readonly Incident[], ms: number): number =>
  Math.max(
    0,
    incidents.findLastIndex(({ from_ms }) => from_ms <= ms),
  );

export interface Scope {
  /** How far the run has been played. */
  reached_ms: number;
  until_ms: number;
  /** Without it, one period covers all incidents, as two branches with different ones need. */
  incident?: number;
}

/** Returns when the counts of an incident end. */
function endOf({ to_ms, causes, rushes }: Incident, reached_ms: number): number {
  const unfinished = [
    ...[...causes, ...rushes].filter((one) => one.to_ms === undefined),
    ...causes.filter((one) => changesMembership(one) && one.from_ms === to_ms),
  ];
  return Math.max(to_ms ?? reached_ms, ...unfinished.map((one) => one.from_ms + COUNTED_MIN_MS));
}

export function planOf(
  { actions, incidents }: { actions: readonly RunAction[]; incidents: readonly Incident[] },
  { reached_ms, until_ms, incident }: Scope,
): Plan {
  const own = incident === undefined ? incidents : incidents.slice(incident, incident + 1);
  const next_ms = incidents[(incident ?? Infinity) + 1]?.from_ms ?? Infinity;
  const [causes, rushes] = [own.flatMap((it) => it.causes), own.flatMap((it) => it.rushes)];
  const common = { causes, rushes, next_ms, until_ms };
  if (own.length === 0) {
    const from_ms = Math.min(...actions.filter(startsClients).map((it) => it.from_ms));
    const to_ms = Math.min(until_ms, from_ms + WITHOUT_FAULTS_MS);
    return { ...common, from_ms, end_ms: to_ms, to_ms, heals: false, calmTraffic: null };
  }
  /** A repair at the instant of the next incident is left out with that. */
  const lasts = ({ to_ms = Infinity }: { to_ms?: number }) => to_ms >= next_ms;
  return {
    ...common,
    from_ms: Math.min(...own.map((it) => it.from_ms)),
    end_ms: Math.min(until_ms, Math.max(...own.map((it) => endOf(it, reached_ms)))),
    heals: causes.some(lasts),
    calmTraffic: rushes.find(lasts)?.usual ?? null,
  };
}
