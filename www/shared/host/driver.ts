/**
 * The event loop of a real node, in a tab or on a server.
 *
 * A `Peer` does no I/O. After any input its owner calls `schedule`, and in the next turn the driver
 * appends to the journal, sends packets, delivers replies and sets the timer. Inputs that arrive
 * before a turn share one append (group commit), and at most one append is in flight.
 */

import type { Append, Dial, Peer, Pumped, Reply } from '../peer.ts';
import { REAL_TIME, type Timers } from './clock.ts';

export type DrivenPeer = Pick<
  Peer,
  'journalKept' | 'pump' | 'wake' | 'durable' | 'disk' | 'suspendWrites' | 'join' | 'isMember'
>;

/** How often an append that has found no room is repeated. */
const RETRY_MS = 1_000;

export interface JournalWriter {
  /** The bytes are durable on return, or when the promise resolves. `replace` drops older ones. */
  append(bytes: Uint8Array, replace: boolean): void | Promise<void>;
  /** Whether further appends may run out of space. */
  isFull?(): boolean;
  /** Whether an append was rejected with this error for lack of space, and may be repeated. */
  isOutOfSpace?(error: unknown): boolean;
}

export interface Transport {
  /** Passes buffered packets to the node at the start of a turn. */
  take?(): void;
  send(to: number, packet: Uint8Array): void;
  /** Sends buffered packets at the end of a turn. */
  flush?(): void;
  /** Keeps connections to these members. The array is the same object until they change. */
  dial(members: readonly Dial[]): void;
}

export interface DriverOptions {
  peer: DrivenPeer;
  journal: JournalWriter;
  transport: Transport;
  /** The timers of the node's clock, if that can stop. */
  clock?: Timers;
  /** The connected nodes to join through while the node is not a member. */
  seeds(): readonly number[];
  /** How long to wait for one seed before trying the next. */
  joinRetryMs: number;
  /** Runs `turn` after pending network input, so that no reply that has arrived times out. */
  defer(turn: () => void): void;
  onReply(reply: Reply): void;
  afterTurn(): void;
  /** An append that takes longer has stalled. */
  stallMs: number;
  /** The append in flight has stalled, or has ended after that. */
  onStall(isStalled: boolean): void;
  /** An append has found no room. The node serves only reads until it succeeds. */
  onOutOfSpace(error: unknown): void;
  /** An append failed or the module trapped. The driver has stopped; discard the `Peer`. */
  onFailure(error: unknown): void;
}

export class Driver {
  readonly #options: DriverOptions;
  #cancelWakeUp: (() => void) | null = null;
  #joinTimer: ReturnType<typeof setTimeout> | null = null;
  /** Watches the append in flight, or waits to repeat one. */
  #appendTimer: ReturnType<typeof setTimeout> | null = null;
  #joinAttempts = 0;
  #appending: Promise<void> | null = null;
  #isScheduled = false;
  #isTimerDue = true;
  #isStopped = false;
  #isStalled = false;
  /** Absent until the first append is durable. */
  #journalBytes: number | undefined;

  constructor(options: DriverOptions) {
    this.#options = options;
  }

  get journalBytes(): number {
    return this.#journalBytes ?? this.#options.peer.journalKept();
  }

  get isAppending(): boolean {
    return this.#appending !== null;
  }

  /** Whether nothing will happen until the next input or timer. */
  get isIdle(): boolean {
    return !this.#isScheduled && !this.isAppending;
  }

  get isStalled(): boolean {
    return this.#isStalled && !this.#isStopped;
  }

  /** Runs the first turn. */
  start(): void {
    this.#guard(() => this.#turn());
  }

  /** Requests one turn, however often it is called before that turn. */
  schedule(): void {
    if (this.#isScheduled || this.#isStopped) return;
    this.#isScheduled = true;
    this.#options.defer(() => {
      this.#isScheduled = false;
      this.#guard(() => this.#turn());
    });
  }

  /** Asks `seed` to add this node to the ring, without waiting for an earlier attempt. */
  join(seed: number): void {
    if (this.#joinTimer) clearTimeout(this.#joinTimer);
    this.#joinTimer = setTimeout(() => {
      this.#joinTimer = null;
      this.schedule();
    }, this.#options.joinRetryMs);
    this.#joinAttempts += 1;
    this.#guard(() => this.#options.peer.join(seed));
    this.schedule();
  }

  /** Makes no further call to the `Peer`. Resolves when the append in flight has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelWakeUp?.();
    const timers = [this.#joinTimer, this.#appendTimer];
    for (const timer of timers) if (timer) clearTimeout(timer);
    await this.#appending;
  }

  #turn(): void {
    const { peer, transport, seeds, onReply, afterTurn } = this.#options;
    transport.take?.();
    if (this.#isTimerDue) {
      this.#isTimerDue = false;
      this.#checkDisk();
      peer.wake();
    }
    if (!this.#joinTimer && !peer.isMember()) {
      const candidates = seeds();
      const seed = candidates[this.#joinAttempts % candidates.length];
      if (seed !== undefined) this.join(seed);
    }
    let output: Pumped;
    do {
      output = peer.pump();
      // First, so that the disk works while the packets are sent.
      if (output.append) this.#append(output.append);
      for (const { to, bytes } of output.packets) transport.send(to, bytes);
      for (const reply of output.replies) onReply(reply);
      // A synchronous append releases more output at once.
    } while (output.append && !this.#appending);
    transport.dial(output.dials);
    transport.flush?.();
    this.#setTimer(output.wakeInMs);
    afterTurn();
  }

  #append(append: Append, isRepeated = false): void {
    const { peer, journal, stallMs, defer } = this.#options;
    const journalBytes = append.bytes.length + (append.replace ? 0 : this.journalBytes);
    const confirm = () => {
      this.#journalBytes = journalBytes;
      this.#checkDisk();
      peer.durable(append.batch);
    };
    const pending = journal.append(append.bytes, append.replace);
    if (!pending) {
      confirm();
      return;
    }
    const appending = pending.then(
      () => this.#endAppend(confirm),
      (error: unknown) => this.#endAppend(() => this.#suspend(append, error, isRepeated)),
    );
    this.#appending = appending;
    // A process that was paused sees its timers before the end of the append.
    const check = () => defer(() => this.#appending === appending && this.#setStalled(true));
    this.#appendTimer = setTimeout(check, stallMs);
  }

  #endAppend(then: () => void): void {
    this.#appending = null;
    if (this.#appendTimer) clearTimeout(this.#appendTimer);
    this.#guard(then);
    this.#setStalled(false);
    this.schedule();
  }

  /** Repeats a failed append later, if the node can serve reads until then. Otherwise throws. */
  #suspend(append: Append, error: unknown, isRepeated: boolean): void {
    const { peer, journal, onOutOfSpace } = this.#options;
    if (!journal.isOutOfSpace?.(error) || !peer.suspendWrites()) throw error;
    if (!isRepeated) onOutOfSpace(error);
    this.#appendTimer = setTimeout(() => this.#guard(() => this.#append(append, true)), RETRY_MS);
  }

  #setStalled(isStalled: boolean): void {
    if (isStalled === this.#isStalled || this.#isStopped) return;
    this.#isStalled = isStalled;
    this.#options.onStall(isStalled);
  }

  #checkDisk(): void {
    const { peer, journal } = this.#options;
    if (journal.isFull) peer.disk(journal.isFull());
  }

  #setTimer(ms: number | null): void {
    const { clock = REAL_TIME } = this.#options;
    this.#cancelWakeUp?.();
    if (ms === null) return;
    const expire = () => {
      this.#isTimerDue = true;
      this.schedule();
    };
    this.#cancelWakeUp = clock.after(Math.max(0, Math.ceil(ms)), expire);
  }

  #guard(work: () => void): void {
    try {
      if (!this.#isStopped) work();
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    if (this.#isStopped) return;
    void this.stop();
    this.#options.onFailure(error);
  }
}
