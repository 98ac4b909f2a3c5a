/** Compares two versions as the ring's versioning does: by their clocks, dots or timestamps. */

import type { TracedVersion } from '../../engine/types';
import { markNode } from '../../state/node-marks';
import { distinct, type Facts } from './facts';
import type { Comparison } from './story';
import { wordsOf } from './words';

/** Of longer clocks, the entries that differ are shown first. */
const ENTRIES_MAX = 6;

type Pair = [TracedVersion, TracedVersion];

/** Returns the actors at which one clock has a higher counter than another. */
const leadsOf = ({ clock }: TracedVersion, other: TracedVersion): string[] =>
  Object.keys(clock).filter((actor) => (clock[actor] ?? 0) > (other.clock[actor] ?? 0));

/** Returns the two newest versions, the older one first. The story tells how those arose. */
function newestTwo({ trace }: Facts, versions: readonly number[]): number[] {
  const stamp = (version: number) => trace.versions[version]?.stamp_ms ?? 0;
  return [...versions].sort((one, other) => stamp(one) - stamp(other)).slice(-2);
}

function entriesOf(own: TracedVersion, other: TracedVersion, [first, second]: Pair) {
  const [ahead, behind] = [leadsOf(first, second), leadsOf(second, first)];
  const all = distinct([
    ...ahead.slice(0, 1),
    ...behind,
    ...Object.keys({ ...first.clock, ...second.clock }),
  ]);
  const entries = all
    .slice(0, ENTRIES_MAX)
    .sort()
    .map((actor) => ({
      text: `${actor}:${own.clock[actor] ?? 0}`,
      isAhead: leadsOf(own, other).includes(actor),
    }));
  return all.length > ENTRIES_MAX ? [...entries, { text: '…', isAhead: false }] : entries;
}

function timestampOf(own: TracedVersion, other: TracedVersion) {
  const digits = Math.abs(own.stamp_ms - other.stamp_ms) < 1 ? 6 : 3;
  const text = `${(own.stamp_ms / 1000).toFixed(digits)} s`;
  return [{ text, isAhead: own.stamp_ms > other.stamp_ms }];
}

/** Returns nothing if the versions share their record's clock, which cannot tell them apart. */
export function comparisonOf(facts: Facts, versions: readonly number[]): Comparison | undefined {
  const { versioning } = facts.moment.config;
  const numbers = newestTwo(facts, versions);
  const [first, second] = numbers.map((version) => facts.trace.versions[version]);
  if (!first || !second || versioning === 'record-clock') return undefined;
  const leads = [leadsOf(first, second)[0], leadsOf(second, first)[0]];
  const isConcurrent = numbers.every((one, i) => !facts.has([one], numbers[1 - i] ?? -1));
  const isByTime = versioning === 'last-write-wins';
  // A dotted clock can have gaps, which its highest counters do not show.
  const isByDots = versioning === 'dotted' && isConcurrent && leads.includes(undefined);
  const row = (own: TracedVersion, other: TracedVersion, version = -1) => ({
    value: wordsOf(facts).contents([version]),
    entries: isByTime ? timestampOf(own, other) : entriesOf(own, other, [first, second]),
    ...(isByDots && { dot: own.dot, unseen: other.dot }),
  });
  const title = isByTime ? 'Timestamps' : 'Vector clocks';
  return {
    title: versions.length > 2 ? `${title} of the newest two` : title,
    rows: [row(first, second, numbers[0]), row(second, first, numbers[1])],
  };
}

/** Says what makes two versions concurrent, as a clause. */
export function whyConcurrent({ rows }: Comparison): string {
  const [one, other] = rows.map(({ entries }) => entries.find(({ isAhead }) => isAhead)?.text);
  const actor = (entry = '') => markNode(entry.slice(0, entry.lastIndexOf(':')));
  if (one && other)
    return `one vector clock is ahead at ${actor(one)}, and the other at ${actor(other)}`;
  return rows[0]?.dot
    ? 'neither has seen the other’s dot, which names the write that made it'
    : 'none descends from another';
}
