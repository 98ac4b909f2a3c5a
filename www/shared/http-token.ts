/**
 * The token that a client sends over plain HTTP in place of the ring's secret. It is derived from a
 * nonce that a server draws at each start, so only that process accepts it. A program that takes
 * over the port of a stopped node therefore receives nothing that a running node accepts.
 */

// A page without HTTPS has no Web Crypto.
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';

/** Anybody can choose the nonce, so the signed text must be valid for no other purpose. */
const LABEL = 'dynamo-playground http token ';
const NONCE = /^[0-9a-f]{32}$/;

export const newNonce = (): string => bytesToHex(randomBytes(16));

/** Returns `NONCE.HMAC`. The nonce lets a node tell another process's token from a wrong secret. */
export function tokenFor(secret: string, nonce: string): string {
  const mac = hmac(sha256, utf8ToBytes(secret.toLowerCase()), utf8ToBytes(LABEL + nonce));
  return `${nonce}.${bytesToHex(mac)}`;
}

/** Returns the nonce of a token, and `undefined` for any other text, such as a secret. */
export const nonceOfToken = (token: string): string | undefined =>
  /^([0-9a-f]{32})\./.exec(token)?.[1];

/** Returns the nonce in the JSON body of a response, if it has a valid one. */
export function nonceIn(body: unknown): string | undefined {
  const nonce = (body as { nonce?: unknown } | null | undefined)?.nonce;
  return typeof nonce === 'string' && NONCE.test(nonce) ? nonce : undefined;
}

/** Whether a client sends the secret itself to this URL. TLS proves who listens there. */
export const sendsSecretTo = (url: string, isForced = false): boolean =>
  isForced || url.startsWith('https:');

/** Whether a response without a nonce means that its server has none, and is no other failure. */
export const offersNoNonce = (status: number): boolean => status < 400 || status === 404;

/** Returns the error for a server that offers no nonce. `option` makes the client send the secret. */
export const noNonceError = (found: string, option: string): string =>
  `the server gave no nonce (${found}). Check the address, or use HTTPS. ` +
  `Only if it is a node of an older release, pass ${option}`;
