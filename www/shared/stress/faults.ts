/** Plans and injects the faults of a stress test. No fault erases a disk. */

import type { Sides } from '../links/partition.ts';
import { OPT_IN } from '../observer/protocol.ts';
import { Rng } from '../rng.ts';
import { sleep } from '../sleep.ts';
import type { FaultPeriod } from './history.ts';
import type { Member, StressRing } from './ring.ts';

export type FaultKind = FaultPeriod['kind'];

/** One fault in every so many milliseconds, for half of that time. */
const CYCLE_MS = 10_000;
/** A fault ends by itself this long after its planned end, if the test cannot end it. */
const GRACE_MS = 5_000;

/**
 * Returns faults that take turns: a kill of one node, or a partition of a minority. If two nodes
 * or more have clients, a partition has some on each side.
 */
export function planFaults(
  kinds: readonly FaultKind[],
  names: readonly string[],
  durationMs: number,
  seed: string,
  withClients: readonly string[] = names,
): FaultPeriod[] {
  if (kinds.length === 0) return [];
  const rng = new Rng(`${seed} faults`);
  const count = Math.max(kinds.length, Math.floor(durationMs / CYCLE_MS));
  const cycleMs = durationMs / count;
  return Array.from({ length: count }, (_, i) => {
    const kind = kinds[i % kinds.length] as FaultKind;
    const size = kind === 'kill' ? 1 : Math.max(1, Math.floor((names.length - 1) / 2));
    const mustSplit = kind === 'partition' && new Set(withClients).size > 1;
    let nodes: string[];
    do nodes = rng.shuffled([...names]).slice(0, size);
    while (mustSplit && new Set(withClients.map((name) => nodes.includes(name))).size < 2);
    return { kind, nodes: nodes.sort(), fromMs: (i + 0.25) * cycleMs, toMs: (i + 0.75) * cycleMs };
  });
}

/** Returns why the ring must not get faults now, or nothing. */
export function objectionTo(members: readonly Member[]): string | undefined {
  for (const { name, report } of members) {
    if (!report) return `${name} does not respond`;
    if (report.killed || report.partition) return `${name} has an injected fault already`;
    if (!report.acceptsFaults) return `${name} does not accept faults: ${OPT_IN[report.runtime]}`;
  }
  return undefined;
}

/** Injects each fault at its time, and appends it to `applied`. No fault outlasts the call. */
export async function runFaults(
  ring: StressRing,
  planned: readonly FaultPeriod[],
  applied: FaultPeriod[],
  { now, signal }: { now(): number; signal: AbortSignal },
): Promise<void> {
  for (const fault of planned) {
    await sleep(fault.fromMs - now(), signal);
    if (signal.aborted) return;
    const period = { ...fault, fromMs: now(), toMs: Infinity };
    try {
      await begin(ring, fault, performance.now() + fault.toMs - fault.fromMs + GRACE_MS);
      applied.push(period);
      await sleep(fault.toMs - now(), signal);
    } finally {
      await end(ring, fault);
      period.toMs = now();
    }
  }
}

const sidesOf = ({ members }: StressRing, { nodes }: FaultPeriod): Sides =>
  [true, false].map((isNamed) =>
    members.flatMap(({ id, name }) => (nodes.includes(name) === isNamed ? id : [])),
  ) as Sides;

async function begin(ring: StressRing, fault: FaultPeriod, endsAt: number): Promise<void> {
  const sides = sidesOf(ring, fault);
  if (fault.kind === 'kill') {
    await Promise.all(sides[0].map((id) => ring.faults.kill(id, 'kill', endsAt)));
    return;
  }
  ring.faults.setPartition({ sides, isTotal: true, endsAt });
  await Promise.all(sides.flat().map((id) => ring.faults.update(id)));
}

/** A node that misses this ends the fault by itself. */
async function end(ring: StressRing, fault: FaultPeriod): Promise<void> {
  const sides = sidesOf(ring, fault);
  if (fault.kind === 'kill') {
    await Promise.allSettled(sides[0].map((id) => ring.faults.restart(id)));
    return;
  }
  ring.faults.setPartition(null);
  await Promise.allSettled(sides.flat().map((id) => ring.faults.update(id)));
}
