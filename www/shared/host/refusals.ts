/** Follows the ring's full disks and refused keys, logs them, and describes the writes that they fail. */

import type { FullNode } from '../generated/api.ts';
import type { Peer, Reply } from '../peer.ts';
import { fullText, keyPath, mergeAdvice, type RefusedKey, refusedText } from '../refusal-text.ts';

/** The part of a node's status that says what the nodes of its ring refuse. */
export interface RefusalStatus {
  full_nodes: string[];
  full_causes: FullNode[];
  refused_keys: RefusedKey[];
  /** Whether other nodes refuse more keys than they have reported. */
  has_more_refused_keys: boolean;
}

/** A key is logged again after this time at the earliest. */
const LOG_AGAIN_MS = 600_000;
/** The most keys that are logged within that time. */
const LOGGED_MAX = 2_048;

export class Refusals {
  readonly #log: (line: string) => void;
  /** When each key was logged, oldest first. */
  readonly #logged = new Map<string, number>();
  #source: { peer: Peer; revision: number } | null = null;
  #full: FullNode[] = [];
  #keys: RefusedKey[] = [];
  #hasMore = false;

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  /** Reads the node's state if that has changed, and logs what is new. */
  update(peer: Peer): void {
    const revision = peer.refusalRevision();
    if (this.#source?.peer === peer && this.#source.revision === revision) return;
    this.#source = { peer, revision };
    const { full, keys, has_more } = peer.refusals();
    this.#logDisks(full, peer.node());
    this.#full = full;
    this.#hasMore = has_more;
    this.#keys = keys.map(readable);
    this.#logKeys(peer);
  }

  status(peer: Peer): RefusalStatus {
    this.update(peer);
    return {
      full_nodes: namesOf(this.#full),
      full_causes: this.#full,
      refused_keys: this.#keys,
      has_more_refused_keys: this.#hasMore,
    };
  }

  #logDisks(full: FullNode[], own: number): void {
    const has = (nodes: FullNode[], node: number) => nodes.some(({ id }) => id === node);
    const added = full.filter(({ id, cause, deleting_helps }) => {
      const old = this.#full.find((one) => one.id === id);
      return cause !== old?.cause || (old.deleting_helps && !deleting_helps);
    });
    if (added.length > 0) this.#log(fullText(namesOf(added), full));
    // Another node may have stopped reporting because it is down.
    if (has(this.#full, own) && !has(full, own)) this.#log('the node has room again');
  }

  #logKeys(peer: Peer): void {
    for (const [path, at] of this.#logged) {
      if (at < Date.now() - LOG_AGAIN_MS) this.#logged.delete(path);
    }
    for (const key of this.#keys) {
      if (this.#logged.has(key.path) || this.#logged.size >= LOGGED_MAX) continue;
      this.#logged.set(key.path, Date.now());
      this.#log(`${refusedText(key)}. ${mergeAdvice(peer.status(), key.path)}`);
    }
  }
}

const namesOf = (nodes: FullNode[]): string[] => nodes.map(({ name }) => name).sort();

function readable({ key, nodes }: { key: Uint8Array; nodes: string[] }): RefusedKey {
  const decoder = new TextDecoder('utf-8', { fatal: false, ignoreBOM: true });
  return { key: decoder.decode(key), path: keyPath(key), nodes };
}

/** Adds advice to a reply that has just been pumped or has timed out, if replicas have refused its write. */
export function withAdvice(peer: Peer, reply: Reply): Reply {
  const refusal = reply.outcome === 'failed' && peer.writeRefusal(reply.request);
  if (!refusal) return reply;
  const cause =
    refusal.kind === 'full-disks'
      ? fullText(refusal.nodes, peer.refusals().full)
      : `${refusedText(readable(refusal))}. ${mergeAdvice(peer.status(), keyPath(refusal.key))}`;
  const outcome = reply.definite ? 'no replica' : 'too few replicas';
  return { ...reply, error: `${outcome} stored the write: ${cause}` };
}
