/**
 * How long the page may rest until it draws again. A screen shows sixty frames a second, and an eye
 * that follows a request wants them; gossip that drifts by looks the same with fewer.
 */

import type { FrameView } from '../engine/frame';
import { isBackground } from '../engine/frame';

/** Ten frames a second. */
export const CALM_MS = 100;
/** What an act set off in the page is drawn by then. */
const SETTLED_MS = 1500;

export interface Motion {
  playing: boolean;
  /** Whether the page still waits for the engine to tell what is new. */
  waiting: boolean;
  /** Since the page was last written anew for a reason of its own. */
  sinceChangeMs: number;
  frame: Pick<FrameView, 'messages' | 'kind' | 'lost'>;
}

/** 0: draw the next of the screen's frames. Infinity: until something changes. */
export function restMs({ playing, waiting, sinceChangeMs, frame }: Motion): number {
  if (!playing) return waiting || sinceChangeMs < SETTLED_MS ? 0 : Number.POSITIVE_INFINITY;
  if (frame.lost > 0) return 0;
  for (let i = 0; i < frame.messages; i++) if (!isBackground(frame.kind(i))) return 0;
  return CALM_MS;
}
