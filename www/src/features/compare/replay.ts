/**
 * Replays a run's faults, and measures what clients get.
 *
 * ```text
 *   first fault      last fault ends      this run has recovered
 *   from_ms ──────── end_ms ───────────── + AFTER_RECOVERY_MS ──── to_ms
 * ```
 */

import type { Sim } from '../../../pkg/dynamo_playground.js';
import { FrameHead } from '../../../pkg/frame.js';
import type { Engine } from '../../engine/client';
import type { Reader } from '../../engine/protocol';
import type { Fault, Outcomes } from '../../engine/types';
import type { ScenarioJson } from '../../state/content/scenarios';
import { type Entry, startsWorkload } from '../../state/shop';

/** Siblings and lost writes appear only after a fault, so a replay ends the faults that last. */
export const FAULT_MIN_MS = 10_000;
export const AFTER_RECOVERY_MS = 10_000;
export const RECOVERY_MAX_MS = 120_000;
const WITHOUT_FAULTS_MS = 60_000;
const POLL_MS = 2000;
/** The engine counts whole nanoseconds. */
const NANOSECOND_MS = 1e-6;

export interface Plan {
  /** The faults, joins and removals of the first scenario, in the order of time. */
  faults: Fault[];
  from_ms: number;
  end_ms: number;
  /** Whether the replays heal all faults at `end_ms`. */
  heals: boolean;
  /** The first replay decides it, unless there are no faults. */
  to_ms?: number;
  until_ms: number;
}

export interface Trial {
  outcomes: Outcomes;
  to_ms: number;
  /** The time from the end of the faults until the ring was healthy, or the replay gave up. */
  recovery_ms: number;
  hasRecovered: boolean;
}

const read = <R extends Reader>(engine: Engine, reader: R, ...args: Parameters<Sim[R]>) =>
  engine.call('read', { question: [reader, ...args] }) as Promise<ReturnType<Sim[R]>>;

const load = (engine: Engine, scenario: ScenarioJson) =>
  engine.call('load', { scenario: JSON.stringify(scenario), isReplay: true });

/** Adds joins, removals and lost disks. A node's faults end with its removal. */
function withChanges(faults: readonly Fault[], script: readonly Entry[]): Fault[] {
  const changes = script.flatMap(({ at_ms, join, leave, crash }) => {
    const kind = join ? 'join' : leave ? 'leave' : crash?.disk === 'lose' ? 'erase' : '';
    const node = join?.name ?? (leave ?? crash)?.node;
    return kind ? { kind, node, text: '', from_ms: at_ms, to_ms: at_ms } : [];
  });
  const ended = faults.map((fault) => {
    const last = changes.findLast(({ kind, node }) => kind !== 'erase' && node === fault.node);
    const isRemoved = last?.kind === 'leave' && fault.to_ms === undefined;
    return isRemoved ? { ...fault, to_ms: Math.max(fault.from_ms, last.to_ms) } : fault;
  });
  return [...ended, ...changes].sort((one, other) => one.from_ms - other.from_ms);
}

/** Returns one period for scenarios with different scripts, which have run up to `reached_ms`. */
export async function planOf(
  engine: Engine,
  scenarios: readonly ScenarioJson[],
  reached_ms: number,
): Promise<Plan> {
  const each: Fault[][] = [];
  let until_ms = 0;
  for (const scenario of scenarios) {
    until_ms = (await load(engine, scenario)).frame[FrameHead.Until] ?? 0;
    each.push(withChanges(await read(engine, 'faults', until_ms), scenario.script ?? []));
  }
  const [all, [faults = []]] = [each.flat(), each];
  if (all.length === 0) {
    const workloads = scenarios.flatMap(({ script = [] }) => script.filter(startsWorkload));
    const from_ms = Math.min(...workloads.map(({ at_ms }) => at_ms));
    const to_ms = Math.min(until_ms, from_ms + WITHOUT_FAULTS_MS);
    return { faults, from_ms, end_ms: from_ms, heals: false, to_ms, until_ms };
  }
  const ends = all.map(
    ({ from_ms, to_ms }) => to_ms ?? Math.max(reached_ms, from_ms + FAULT_MIN_MS),
  );
  return {
    faults,
    from_ms: Math.min(...all.map(({ from_ms }) => from_ms)),
    end_ms: Math.min(until_ms, Math.max(...ends)),
    heals: all.some(({ to_ms }) => to_ms === undefined),
    until_ms,
  };
}

/** Runs in short slices, so that it blocks no thread. `onProgress` gets a number from 0 to 1. */
export async function replay(
  engine: Engine,
  scenario: ScenarioJson,
  plan: Plan,
  onProgress: (done: number) => void,
): Promise<Trial> {
  const { from_ms, end_ms, until_ms } = plan;
  const limit_ms = Math.min(until_ms, end_ms + RECOVERY_MAX_MS);
  let now = 0;
  const advance = async (to: number) => {
    while (now < to - NANOSECOND_MS) {
      now = (await engine.call('tick', { to })).frame[FrameHead.Now] ?? to;
      onProgress(Math.min(1, now / (plan.to_ms ?? end_ms + AFTER_RECOVERY_MS)));
    }
  };
  /** Returns when the ring became healthy, or null if it is not by `deadline`. */
  const recover = async (deadline: number): Promise<number | null> => {
    while (now < deadline - NANOSECOND_MS) {
      await advance(Math.min(deadline, Math.max(now, end_ms) + POLL_MS));
      const { incident } = await read(engine, 'healthReport');
      if (incident?.ended_ms !== null) return Math.max(end_ms, incident?.ended_ms ?? 0);
    }
    return null;
  };

  const heal = plan.heals ? [{ at_ms: end_ms, heal: {} }] : [];
  await load(engine, { ...scenario, script: [...(scenario.script ?? []), ...heal] });
  await advance(from_ms - 2 * NANOSECOND_MS);
  await engine.call('resetOutcomes', {});
  let healthy_ms = await recover(Math.min(limit_ms, plan.to_ms ?? limit_ms));
  const to_ms =
    plan.to_ms ??
    (healthy_ms === null ? limit_ms : Math.min(until_ms, healthy_ms + AFTER_RECOVERY_MS));
  await advance(to_ms);
  const outcomes = await read(engine, 'outcomes');
  healthy_ms ??= await recover(limit_ms);
  const recovery_ms = (healthy_ms ?? limit_ms) - end_ms;
  return { outcomes, to_ms, recovery_ms, hasRecovered: healthy_ms !== null };
}
