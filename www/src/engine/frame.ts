/**
 * Reads the engine's frame in place: one Float64Array per animation frame, no object per message.
 *
 *   header (16) · nodes (8 each) · messages in flight (8 each) · lost ones (8 each)
 */

import { FrameHead, FrameLost, FrameMessage, FrameNode } from '../../pkg/frame.js';
import * as Kind from '../../pkg/kinds.js';

export const HEADER = 16;
export const STRIDE = 8;

export const LAYOUT = 1;

/** The requests of workloads, and of `fill` and `reads`, have this number or a higher one. */
export const FIRST_LOAD_OP = 2 ** 24;

export class FrameView {
  #data: Float64Array = new Float64Array(HEADER);

  /** Takes the next frame. A layout this page does not know is refused, not misread. */
  take(data: Float64Array): void {
    const layout = data[FrameHead.Layout];
    if (layout !== LAYOUT) throw new Error(`frame layout ${layout}: this page reads ${LAYOUT}`);
    this.#data = data;
  }

  /** Another array for each frame, so that who has seen this one knows it. */
  get data(): Float64Array {
    return this.#data;
  }

  #at(index: number): number {
    return this.#data[index] ?? 0;
  }

  get now(): number {
    return this.#at(FrameHead.Now);
  }
  get handled(): number {
    return this.#at(FrameHead.Handled);
  }
  get nextEvent(): number {
    return this.#at(FrameHead.NextEvent);
  }
  get nodes(): number {
    return this.#at(FrameHead.Nodes);
  }
  get messages(): number {
    return this.#at(FrameHead.Messages);
  }
  get inFlight(): number {
    return this.#at(FrameHead.InFlight);
  }
  get digest(): string {
    const hex = (word: number) => word.toString(16).padStart(8, '0');
    return hex(this.#at(FrameHead.DigestHigh)) + hex(this.#at(FrameHead.DigestLow));
  }
  get revision(): number {
    return this.#at(FrameHead.Revision);
  }
  get nextAt(): number {
    return this.#at(FrameHead.NextAt);
  }
  get until(): number {
    return this.#at(FrameHead.Until);
  }
  get lost(): number {
    return this.#at(FrameHead.Lost);
  }
  get cuts(): number {
    return this.#at(FrameHead.Cuts);
  }
  /** Somebody holds this message: it stands still. The last of those in flight are held. */
  isHeld(i: number): boolean {
    return i >= this.messages - this.#at(FrameHead.Held);
  }

  #node(i: number, field: number): number {
    return this.#at(HEADER + i * STRIDE + field);
  }
  /** All that is told of a node. */
  nodeData(i: number): Float64Array {
    const from = HEADER + i * STRIDE;
    return this.#data.subarray(from, from + STRIDE);
  }
  nodeState(i: number): number {
    return this.#node(i, FrameNode.State);
  }
  nodeSlow(i: number): number {
    return this.#node(i, FrameNode.Slow);
  }
  nodeKeys(i: number): number {
    return this.#node(i, FrameNode.Keys);
  }
  nodeHints(i: number): number {
    return this.#node(i, FrameNode.Hints);
  }
  /** Inputs that wait for it, or for it to be done with the one before. */
  nodeQueue(i: number): number {
    return this.#node(i, FrameNode.Queue);
  }
  /** 0 well, 1 lost, 2 full, 3 failing, 4 slow. */
  nodeDisk(i: number): number {
    return this.#node(i, FrameNode.Disk);
  }
  /** By how many milliseconds its wall clock is ahead. */
  nodeSkew(i: number): number {
    return this.#node(i, FrameNode.Skew);
  }
  nodeDiskLost(i: number): boolean {
    return this.nodeDisk(i) === 1;
  }

  #message(i: number, field: number): number {
    return this.#at(HEADER + (this.nodes + i) * STRIDE + field);
  }
  id(i: number): number {
    return this.#message(i, FrameMessage.Id);
  }
  from(i: number): number {
    return this.#message(i, FrameMessage.From);
  }
  to(i: number): number {
    return this.#message(i, FrameMessage.To);
  }
  kind(i: number): number {
    return this.#message(i, FrameMessage.Kind);
  }
  sent(i: number): number {
    return this.#message(i, FrameMessage.Sent);
  }
  arrives(i: number): number {
    return this.#message(i, FrameMessage.Arrives);
  }
  letter(i: number): number {
    return this.#message(i, FrameMessage.Letter);
  }
  op(i: number): number {
    return this.#message(i, FrameMessage.Op);
  }
  /** How much of its way it has behind it, from 0 to 1. */
  part(i: number): number {
    const whole = this.arrives(i) - this.sent(i);
    return whole > 0 ? Math.max(0, Math.min(1, (this.now - this.sent(i)) / whole)) : 1;
  }

  #dead(i: number, field: number): number {
    return this.#at(HEADER + (this.nodes + this.messages + i) * STRIDE + field);
  }
  lostId(i: number): number {
    return this.#dead(i, FrameLost.Id);
  }
  lostFrom(i: number): number {
    return this.#dead(i, FrameLost.From);
  }
  lostTo(i: number): number {
    return this.#dead(i, FrameLost.To);
  }
  lostKind(i: number): number {
    return this.#dead(i, FrameLost.Kind);
  }
  lostSent(i: number): number {
    return this.#dead(i, FrameLost.Sent);
  }
  lostDied(i: number): number {
    return this.#dead(i, FrameLost.Died);
  }
  lostFraction(i: number): number {
    return this.#dead(i, FrameLost.Fraction);
  }
  /** How much of the whole way it has behind it, up to where it ends. */
  lostPart(i: number): number {
    const whole = this.lostDied(i) - this.lostSent(i);
    const part = whole > 0 ? (this.now - this.lostSent(i)) / whole : 1;
    return this.lostFraction(i) * Math.max(0, Math.min(1, part));
  }
  lostReason(i: number): number {
    return this.#dead(i, FrameLost.Reason);
  }
}

/** Gossip and probes. */
export const isGossip = (kind: number): boolean =>
  kind >= Kind.GossipDigest && kind <= Kind.Compare;

/** Gossip, probes and anti-entropy, which go on at all times. */
export const isBackground = (kind: number): boolean => isGossip(kind) || kind >= Kind.CompareAnswer;

/** Not a kind of the engine's: the legend's row for whatever was lost. */
export const LOST_KIND = 99;

/** Read repair, handoff, a transfer, or a record that anti-entropy sends. */
export const isRestoring = (kind: number): boolean =>
  [Kind.ReadRepair, Kind.Handoff, Kind.Transfer, Kind.Mend].includes(kind);
