/** A shop's traffic: what its shoppers ask for, and how much of that the ring serves. */

import { startsClients } from '../../engine/actions';
import type { HealthReport, Incident, RunAction, Rush, SizeResult } from '../../engine/types';

/** A share over a shorter time is mostly noise. */
const MEASURED_MS = 3000;

export const hasWorkload = ({ scheduled }: { scheduled: readonly RunAction[] }): boolean =>
  scheduled.some(startsClients);

/** Returns the shoppers' present settings. */
export const shoppersOf = (actions: readonly RunAction[]): RunAction['shop'] =>
  actions.findLast(({ shop }) => shop)?.shop;

/** Until the present traffic has run for this long, the served share describes the previous one. */
const SENT_MS = 1000;

export const hasSentTraffic = (actions: readonly RunAction[], now_ms: number): boolean =>
  now_ms - (actions.findLast(({ shop }) => shop)?.from_ms ?? 0) >= SENT_MS;

export const lastingRush = (incident: Incident | undefined): Rush | undefined =>
  incident?.rushes.find(({ to_ms }) => to_ms === undefined);

/** Returns whether the ring's capacity is in question: a rush lasts, or the ring is overloaded. */
export const isUnderLoad = ({ load }: HealthReport, incident: Incident | undefined): boolean =>
  load !== undefined && (load.overloaded_since_ms !== null || lastingRush(incident) !== undefined);

/** Returns what each size of the ring has served of the present traffic, in the order of time. */
export const measuredSizes = ({ load }: HealthReport): SizeResult[] =>
  load?.sizes.filter(({ for_ms, asked }) => for_ms >= MEASURED_MS && asked > 0) ?? [];

/** Returns the result of the ring's present size, unless a fault or a transfer distorts it. */
export function presentSize(
  report: HealthReport,
  incident: Incident | undefined,
): SizeResult | undefined {
  const [size, { status, outstanding }] = [report.load?.sizes.at(-1), report.health];
  const hasFault = status === 'degraded' || incident?.causes.some((it) => it.to_ms === undefined);
  const isMeasured = size !== undefined && measuredSizes(report).includes(size);
  return isMeasured && !hasFault && outstanding.moving === 0 ? size : undefined;
}

/** Returns the share of the requests asked for that is served. Every figure of a rush is this one. */
export function servedShare(report: HealthReport, incident: Incident | undefined): number {
  const size = presentSize(report, incident);
  return size ? size.served / size.asked : (report.load?.served_share ?? 1);
}
