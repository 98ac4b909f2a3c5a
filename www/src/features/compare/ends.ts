/** What two runs have come to: what differs in the end, and what is the same all the same. */

import type { Comparison, KeyView, OpView } from '../../engine/types';
import { duration, valueText } from '../../state/text';

export interface Row {
  id: string;
  kind: OpView['kind'];
  /** In each run; nothing where it has no such request. */
  ops: readonly [OpView | undefined, OpView | undefined];
}

const read = (op: OpView): string =>
  op.kind === 'get' ? op.versions.map((one) => valueText(one.value)).join(' | ') : '';

/** What a client was told. How long it waited is no difference: that is up to chance. */
const told = (op: OpView | undefined): string => (op ? `${op.outcome} ${read(op)}` : '');

/** Each request of either run, the oldest first. */
export function rowsOf([one, other]: Comparison['ends']): Row[] {
  const ids = new Set([...one.ops, ...other.ops].map((op) => op.id));
  const rows = [...ids].map((id) => {
    const ops = [one, other].map((end) => end.ops.find((op) => op.id === id));
    const [left, right] = ops;
    return { id, kind: (left ?? right)?.kind ?? 'put', ops: [left, right] } as Row;
  });
  return rows.sort((a, b) => startOf(a) - startOf(b));
}

export const startOf = ({ ops }: Row): number => (ops[0] ?? ops[1])?.started_ms ?? 0;

export const differs = ({ ops: [one, other] }: Row): boolean => told(one) !== told(other);

/** When a difference between two requests is there to be seen. */
export function seenAt({ ops }: Row): number {
  const ends = ops.flatMap((op) => (op ? op.started_ms + (op.latency_ms ?? 0) : []));
  return Math.min(...ends);
}

/** Of one request, in a few words. */
export function ending(op: OpView | undefined): string {
  if (!op) return 'not sent';
  const words = { pending: 'pending', ok: duration(op.latency_ms ?? 0), refused: 'refused' };
  const told = op.outcome === 'timeout' ? 'timed out' : words[op.outcome];
  return op.kind === 'get' && op.outcome === 'ok' ? `${read(op) || 'not found'}, ${told}` : told;
}

const copies = (key: KeyView): string =>
  JSON.stringify((key.alive ?? []).map((one) => valueText(one.value)).sort());

/** Keys of which both have come to hold the same. */
export function alike([one, other]: Comparison['ends']): KeyView[] {
  return one.keys.filter((key) => {
    const there = other.keys.find((there) => there.key === key.key);
    return there !== undefined && copies(there) === copies(key);
  });
}
