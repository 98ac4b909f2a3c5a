/** What stands in an operation's sequence: lanes, answers that count, what the client hears. */

import type { OpView, Sequence } from '../../engine/types';
import { count } from '../../state/text';
import type { Span } from './scale';

export interface Tick {
  at_ms: number;
  text: string;
  /** With this one the client gets its answer. */
  enough: boolean;
}

/** Each answer where it comes in: `1 of W = 2`, `2 of W = 2`; later ones have no text. */
export function tally(op: OpView): Tick[] {
  const letter = op.kind === 'get' ? 'R' : 'W';
  return op.answers.map(({ at_ms }, i) => ({
    at_ms,
    text: i < op.need ? `${i + 1} of ${letter} = ${op.need}` : '',
    enough: i + 1 === op.need,
  }));
}

/** What the client hears, in a few words. */
export function reply(op: OpView): string {
  switch (op.outcome) {
    case 'pending':
      return '';
    case 'ok':
      if (op.kind !== 'get') return 'accepted';
      return op.versions.length ? count(op.versions.length, 'version') : 'not found';
    case 'refused':
      return 'refused';
    case 'timeout':
      return 'timed out';
  }
}

/** An answer takes about as long as its question: room for it is there from the beginning. */
const ANSWERED = 2.1;

/** When something of it happens. */
export function busy({ op, hops, notes }: Sequence, now: number): Span[] {
  const first = Math.max(1, ...hops.slice(0, 3).map((hop) => hop.ends_ms - hop.sent_ms));
  const spans: Span[] = [[op.started_ms, op.started_ms + ANSWERED * first]];
  for (const { sent_ms, ends_ms } of hops) spans.push([sent_ms, ends_ms]);
  for (const { at_ms } of [...op.answers, ...notes]) spans.push([at_ms, at_ms]);
  if (op.latency_ms !== undefined) {
    const end = op.started_ms + op.latency_ms;
    spans.push([end, end]);
  } else spans.push([now, now]);
  return spans;
}

/** All nodes where they have room, else those that take part, in the ring's order. */
export function lanes({ op, hops }: Sequence, names: readonly string[], most: number): number[] {
  if (names.length <= most) return names.map((_, i) => i);
  const parts = new Set(hops.flatMap(({ from, to }) => [from, to]));
  for (const name of [op.via, op.coordinator]) if (name) parts.add(names.indexOf(name));
  parts.delete(-1);
  return [...parts].sort((a, b) => a - b).slice(0, most);
}
