/** Turns a file's bytes into text. A byte order mark selects UTF-16; anything else is UTF-8. */

import { getBOMEncoding } from './byte-order-mark.mjs';

const STRICT = { fatal: true, ignoreBOM: false };
const NOT_TEXT = 'it is not text in UTF-8, or in UTF-16 with a byte order mark. Save it as UTF-8';

/** Decodes a file piece by piece. */
export class FileDecoder {
  readonly #decoder: InstanceType<typeof TextDecoder>;

  /** `start` must have the file's first two bytes. */
  constructor(start: Uint8Array) {
    this.#decoder = new TextDecoder(getBOMEncoding(start) ?? 'utf-8', STRICT);
  }

  get isUtf16(): boolean {
    return this.#decoder.encoding !== 'utf-8';
  }

  /** Pass `stream` for every piece but the last. Throws the reason, as a clause. */
  decode(bytes: Uint8Array, { stream = false } = {}): string {
    let text: string;
    try {
      text = this.#decoder.decode(bytes, { stream });
    } catch (cause) {
      throw new Error(NOT_TEXT, { cause });
    }
    // UTF-16 without its mark may be valid UTF-8, but is full of zeros.
    if (text.includes('\0')) throw new Error(NOT_TEXT);
    return text;
  }
}

/** Decodes a whole file. Throws the reason, as a clause. */
export const fileText = (bytes: Uint8Array): string => new FileDecoder(bytes).decode(bytes);
