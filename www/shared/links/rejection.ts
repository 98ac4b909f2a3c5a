/**
 * The reply to a hello that a server rejects. The server cannot reply with its own hello, because
 * that contains the ring's secret.
 */

/** No hello, packet or liveness message starts with this byte. */
const TAG = 2;
const BYTES_MAX = 512;
/** Follows the reason of a conflict. Releases up to 0.6.0 show it as a space. */
const CONFLICT = 1;
/** Precedes that mark if the ring has zones, and the hello lacks only those. */
const ZONES = 2;
/** Those releases mark no conflict, and their reasons begin like this. */
const RELEASED_CONFLICT = /^(the settings differ|the partitioning differs|incompatible release)/;

/** Returns whether a handshake failed because the nodes' settings or releases differ. */
export const isConflict = ({ name }: Error): boolean =>
  ['OtherSettings', 'OtherRelease', 'RingHasZones', 'Conflict'].includes(name);

/** Returns whether it failed only because the ring has zones, and the hello did not say so. */
export const lacksZones = ({ name }: Error): boolean => name === 'RingHasZones';

/** Releases up to 0.8.0 take the zones in a hello for another partitioning. */
export const withZoneAdvice = (reason: string): string =>
  reason.startsWith('the partitioning differs')
    ? `${reason}, or only one of them has a zone. Zones need release 0.9.0 or later on all nodes`
    : reason;

export function encodeRejection(error: Error): Uint8Array {
  const mark = lacksZones(error) ? [ZONES, CONFLICT] : isConflict(error) ? [CONFLICT] : [];
  return Uint8Array.of(TAG, ...new TextEncoder().encode(error.message), ...mark);
}

/** Throws the server's reason if the first message on a socket is a rejection. */
export function throwIfRejection(message: Uint8Array): void {
  if (message[0] !== TAG) return;
  const isMarked = message.at(-1) === CONFLICT;
  const hasZones = isMarked && message.at(-2) === ZONES;
  const end = message.length - Number(isMarked) - Number(hasZones);
  const text = message.subarray(1, Math.min(BYTES_MAX, end));
  const error = new Error(new TextDecoder().decode(text).replace(/\p{Cc}/gu, ' '));
  if (isMarked || RELEASED_CONFLICT.test(error.message)) error.name = 'Conflict';
  if (hasZones) error.name = 'RingHasZones';
  throw error;
}
