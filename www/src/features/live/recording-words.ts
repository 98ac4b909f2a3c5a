/** Tells the visitor that a request's picture is a recording, which a fault cannot hit. */

import type { LiveRing } from '../../live/ring';
import { REQUEST_NOUNS } from '../../state/request-names';

/** Faults that the page sees within this time are one action, such as the kill of a data centre. */
const TOGETHER_MS = 1_000;

/** Whether nothing has happened since the fault that ended the replay. */
const isJustEnded = ({ replay: { endedAt }, client, faultAt }: LiveRing): boolean =>
  (client.requests[0]?.started_ms ?? 0) <= endedAt && faultAt < endedAt + TOGETHER_MS;

export const hasCutHandoff = (ring: LiveRing): boolean =>
  ring.replay.interruptedHandoff === ring.key && isJustEnded(ring);

/** Puts that before a sentence, from the fault until the next request or fault. */
export function afterRecording(ring: LiveRing, text: string): string {
  if (hasCutHandoff(ring)) return `That was a recording: the hint had already arrived. ${text}`;
  const { interrupted, requests } = ring.replay;
  const isLatest = interrupted === requests[0] && isJustEnded(ring);
  if (interrupted?.key !== ring.key || !isLatest) return text;
  return `That was a recording: the ${REQUEST_NOUNS[interrupted.op]} had already finished. ${text}`;
}
