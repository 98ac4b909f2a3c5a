/** Plays a what-if until it has come to rest, and skips its idle time visibly. */

import { ROUNDING_MS } from '../../engine/actions';
import type { BeatView } from '../../engine/types';
import type { Engine, Outlook, Run } from './outlook';

/** Changes that are further apart have idle time between them. */
export const IDLE_MS = 1500;
/** A picture without a key plays in about this many slices, of a second on the screen each. */
const SLICES = 6;
const SLICE_MIN_MS = 250;

type Span = [from_ms: number, to_ms: number];

/** Returns the stretches in which something changes, in slices of equal length. */
function slicesOf(from_ms: number, moments: readonly number[]): Span[] {
  const spans: Span[] = [];
  for (const at_ms of moments.filter((ms) => ms > from_ms)) {
    const last = spans.at(-1);
    if (last && at_ms - last[1] <= IDLE_MS) last[1] = at_ms;
    else spans.push([Math.max(from_ms, at_ms - SLICE_MIN_MS), at_ms]);
  }
  const busy_ms = spans.reduce((sum, [from, to]) => sum + to - from, 0);
  const slice_ms = Math.max(SLICE_MIN_MS, busy_ms / SLICES);
  return spans.flatMap(([from, to]) => {
    const count = Math.max(1, Math.round((to - from) / slice_ms));
    const bound = (i: number): number => from + ((to - from) * i) / count;
    return Array.from({ length: count }, (_, i): Span => [bound(i), bound(i + 1)]);
  });
}

/** Returns the next step towards the rest. A key's steps are the engine's, which have captions. */
export async function nextBeat(
  { run, session }: { run: Run; session: Engine },
  { rest_ms, ring }: Outlook,
): Promise<BeatView> {
  const beat = ring ? null : await session.ask('beat', {});
  const to_ms = rest_ms + ROUNDING_MS;
  if (beat && beat.from_ms < rest_ms) {
    // The picture of a key hides the gossip behind a change of belief, so that is idle time.
    const messages = beat.about.key === undefined ? [] : beat.messages;
    return { ...beat, about: {}, messages, to_ms: Math.min(beat.to_ms, to_ms) };
  }
  const from_ms = run.frame.now;
  const messages = slicesOf(from_ms, ring?.moments ?? [rest_ms]);
  return { from_ms, to_ms, about: {}, text: '', events: [], messages };
}
