/** Which nodes of the shop know of the latest failure, restart or join. Both engines report it alike. */

import type { Snapshot } from '../../engine/protocol';
import type { NewsSpread } from '../../engine/types';

export interface RingNews extends NewsSpread {
  /** How long the page has known of the latest node that learned it. Absent until one has. */
  age_ms?: number;
}

export function newsOf(snap: Snapshot | null): RingNews | undefined {
  const spread = snap?.answers?.newsSpread;
  if (!snap || !spread) return undefined;
  // The nodes of a real ring can report a restart before its health check does.
  const down = snap.health?.health.outstanding.down ?? [];
  const isDown = (node: number): boolean => down.includes(snap.ring.nodes[node]?.name ?? '');
  if (spread.kind === 'recovery' && spread.about.some(isDown)) return undefined;
  const latest = spread.informed.at(-1);
  const age_ms = latest && Math.max(0, snap.now - (snap.delay_ms ?? 0) - latest.at_ms);
  return { ...spread, age_ms };
}

/** Whether a node has learned the news within this time. */
export const isRecent = ({ age_ms = Infinity }: RingNews, span_ms: number): boolean =>
  age_ms < span_ms;

/** Returns a spread as it was at an earlier time. */
export function spreadAt(spread: NewsSpread, at_ms: number): NewsSpread {
  const later = spread.informed.filter((learning) => learning.at_ms > at_ms);
  return {
    ...spread,
    informed: spread.informed.filter((learning) => learning.at_ms <= at_ms),
    uninformed: [...spread.uninformed, ...later.map(({ node }) => node)],
  };
}
