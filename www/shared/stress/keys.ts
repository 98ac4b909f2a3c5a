/** The keys of a stress test. No other client uses them, and their sets have a bounded size. */

import type { FaultPeriod } from './history.ts';
import type { StressRing } from './ring.ts';
import type { WorkloadPlan } from './workload.ts';

/** A node among 256 is the only replica of one of this many keys, almost certainly. */
const CANDIDATES_MAX = 4_000;
const PARALLEL_MAX = 32;

function newPrefix(): string {
  const id = [...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36));
  return `stress:${id.join('')}:`;
}

/** Returns a `keyOf` that begins a new key after so many numbers. */
export function ownKeys(numbersPerKey: number): WorkloadPlan['keyOf'] {
  const prefix = newPrefix();
  return (number) => `${prefix}${Math.floor(number / numbersPerKey)}`;
}

/** Whether the fault hits one of these replicas. A network partition must also spare one. */
function isHit({ kind, nodes }: FaultPeriod, replicas: readonly string[]): boolean {
  const hit = replicas.filter((name) => nodes.includes(name)).length;
  return hit > 0 && (kind === 'kill' || hit < replicas.length || replicas.length === 1);
}

/** Returns a `keyOf` with one key for each fault, which that fault hits. The ring must report. */
export async function keysUnder(
  faults: readonly FaultPeriod[],
  ring: StressRing,
): Promise<WorkloadPlan['keyOf']> {
  const prefix = newPrefix();
  let next = 0;
  const find = async (fault: FaultPeriod): Promise<string> => {
    for (let tries = 0; tries < CANDIDATES_MAX; tries++) {
      const key = `${prefix}${next++}`;
      if (isHit(fault, await ring.replicasOf(key))) return key;
    }
    throw new Error(`no key was found with a replica on ${fault.nodes.join(', ')}`);
  };
  const keys: string[] = [];
  while (keys.length < faults.length) {
    const some = faults.slice(keys.length, keys.length + PARALLEL_MAX);
    keys.push(...(await Promise.all(some.map(find))));
  }
  // A key is in use from halfway after the previous fault until halfway before the next.
  const starts = faults.map(({ fromMs }, i) => (fromMs + (faults[i - 1]?.toMs ?? -Infinity)) / 2);
  return (_, atMs) => keys[starts.findLastIndex((start) => start <= atMs)] as string;
}
