/** The length of a key, which is limited in the same way on every route to a node. */

import { KEY_BYTES_MAX } from './generated/limits.ts';

/** Explains why a key is empty or too long. Returns null for a valid one. Text counts as UTF-8. */
export function keyError(key: string | Uint8Array): string | null {
  const { length } = typeof key === 'string' ? new TextEncoder().encode(key) : key;
  const isValid = length > 0 && length <= KEY_BYTES_MAX;
  return isValid ? null : `found ${length} bytes, allowed 1 to ${KEY_BYTES_MAX}`;
}

/** Throws if a key is empty or too long. */
export function checkKey(key: string): void {
  if (key === '') throw new Error('the key is empty; enter one, such as cart:ann');
  const error = keyError(key);
  if (error) throw new Error(`key: ${error}`);
}
