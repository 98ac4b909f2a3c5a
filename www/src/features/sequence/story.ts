/** What stands in an operation's sequence: lanes, answers that count, what the client hears. */

import type { OpView, Sequence } from '../../engine/types';
import { isOfWorkload } from '../../state/request-names';
import { count, shortened, valueText } from '../../state/text';
import { elapsed } from '../../ui/shop/health-words';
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

/** Says who made a request in the shop, when, and with what result. */
export function shopSentence(op: OpView): string {
  const fallbacks = op.answers.flatMap(({ node, stands_in_for }) =>
    stands_in_for ? `${node} for ${stands_in_for}` : [],
  );
  const label = fallbacks.length > 1 ? 'Fallback nodes' : 'Fallback node';
  return resultOf(op) + (fallbacks.length ? ` ${label}: ${fallbacks.join(', ')}.` : '');
}

function resultOf(op: OpView): string {
  const items = (value = '') =>
    value ? `“${shortened(value).replaceAll(/, ?/g, ', ')}”` : 'an empty cart';
  const who = isOfWorkload(op.id) ? 'a shopper' : (op.client ?? 'you');
  const start = `At ${elapsed(op.started_ms)}, ${who}`;
  const [first, second] = op.versions;
  if (op.outcome !== 'ok') {
    const action = {
      get: 'read the cart',
      put: `write ${items(op.value)}`,
      delete: 'delete the cart',
    };
    const end = { pending: 'is under way', refused: 'was refused', timeout: 'timed out' };
    return `${start} asked to ${action[op.kind]}. The request ${end[op.outcome]}.`;
  }
  if (op.kind === 'delete') return `${start} deleted the cart.`;
  if (op.kind === 'put') return `${start} wrote ${items(op.value)}.`;
  const found = second ? `${op.versions.length} siblings` : first && items(valueText(first.value));
  return `${start} ${found ? `read ${found}` : 'found no cart'}.${op.stale ? ' The read was stale.' : ''}`;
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
  // A replica that was skipped explains its fallback node.
  for (const { stands_in_for } of op.answers)
    if (stands_in_for && parts.size < most) parts.add(names.indexOf(stands_in_for));
  parts.delete(-1);
  return [...parts].sort((a, b) => a - b).slice(0, most);
}
