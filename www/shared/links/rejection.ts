/**
 * The reply to a hello that a server rejects. The server cannot reply with its own hello, because
 * that contains the ring's secret.
 */

/** No hello, packet or liveness message starts with this byte. */
const TAG = 2;
const BYTES_MAX = 512;

export function encodeRejection(reason: string): Uint8Array {
  return Uint8Array.of(TAG, ...new TextEncoder().encode(reason));
}

/** Throws the server's reason if the first message on a socket is a rejection. */
export function throwIfRejection(message: Uint8Array): void {
  if (message[0] !== TAG) return;
  const reason = new TextDecoder().decode(message.subarray(1, BYTES_MAX));
  throw new Error(reason.replace(/\p{Cc}/gu, ' '));
}
