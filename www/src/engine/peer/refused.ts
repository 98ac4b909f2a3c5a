/** Why a browser lets a page have no node, in words for whoever sits before it. */

import { LOCKDOWN_ADVICE } from '../trap';

const NO_DATABASE = `A real node needs storage for its journal, but this browser has disabled it. ${LOCKDOWN_ADVICE}`;
const NO_STORAGE =
  'A real node needs storage for its journal, but the browser denies it here, as it does in ' +
  'embedded frames and some private windows. Open the page in its own tab.';

/** The browser gives this page no storage, so trying again does not help. */
class StorageDenied extends Error {}

/** Chromium has no name of its own for a database that it gives to no frame of another site. */
const isRefusal = ({ name, message }: DOMException) =>
  name === 'SecurityError' || message.includes('denied permission');

/** Storage and locks that a page may not have; other errors stay as they are. */
export function inWords(error: unknown): Error {
  if (error instanceof DOMException && isRefusal(error))
    return new StorageDenied(NO_STORAGE, { cause: error });
  if (error instanceof ReferenceError && /indexedDB|IDB/.test(error.message))
    return new StorageDenied(NO_DATABASE, { cause: error });
  return error instanceof Error ? error : new Error(String(error));
}

/** Describes the failure of a store to list its journals. */
export function unlistedText(error: unknown): string {
  const described = inWords(error);
  if (described instanceof StorageDenied) return described.message;
  const reason = described.message.replace(/\.$/, '');
  return `The browser’s storage could not be read: ${reason}. No journal was changed. Try again.`;
}
