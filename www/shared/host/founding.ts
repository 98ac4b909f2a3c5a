/**
 * Decides when a server's node founds a ring.
 *
 * A node without a ring cannot tell a first start from the loss of its disk, and a second founding
 * would report stored keys as missing. So it founds a ring by itself only with a secret that it has
 * just generated, which no ring can have. Otherwise it waits for a member, or for `ring init`.
 */

import { REDIAL_MS_MAX } from '../links/dialler.ts';
import type { Peer } from '../peer.ts';
import { sleep } from '../sleep.ts';
import { type NodeZones, zonesOfNodes } from '../zones.ts';

export interface FoundingOptions {
  /** Whether the node was given a node to join through. Then it never founds a ring. */
  hasSeeds: boolean;
  /** Whether this start has generated the secret. */
  isSecretNew: boolean;
  /** The ring's first members, including this node. Without them, it founds the ring alone. */
  founders?: string[];
  zones?: NodeZones;
  /** Whether a founder has a ring, although it may be unable to connect. Rejects if unknown. */
  isFoundedElsewhere?(): Promise<boolean>;
}

/** What `Founding` needs of the node's host. */
export interface FoundingHost {
  /** Calls the node and schedules its next turn. */
  call<T>(work: (peer: Peer) => T): T;
  unavailable(reason: string): Error;
  /** Returns the nodes to which there is a link. */
  connected(): number[];
  log(line: string): void;
}

/** The outcome of `ring init`. */
export type InitResult = { isFounded: boolean } | { refusal: string };

/** Long enough for the members of an existing ring to dial the node again. */
export const MEMBER_WAIT_MS = REDIAL_MS_MAX + 2_000;
const DURABLE_MS = 5_000;
const POLL_MS = 20;

/** Says what to do about nodes that have no ring. */
export const foundingAdvice = (where = ''): string =>
  `If this is a new ring, run \`ring init\` once${where}. If the ring has existed, start its ` +
  'surviving nodes instead';

export class Founding {
  readonly #host: FoundingHost;
  /** Absent for a worker, whose page decides. */
  readonly #options: FoundingOptions | undefined;

  constructor(host: FoundingHost, options: FoundingOptions | undefined) {
    this.#host = host;
    this.#options = options;
  }

  /** Founds the ring if the node may do so by itself. Call it before the node's first turn. */
  onStart(peer: Peer): void {
    if (this.#options?.isSecretNew && !this.#options.hasSeeds) this.#found(peer);
  }

  /** Whether this is a server's node, and neither it nor any node that it reaches has a ring. */
  isWaiting(peer: Peer): boolean {
    if (!this.#options || peer.hasRing() || peer.zoneError()) return false;
    return !this.#options.hasSeeds || this.#host.connected().length > 0;
  }

  /** Returns the sentences to append to a waiting node's error, and otherwise an empty text. */
  advice(peer: Peer): string {
    if (!this.isWaiting(peer)) return '';
    const conflict = conflictOf(peer);
    if (conflict) return `. ${conflict}`;
    const where = this.#options?.hasSeeds ? ', on the node without --join' : '';
    return `. No node that it reaches has a ring. ${foundingAdvice(where)}`;
  }

  /** Founds the ring, unless the node has one or learns of one within `waitMs`. */
  async init(waitMs: number): Promise<InitResult> {
    const { call, log } = this.#host;
    if (!this.#options || this.#options.hasSeeds) {
      return { refusal: 'the node was started with --join; ask one that was started without it' };
    }
    if (await this.#pollFor((peer) => peer.hasRing(), waitMs)) return { isFounded: false };
    if (await this.#options.isFoundedElsewhere?.()) return { isFounded: false };
    const result = call((peer): InitResult => {
      if (peer.hasRing()) return { isFounded: false };
      const conflict = conflictOf(peer);
      if (conflict) return { refusal: `${conflict}. That node may have the ring` };
      this.#found(peer);
      return { isFounded: true };
    });
    if ('refusal' in result || !result.isFounded) return result;
    await this.#waitUntilDurable();
    log('founded the ring');
    return result;
  }

  #found(peer: Peer): void {
    const { founders = [], zones } = this.#options ?? {};
    peer.found(founders, zonesOfNodes(founders, zones));
  }

  async #waitUntilDurable(): Promise<void> {
    const mark = this.#host.call((peer) => peer.commitMark());
    if (await this.#pollFor((peer) => peer.isDurable(mark), DURABLE_MS)) return;
    throw this.#host.unavailable('the disk has not stored the new ring; check it, and try again');
  }

  /** Returns whether the condition comes to hold within this time. Rejects if the node stops. */
  async #pollFor(condition: (peer: Peer) => boolean, ms: number): Promise<boolean> {
    const deadline = Date.now() + ms;
    while (!this.#host.call(condition)) {
      if (Date.now() >= deadline) return false;
      await sleep(POLL_MS);
    }
    return true;
  }
}

/** Describes a node that has the secret, but other settings or an incompatible release. */
function conflictOf(peer: Peer): string | undefined {
  const [conflict] = peer.conflicts();
  return conflict && `${conflict.name} cannot connect: ${conflict.reason}`;
}
