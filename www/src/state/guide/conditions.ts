/** Splits a task's goal into the conditions that show progress and the limits that can fail it. */

import type { Predicate, Step } from '../content/format';

interface Counter {
  name: string;
  equals?: number;
  at_least?: number;
  at_most?: number;
}

/** A counter that must reach a higher number is a single condition. */
const COUNT_MAX = 6;

function partsOf(goal: Predicate): Predicate[] {
  const { all } = goal as { all?: Predicate[] };
  return all ? all.flatMap(partsOf) : [goal];
}

/** The task's checklist or, if it has none, unnamed conditions derived from its goal. */
export function checklistOf({ do: task, until }: Step): { text: string; when: Predicate }[] {
  if (task?.progress) return task.progress;
  const conditions = (until ? partsOf(until) : []).flatMap((part): Predicate[] => {
    const { counter } = part as { counter?: Counter };
    const least = counter?.equals ?? counter?.at_least ?? 0;
    if (!counter || least > COUNT_MAX) return [part];
    const { name } = counter;
    return Array.from({ length: least }, (_, i) => ({ counter: { name, at_least: i + 1 } }));
  });
  return conditions.length > 1 ? conditions.map((when) => ({ text: '', when })) : [];
}

const EXCEEDED: Record<string, string> = {
  forwards: 'A node had to forward a request.',
  crashes: 'Too many nodes have crashed.',
  restarts: 'Too many nodes have restarted.',
  puts_acknowledged: 'Too many writes have succeeded.',
  disks_lost: 'A disk was lost.',
};

/** Counters only rise, so once one of these fails, the goal can no longer be met. */
export function limitsOf({ until, do: task }: Step): { when: Predicate; say: string }[] {
  return (until ? partsOf(until) : []).flatMap((part) => {
    const { name = '', equals, at_most = equals } = (part as { counter?: Counter }).counter ?? {};
    if (at_most === undefined) return [];
    // The author's feedback on exceeding this very limit replaces the general message.
    const own = task?.feedback?.find(({ when }) => {
      const { counter } = when as { counter?: Counter };
      return counter?.name === name && counter.at_least === at_most + 1;
    });
    const reason = EXCEEDED[name] ?? 'More has happened than the task allows.';
    const say = own?.say ?? `${reason} Choose “Restart step”.`;
    return { when: { counter: { name, at_most } }, say };
  });
}
