/** Tells the visitor that a fault could not hit a request, because its picture was a recording. */

import type { LiveRing } from '../../live/ring';

/** Faults that the page sees within this time are one action, such as the kill of a data centre. */
const TOGETHER_MS = 1_000;
const NOUNS = { put: 'write', get: 'read', delete: 'delete' };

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
