/** The message with which a server rejects a handshake or a hello, before it closes the link. */

/** No hello, packet or liveness message starts with this byte. */
const TAG = 2;
const BYTES_MAX = 512;
/** Follows the reason of a conflict. */
const CONFLICT = 1;
/** Precedes that mark if the ring has zones, and the hello lacks only those. */
const ZONES = 2;

/** Returns whether a handshake failed because the nodes' settings or releases differ. */
export const isConflict = ({ name }: Error): boolean =>
  ['OtherSettings', 'OtherRelease', 'RingHasZones', 'Conflict'].includes(name);

/** Returns whether it failed only because the ring has zones, and the hello did not say so. */
export const lacksZones = ({ name }: Error): boolean => name === 'RingHasZones';

export function encodeRejection(error: Error): Uint8Array {
  const mark = lacksZones(error) ? [ZONES, CONFLICT] : isConflict(error) ? [CONFLICT] : [];
  return Uint8Array.of(TAG, ...new TextEncoder().encode(error.message), ...mark);
}

/** Throws the server's reason if a message is a rejection. */
export function throwIfRejection(message: Uint8Array): void {
  if (message[0] !== TAG) return;
  const isMarked = message.at(-1) === CONFLICT;
  const hasZones = isMarked && message.at(-2) === ZONES;
  const end = message.length - Number(isMarked) - Number(hasZones);
  const text = message.subarray(1, Math.min(BYTES_MAX, end));
  const error = new Error(new TextDecoder().decode(text).replace(/\p{Cc}/gu, ' '));
  if (isMarked) error.name = 'Conflict';
  if (hasZones) error.name = 'RingHasZones';
  throw error;
}
