/**
 * The bytes of the observer protocol: its hellos, and the envelopes that carry its messages over
 * the links between nodes. No hello, packet or liveness message starts with one of these tags.
 *
 *   hello, welcome   tag · version · id (4)
 *   envelope         tag · to (4) · from (4) · observer (4) · JSON
 */

const TAGS = { hello: 3, welcome: 4, command: 5, result: 6 } as const;
const VERSION = 2;
const GREETING_BYTES = 6;
const HEADER_BYTES = 13;

export interface Envelope {
  kind: 'command' | 'result';
  /** A command goes to the node that it is for, and its result back to the observer's gateway. */
  to: number;
  /** The gateway of a command, which is the node that the observer is connected to; or the node
   * that produced a result. */
  from: number;
  observer: number;
  body: Uint8Array;
}

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

export const isEnvelope = (bytes: Uint8Array): boolean =>
  bytes.length >= HEADER_BYTES && (bytes[0] === TAGS.command || bytes[0] === TAGS.result);

export function encodeEnvelope({ kind, to, from, observer, body }: Envelope): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + body.length);
  bytes[0] = TAGS[kind];
  for (const [i, id] of [to, from, observer].entries()) viewOf(bytes).setUint32(1 + 4 * i, id);
  bytes.set(body, HEADER_BYTES);
  return bytes;
}

/** The bytes must satisfy `isEnvelope`. */
export function decodeEnvelope(bytes: Uint8Array): Envelope {
  const view = viewOf(bytes);
  return {
    kind: bytes[0] === TAGS.command ? 'command' : 'result',
    to: view.getUint32(1),
    from: view.getUint32(5),
    observer: view.getUint32(9),
    body: bytes.subarray(HEADER_BYTES),
  };
}

function greeting(tag: number, id: number): Uint8Array {
  const bytes = Uint8Array.of(tag, VERSION, 0, 0, 0, 0);
  viewOf(bytes).setUint32(2, id);
  return bytes;
}

function idIn(bytes: Uint8Array, tag: number): number {
  if (bytes.length < GREETING_BYTES || bytes[0] !== tag) {
    throw new Error('the first message is not a valid handshake');
  }
  if (bytes[1] !== VERSION) throw new Error('incompatible release: update the page and all nodes');
  return viewOf(bytes).getUint32(2);
}

export const isObserverHello = (bytes: Uint8Array): boolean => bytes[0] === TAGS.hello;

export const observerHello = (observer: number): Uint8Array => greeting(TAGS.hello, observer);

/** Returns the id of the observer that sent a hello. */
export const readObserverHello = (bytes: Uint8Array): number => idIn(bytes, TAGS.hello);

/** A node's answer to an observer's hello. */
export const welcome = (node: number): Uint8Array => greeting(TAGS.welcome, node);

/** Returns the id of the node that sent a welcome. */
export const readWelcome = (bytes: Uint8Array): number => idIn(bytes, TAGS.welcome);
