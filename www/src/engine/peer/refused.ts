/** Why a browser lets a page have no node, in words for whoever sits before it. */

const NO_STORAGE =
  'This browser stores nothing for this page here, and a real node keeps a journal. ' +
  'That is so in frames of other sites and in some private windows: open the page in a tab of ' +
  'its own.';

/** Chromium has no name of its own for a database that it gives to no frame of another site. */
const isRefusal = ({ name, message }: DOMException) =>
  name === 'SecurityError' || message.includes('denied permission');

/** Storage and locks that a page may not have; other errors stay as they are. */
export function inWords(error: unknown): Error {
  if (error instanceof DOMException && isRefusal(error))
    return new Error(NO_STORAGE, { cause: error });
  return error instanceof Error ? error : new Error(String(error));
}
