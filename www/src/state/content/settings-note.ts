/** Names the settings that a lesson has changed, so that the stage says which run it shows. */

import type { Step } from './format.ts';

const HOUR_MS = 3_600_000;

const onOff = (name: string) => (isOn: unknown) => (isOn ? name : `no ${name}`);

const VERSIONINGS: Record<string, string> = {
  'vector-clock': 'a vector clock per version',
  'record-clock': 'one clock for the whole key',
  dotted: 'dotted version vectors',
  'last-write-wins': 'last write wins',
};

function partitioning(value: unknown): string {
  const { strategy, tokens_per_node, partitions } = value as Record<string, number | undefined>;
  if (strategy === 1 && tokens_per_node) return `${tokens_per_node} tokens per node`;
  return partitions ? `${partitions} equal partitions` : '';
}

function network(value: unknown): string {
  const { loss } = value as { loss?: number };
  return loss ? `${Math.round(loss * 100)}% of messages lost` : '';
}

function nodes(value: unknown): string {
  if (!Array.isArray(value)) return `started with ${value} nodes`;
  return value.every((node) => node.seed_node === false) ? 'no seed nodes' : '';
}

const PHRASES: Record<string, (value: unknown) => string> = {
  profile: (name) => `${name || 'paper'} profile`,
  n: (n) => `N = ${n}`,
  r: (r) => `R = ${r}`,
  w: (w) => `W = ${w}`,
  quorum: (quorum) => `${quorum === 'sloppy' ? 'sloppy' : 'strict'} quorum`,
  versioning: (name) => VERSIONINGS[String(name)] ?? '',
  clock_entries_max: (entries) => `at most ${entries} entries per clock`,
  write_buffer: onOff('write buffer'),
  durable_replica: (is) => (is ? 'durable write on one replica' : 'write buffer, no durable write'),
  read_repair: (is) => (is === 'blocking' ? 'blocking read repair' : onOff('read repair')(is)),
  reap_after_ms: (ms) =>
    `tombstones are kept for ${ms === HOUR_MS ? 'an hour' : `${Number(ms) / 1000} s`}`,
  anti_entropy: onOff('anti-entropy'),
  hinted_handoff: onOff('hinted handoff'),
  partitioning,
  network,
  nodes,
};

/** Describes the latest change up to a step. Empty if there is none that has a name. */
export function settingsNote(steps: readonly Step[], at: number): string {
  if (steps[at]?.table) return '';
  const changed = steps.findLast((step, i) => i <= at && step.with)?.with ?? {};
  const phrases = Object.entries(changed).map(([name, value]) => PHRASES[name]?.(value ?? ''));
  return phrases.filter(Boolean).join(', ');
}
