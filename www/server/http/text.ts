/** A file's bytes as text: UTF-8, or UTF-16 as PowerShell's `>` writes it. */

const STRICT = { fatal: true, ignoreBOM: false };

/** Without the byte-order mark that some programs write first. Throws what the bytes are not. */
export function textOf(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, STRICT).decode(bytes);
  } catch {
    throw new Error(`bytes that are not valid ${encoding.slice(0, 6).toUpperCase()}`);
  }
}

/** Detects the encoding from the first two bytes. */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === undefined || second === undefined) return 'utf-8';
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  // What is read here begins with ASCII: the zero beside it tells that, and how, it is UTF-16.
  if (first !== 0 && second === 0) return 'utf-16le';
  return first === 0 && second !== 0 ? 'utf-16be' : 'utf-8';
}
