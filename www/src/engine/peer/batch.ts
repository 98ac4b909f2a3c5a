/**
 * Joins the first messages on a channel into one post. A post costs a browser about the same
 * whatever its size, and a handshake consists of several small messages.
 *
 * In a batch, each message follows its length in four big-endian bytes.
 */

const LENGTH_BYTES = 4;
/** How long an incomplete batch waits. A node that is not a member yet introduces itself to nobody. */
export const BATCH_WAIT_MS = 20;

/** Posts the first `size` messages as one batch, and each later one by itself. */
export class BatchWriter {
  /** Null once the batch has been posted. */
  #held: Uint8Array[] | null = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly size: number,
    private readonly post: (bytes: Uint8Array) => void,
  ) {}

  send(message: Uint8Array): void {
    if (!this.#held) this.post(message);
    else if (this.#held.push(message) === this.size) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), BATCH_WAIT_MS);
  }

  /** Posts the batch now, unless it is empty or has been posted. */
  flush(): void {
    const held = this.#held;
    if (!held?.length) return;
    this.#held = null;
    clearTimeout(this.#timer);
    this.post(join(held));
  }
}

function join(messages: readonly Uint8Array[]): Uint8Array {
  const batch = new Uint8Array(messages.reduce((sum, it) => sum + LENGTH_BYTES + it.length, 0));
  const view = new DataView(batch.buffer);
  let at = 0;
  for (const message of messages) {
    view.setUint32(at, message.length);
    batch.set(message, at + LENGTH_BYTES);
    at += LENGTH_BYTES + message.length;
  }
  return batch;
}

/** Returns the messages of a batch. A truncated one is left for the link layer to reject. */
export function splitBatch(batch: Uint8Array): Uint8Array[] {
  const view = new DataView(batch.buffer, batch.byteOffset, batch.length);
  const messages: Uint8Array[] = [];
  for (let at = LENGTH_BYTES; at <= batch.length;) {
    const end = at + view.getUint32(at - LENGTH_BYTES);
    messages.push(batch.slice(at, end));
    at = end + LENGTH_BYTES;
  }
  return messages;
}
