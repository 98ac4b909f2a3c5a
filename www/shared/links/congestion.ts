/**
 * Tells a link that is carrying a large packet from one that is broken. Both are silent, because a
 * socket delivers only whole messages.
 *
 *   sender                      receiver
 *     │── notice ───────────────▶│
 *     │── packet ─────── … ──    │
 *     │◀──────────────── waiting ─│   repeated until the packet has arrived
 */

/** No hello, packet or envelope starts with this byte. */
const TAG = 7;
/** The second byte is the packet's size in units. A size of 0 means "waiting". */
const WAITING = Uint8Array.of(TAG, 0);
/** The slowest link that is expected carries one unit in one tick. */
const UNIT_BYTES = 8 << 10;
const TICK_MS = 250;
const ANNOUNCED_BYTES_MIN = 4 * UNIT_BYTES;
/** How long a link counts as congested after the last sign of it. */
const LINGER_MS = 1_000;

export class Congestion {
  readonly #send: (bytes: Uint8Array) => void;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #until = 0;

  constructor(send: (bytes: Uint8Array) => void) {
    this.#send = send;
  }

  /** Whether a large packet is holding up the link in either direction, or has just done so. */
  get isCongested(): boolean {
    return Date.now() < this.#until;
  }

  /** Sends a notice if the message that is about to be sent is large. */
  announce({ length }: Uint8Array): void {
    if (length < ANNOUNCED_BYTES_MIN) return;
    this.#send(Uint8Array.of(TAG, Math.ceil(length / UNIT_BYTES)));
  }

  /** Takes every message that arrives. Returns whether it was one of the two above. */
  receive(message: Uint8Array): boolean {
    this.stop();
    if (message.length !== WAITING.length || message[0] !== TAG) return false;
    if (message[1]) this.#wait(message[1]);
    else this.#until = Date.now() + LINGER_MS;
    return true;
  }

  stop(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
  }

  /** The wait is limited, because the link may break within the packet. */
  #wait(ticks: number): void {
    this.#timer = setTimeout(() => {
      this.#until = Date.now() + LINGER_MS;
      this.#send(WAITING);
      if (ticks > 1) this.#wait(ticks - 1);
    }, TICK_MS);
  }
}
