/** Tells the visitor that a request's picture is a recording, which a fault cannot hit. */

import type { LiveRing } from '../../live/ring';

/** Faults that the page sees within this time are one action, such as the kill of a data centre. */
const TOGETHER_MS = 1_000;
const NOUNS = { put: 'write', get: 'read', delete: 'delete' };

/** Returns where the page labels a replay. On a phone, Ann's card is in the corner of the stage. */
export function recordingLabelPlace(ring: LiveRing): 'header' | 'stage' | 'nowhere' {
  if (!ring.stage.isReplaying || ring.holding?.op) return 'nowhere';
  return ring.ui.isPhone && !ring.isShop && !ring.room ? 'header' : 'stage';
}

/** Puts that before a sentence, from the fault until the next request or fault. */
export function afterRecording({ replay, client, faultAt, key }: LiveRing, text: string): string {
  const { interrupted, endedAt } = replay;
  const isLatest =
    interrupted === replay.requests[0] &&
    (client.requests[0]?.started_ms ?? 0) <= endedAt &&
    faultAt < endedAt + TOGETHER_MS;
  if (interrupted?.key !== key || !isLatest) return text;
  return `That was a recording: the ${NOUNS[interrupted.op]} had already finished. ${text}`;
}
