/** Decides whose heartbeats real nodes record: a followed node's, and those that may soon stop. */

import type { Reports } from '../../engine/peer/reports';
import type { Faults } from '../../state/shop/gossip';
import { GossipLog } from './gossip-log';
import type { GossipRecording } from './gossip-recording';

/** A log goes on this long after its node's failure, or after the last offer to kill it. */
const WANTED_MS = 15_000;
const LOGS_MAX = 8;

interface Entry {
  log: GossipLog;
  wantedAt: number;
}

export class GossipLogs {
  readonly #entries = new Map<number, Entry>();
  #followed: GossipLog | undefined;

  constructor(private readonly live: { readonly reports: Reports | null }) {}

  /** Records a node's heartbeats, because the visitor may kill it at any moment. */
  expectKill(node: number): void {
    this.#want(node);
    this.#listen();
  }

  /** Call it when the faults have changed. */
  onFaults({ down }: Faults): void {
    for (const [node, { log }] of [...this.#entries]) {
      const isDown = node in down;
      if (isDown !== log.isDown) this.#want(node);
      log.setDown(isDown);
    }
    this.#listen();
  }

  /** Call it when the nodes have reported. */
  onReported(): void {
    this.#listen();
  }

  /** Returns whether a node's heartbeats have been recorded. */
  has(node: number): boolean {
    return this.#entries.has(node);
  }

  /** Returns a recording that begins with what the nodes have recorded so far. */
  follow(node: number, faults: Faults[]): GossipRecording {
    this.#followed?.close();
    this.#followed = this.#want(node);
    const recording = this.#followed.open(faults);
    this.#followed.setDown(node in (faults.at(-1)?.down ?? {}));
    this.live.reports?.listenToGossip(this.#followed);
    this.#listen();
    return recording;
  }

  release(): void {
    if (this.#followed) this.#want(this.#followed.about).close();
    this.#followed = undefined;
    this.live.reports?.listenToGossip(undefined);
    this.#listen();
  }

  #want(node: number): GossipLog {
    const log = this.#entries.get(node)?.log ?? new GossipLog(node);
    this.#entries.delete(node);
    this.#entries.set(node, { log, wantedAt: performance.now() });
    const oldest = [...this.#entries.keys()].find((it) => it !== this.#followed?.about);
    if (oldest !== undefined && this.#entries.size > LOGS_MAX) this.#entries.delete(oldest);
    return log;
  }

  /** The last heartbeat of a node that has just stopped is still spreading, so it comes first. */
  #listen(): void {
    const wanted = [...this.#entries.values()]
      .filter(({ log }) => log !== this.#followed)
      .filter(({ wantedAt }) => performance.now() < wantedAt + WANTED_MS)
      .map(({ log }) => log)
      .reverse()
      .sort((a, b) => Number(b.isDown) - Number(a.isDown));
    this.live.reports?.recordGossip(wanted);
  }
}
