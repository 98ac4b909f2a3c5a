/** Tells dotted versions apart where their counters do not. */

import type { KeyView, Version } from '../engine/types';
import type { RunView } from './run-store';
import { descendsFrom, makerOf } from './versions';

export const looksOrdered = (siblings: readonly Version[]): boolean =>
  siblings.some((one) =>
    siblings.some((other) => other !== one && descendsFrom(other.clock, one.clock)),
  );

/**
 * Whether comparing the versions' clocks counter by counter would order two concurrent ones. A
 * dotted version vector can have gaps, which a list of counters does not show.
 */
export function needsDots(run: RunView, { alive, holders }: KeyView): boolean {
  const dots = run.snap?.dots;
  const isDotted = dots ? Object.keys(dots).length > 0 : run.versioning === 'dotted';
  return isDotted && [alive, ...holders.map(({ versions }) => versions)].some(looksOrdered);
}

/** Returns a version's dot, such as `A:2`, if the page knows it. */
export function dotOf(run: RunView, version: Version): string | undefined {
  const { dots, ops = [] } = run.snap ?? {};
  if (dots) return dots[version.id];
  const entries = Object.entries(version.clock);
  const write = makerOf(version, ops);
  // A request names only one of its coordinators.
  const coordinator = write?.made?.length === 1 && write.coordinator;
  const [own, other] = entries.filter(
    ([actor]) => entries.length === 1 || actor.split('~')[0] === coordinator,
  );
  return other ? undefined : own?.join(':');
}
