/** Replays one incident of a run, and measures what clients get. */

import type { Sim } from '../../../pkg/dynamo_playground.js';
import { FrameHead } from '../../../pkg/frame.js';
import type { Engine } from '../../engine/client';
import type { Reader } from '../../engine/protocol';
import type { Incident, Outcomes, RunAction } from '../../engine/types';
import type { ScenarioJson } from '../../state/content/scenarios';
import { readsWithSiblings, type Share } from '../../state/shop/outcomes';
import { type Plan, planOf, type Scope } from './plan';

export const AFTER_RECOVERY_MS = 10_000;
export const RECOVERY_MAX_MS = 120_000;
const POLL_MS = 2000;
/** The engine counts whole nanoseconds. */
const NANOSECOND_MS = 1e-6;

export interface Trial {
  /** The requests that finished while the incident lasted. */
  during: Outcomes;
  /** These count until after the recovery. */
  siblings: Share;
  writesLost: number;
  itemsReturned: number;
  to_ms: number;
  /** The time from the end of the faults until the ring was healthy, or the replay gave up. */
  recovery_ms: number;
  hasRecovered: boolean;
}

const read = <R extends Reader>(engine: Engine, reader: R, ...args: Parameters<Sim[R]>) =>
  engine.call('read', { question: [reader, ...args] }) as Promise<ReturnType<Sim[R]>>;

const load = (engine: Engine, scenario: ScenarioJson) =>
  engine.call('load', { scenario: JSON.stringify(scenario), isReplay: true });

/** Returns the plan for an incident of one scenario, or for all faults of several. */
export async function planFor(
  engine: Engine,
  scenarios: readonly ScenarioJson[],
  scope: Omit<Scope, 'until_ms'>,
): Promise<Plan> {
  const runs: { actions: RunAction[]; incidents: Incident[] }[] = [];
  let until_ms = 0;
  for (const scenario of scenarios) {
    const { frame, actions = [], incidents = [] } = await load(engine, scenario);
    until_ms = frame[FrameHead.Until] ?? 0;
    runs.push({ actions, incidents });
  }
  const all = {
    actions: runs.flatMap((run) => run.actions),
    incidents: runs.flatMap((run) => run.incidents),
  };
  const { causes, rushes } = planOf(runs[0] ?? all, { ...scope, until_ms });
  return { ...planOf(all, { ...scope, until_ms }), causes, rushes };
}

/** Runs in short slices, so that it blocks no thread. `onProgress` gets a number from 0 to 1. */
export async function replay(
  engine: Engine,
  scenario: ScenarioJson,
  plan: Plan,
  onProgress: (done: number) => void,
): Promise<Trial> {
  const { from_ms, end_ms, next_ms, until_ms } = plan;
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
      const { recovery } = await read(engine, 'healthReport');
      if (recovery?.ended_ms !== null) return Math.max(end_ms, recovery?.ended_ms ?? 0);
    }
    return null;
  };

  const heal = plan.heals ? [{ at_ms: end_ms, heal: {} }] : [];
  const traffic = { requests_per_second: plan.calmTraffic };
  const calm = plan.calmTraffic === null ? [] : [{ at_ms: end_ms, traffic }];
  // An expectation may name a request that is left out.
  const script = (scenario.script ?? []).filter(
    ({ at_ms, expect }) => at_ms < next_ms - NANOSECOND_MS / 2 && !expect,
  );
  await load(engine, { ...scenario, script: [...script, ...heal, ...calm] });
  await advance(from_ms - 2 * NANOSECOND_MS);
  await engine.call('resetOutcomes', {});
  await advance(end_ms);
  const during = await read(engine, 'outcomesByHistory');
  let healthy_ms = await recover(Math.min(limit_ms, plan.to_ms ?? limit_ms));
  const to_ms =
    plan.to_ms ??
    (healthy_ms === null ? limit_ms : Math.min(until_ms, healthy_ms + AFTER_RECOVERY_MS));
  await advance(to_ms);
  const after = await read(engine, 'outcomesByHistory');
  healthy_ms ??= await recover(limit_ms);
  const recovery_ms = (healthy_ms ?? limit_ms) - end_ms;
  return {
    during,
    siblings: readsWithSiblings(after),
    writesLost: after.writes_lost,
    itemsReturned: after.items_returned,
    to_ms,
    recovery_ms,
    hasRecovered: healthy_ms !== null,
  };
}
