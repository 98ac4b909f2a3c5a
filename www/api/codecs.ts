/** Conversions between a client's values and the bytes that the ring stores. */

export interface Codec<T> {
  contentType: string;
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
}

export const bytes: Codec<Uint8Array> = {
  contentType: 'application/octet-stream',
  encode(value) {
    if (value instanceof Uint8Array) return value;
    throw new TypeError(`value: found ${typeof value}, allowed a Uint8Array`);
  },
  decode: (stored) => stored,
};

export const text: Codec<string> = {
  contentType: 'text/plain; charset=utf-8',
  encode(value) {
    if (typeof value === 'string') return new TextEncoder().encode(value);
    throw new TypeError(`value: found ${typeof value}, allowed a string`);
  },
  decode: (stored) => new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(stored),
};

export const json: Codec<unknown> = {
  contentType: 'application/json',
  encode(value) {
    // JSON would silently store a Set or a Map as {}.
    const encoded = JSON.stringify(value, (_, part) => {
      if (!(part instanceof Set || part instanceof Map)) return part;
      throw new TypeError('value: found a Set or a Map, allowed JSON; convert it to an array');
    });
    if (encoded === undefined) throw new TypeError(`value: found ${typeof value}, allowed JSON`);
    return text.encode(encoded);
  },
  decode: (stored) => JSON.parse(new TextDecoder().decode(stored)),
};
