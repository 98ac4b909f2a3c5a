/** Follows the ring's full disks and refused keys, logs them, and explains failed writes by them. */

import type { FullNode } from '../generated/api.ts';
import type { Peer, Reply } from '../peer.ts';
import { fullText, keyPath, mergeAdvice, type RefusedKey, refusedText } from '../refusal-text.ts';

/** The part of a node's status that says what the nodes of its ring refuse. */
export interface RefusalStatus {
  full_nodes: string[];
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
    const decoder = new TextDecoder('utf-8', { fatal: false, ignoreBOM: true });
    this.#keys = keys.map(({ key, nodes }) => ({
      key: decoder.decode(key),
      path: keyPath(key),
      nodes,
    }));
    this.#logKeys(peer);
  }

  status(peer: Peer): RefusalStatus {
    this.update(peer);
    return {
      full_nodes: namesOf(this.#full),
      refused_keys: this.#keys,
      has_more_refused_keys: this.#hasMore,
    };
  }

  /** Names the cause of a write's failure, if replicas of its key are known to refuse it. */
  explain(peer: Peer, key: Uint8Array, reply: Reply): Reply {
    if (reply.reason !== 'timeout' && reply.reason !== 'disk full') return reply;
    this.update(peer);
    const isOwn = ({ id }: FullNode) => id === peer.node();
    if (reply.definite && this.#full.some(isOwn)) return reply;
    const replicas = Array.from(peer.replicasOf(key));
    const full = namesOf(this.#full.filter((one) => isOwn(one) || replicas.includes(one.id)));
    const outcome = reply.definite ? 'no replica' : 'too few replicas';
    const failure = (cause: string) => `${outcome} stored the write: ${cause}`;
    if (full.length > 0) return { ...reply, reason: 'disk full', error: failure(fullText(full)) };
    const path = keyPath(key);
    const refused = this.#keys.find((one) => one.path === path);
    if (!refused) return reply;
    const cause = `${refusedText(refused)}. ${mergeAdvice(peer.status(), path)}`;
    return { ...reply, reason: 'too many siblings', error: failure(cause) };
  }

  #logDisks(full: FullNode[], own: number): void {
    const has = (nodes: FullNode[], node: number) => nodes.some(({ id }) => id === node);
    const added = full.filter(({ id }) => !has(this.#full, id));
    if (added.length > 0) this.#log(fullText(namesOf(added)));
    // Another node may have stopped reporting because it is down.
    if (has(this.#full, own) && !has(full, own)) this.#log('the disk has room again');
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
