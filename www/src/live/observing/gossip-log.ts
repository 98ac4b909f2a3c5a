/** Keeps what real nodes report about one of them, for a picture of gossip that may open later. */

import type { Report, ReportQuery } from '../../../shared/observer/protocol';
import { type GossipListener, RECORDING_MS } from '../../engine/peer/reports';
import type { Faults } from '../../state/shop/gossip';
import { GossipRecording } from './gossip-recording';

/** For each node. A replay needs only the last few. */
const HEARTBEATS_MAX = 16;

export class GossipLog implements GossipListener {
  #isDown = false;
  #kept: GossipRecording;
  #reader: GossipRecording | undefined;
  #reportedAt = performance.now();

  constructor(readonly about: number) {
    this.#kept = new GossipRecording(about, []);
  }

  /** While the node is down, its heartbeat stands still, so the log cannot fall behind. */
  get isDown(): boolean {
    return this.#isDown;
  }

  setDown(isDown: boolean): void {
    this.#forgetIfInterrupted();
    this.#isDown = isDown;
  }

  /** Returns a recording that begins with what has been kept, and goes on until `close`. */
  open(faults: Faults[]): GossipRecording {
    this.#forgetIfInterrupted();
    this.#reader = this.#kept.copy(faults);
    return this.#reader;
  }

  close(): void {
    this.#reader = undefined;
  }

  queryFor(node: number): ReportQuery['gossip'] {
    this.#forgetIfInterrupted();
    return this.#kept.queryFor(node);
  }

  onReport(node: number, report: Report, askedAt: number): void {
    this.#reportedAt = performance.now();
    this.#reader?.onReport(node, report, askedAt);
    this.#kept.onReport(node, report, askedAt);
    this.#kept.keepHeartbeats(node, HEARTBEATS_MAX);
  }

  /** After a gap, the kept numbers would pass for the newest that the nodes had. */
  #forgetIfInterrupted(): void {
    const isInterrupted = performance.now() > this.#reportedAt + RECORDING_MS;
    if (!isInterrupted || this.#isDown || this.#reader) return;
    this.#kept = new GossipRecording(this.about, []);
    this.#reportedAt = performance.now();
  }
}
