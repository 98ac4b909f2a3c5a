/** A node's part in health checks: it runs them for its operator, and responds to their probes. */

import type { RingCheck } from '../generated/api.ts';
import { runCheck, type SendProbe } from '../observer/health-check.ts';
import type { Peer } from '../peer.ts';

export interface ChecksHost {
  /** Calls the node and schedules its next turn. */
  call<T>(work: (peer: Peer) => T): T;
  unavailable(reason: string): Error;
  /** Says for how long the disk has not responded, if that is too long. */
  stall(): string | null;
  sendProbe: SendProbe;
}

/** The checks that one node runs at a time. */
const CHECKS_MAX = 8;
/** A check starts again if a node restarts or changes its view, but only this often in all. */
const ATTEMPTS_MAX = 3;

export class Checks {
  readonly #host: ChecksHost;
  /** Responses that wait for the disk, oldest first. The agent limits their number. */
  readonly #held: { mark: number; release(): void; reject(error: Error): void }[] = [];
  #running = 0;

  constructor(host: ChecksHost) {
    this.#host = host;
  }

  get isBusy(): boolean {
    return this.#running + this.#held.length > 0;
  }

  /** Checks the whole ring. Rejects if this node cannot do that. */
  async run(): Promise<RingCheck> {
    const { call, sendProbe, unavailable } = this.#host;
    if (this.#running >= CHECKS_MAX) throw unavailable('the node is running too many checks');
    for (let attempt = 1; ; attempt++) {
      const check = call((peer) => peer.newCheck());
      this.#running += 1;
      try {
        await runCheck(check, sendProbe);
        const result = check.result();
        if (result.members === 0) throw unavailable(result.problem ?? '');
        const isFinal = result.status !== 'unknown' || !check.hasChanged();
        if (isFinal || attempt === ATTEMPTS_MAX) return result;
      } finally {
        this.#running -= 1;
        check.free();
      }
    }
  }

  /** The node's hashes describe its memory, so a response waits until that is on the disk. */
  respond(probe: string): Promise<string> {
    return new Promise((resolve, reject) => {
      const stall = this.#host.stall();
      if (stall) throw new Error(stall);
      this.#host.call((peer) => {
        const response = peer.probe(probe);
        this.#held.push({ mark: peer.commitMark(), release: () => resolve(response), reject });
      });
    });
  }

  /** Call it after each turn of the node. */
  release(peer: Peer): void {
    while (this.#held[0] && peer.isDurable(this.#held[0].mark)) this.#held.shift()?.release();
  }

  /** Fails the responses that wait, because the node has stopped or its disk has stalled. */
  abort(reason: string): void {
    for (const { reject } of this.#held.splice(0)) reject(new Error(reason));
  }
}
