/** How logs, commands and errors describe full nodes, and keys that replicas cannot merge. */

import type { FullNode } from './generated/api.ts';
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

/** Says why the named nodes are full, and what helps. */
export function fullText(names: string[], causes: FullNode[]): string {
  const groups = new Map<string, { node?: FullNode; names: string[] }>();
  for (const name of names) {
    const node = causes.find((one) => one.name === name);
    const key = `${node?.cause} ${node?.limit_mib} ${node?.deleting_helps}`;
    groups.set(key, { node, names: [...(groups.get(key)?.names ?? []), name] });
  }
  return [...groups.values()].map((group) => causeText(group.names, group.node)).join('. Also, ');
}

function causeText(names: string[], node?: FullNode): string {
  const [disks, are] = names.length === 1 ? ['disk', 'is'] : ['disks', 'are'];
  const full = `${listed(names)} ${are} full`;
  // A delete leaves a tombstone, which is as large as the record of a small value.
  // A new node is not advised, because it need not relieve the node for which a transfer waits.
  const remedies = (room: string): string =>
    node?.deleting_helps
      ? `delete some keys, or ${room}`
      : `${room}, or copy the data into a new ring`;
  switch (node?.cause) {
    case 'limit':
      return (
        `${full}, at the storage limit of ${node.limit_mib} MiB; ${remedies('raise the limit')}. ` +
        'A server’s limit is set with --store-mib, or with STORE_MIB on Cloudflare'
      );
    case 'low-space':
      return `the ${disks} of ${full}; ${remedies('free space there')}`;
    case 'no-space':
      return `the ${disks} of ${full}, without room even to record a delete; free space there`;
    default:
      return `${full}; check the free space and the storage limit there`;
  }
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

/** Describes full nodes for the commands. The other replicas of a key may still reach W. */
export const fullLine = (names: string[], causes: FullNode[]): string =>
  `A write fails unless W nodes have room for it: ${fullText(names, causes)}.`;
