/** How logs, commands and errors describe full disks, and keys that replicas cannot merge. */

import { listed } from './prose.ts';

/** A key whose siblings together exceed the limits of a record. */
export interface RefusedKey {
  /** As text. Bytes that are not UTF-8 are replaced. */
  key: string;
  /** The key as it appears in a URL. */
  path: string;
  /** The nodes that refuse some of its versions. */
  nodes: string[];
}

export function fullText(names: string[]): string {
  const [disks, are] = names.length === 1 ? ['disk', 'is'] : ['disks', 'are'];
  return `the ${disks} of ${listed(names)} ${are} full; free space there, or add a node`;
}

export function refusedText({ key, nodes }: RefusedKey): string {
  const refuse = nodes.length === 1 ? 'refuses' : 'refuse';
  const cause = 'because its siblings together are too large or too many';
  return `${listed(nodes)} ${refuse} versions of the key ${JSON.stringify(key)}, ${cause}`;
}

/** `path` is that of a key, or a placeholder. */
export function mergeAdvice({ ring, n }: { ring: string; n: number }, path: string): string {
  return (
    `To merge them, GET /rings/${ring}/keys/${path}?r=${n}, and PUT one smaller value with that ` +
    'X-Dynamo-Context. Repeat this if more siblings arrive'
  );
}

/** Percent-encodes a key, which need not be text. */
export function keyPath(key: Uint8Array): string {
  const encode = (byte: number) => {
    const char = String.fromCharCode(byte);
    return /[\w.:~-]/.test(char) ? char : `%${byte.toString(16).padStart(2, '0').toUpperCase()}`;
  };
  return Array.from(key, encode).join('');
}
