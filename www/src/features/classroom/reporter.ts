/** A participant's outbox: reports each request on the real ring until the presenter has it. */

import type { Did } from '../../../shared/room-texts';
import type { CartOp } from '../../state/classroom';

const OUTBOX_MAX = 500;
/** A message has at most 4,096 characters, and JSON may need six for one. */
const LINE_CHARS_MAX = 3600;
const CLIPPED_CHARS = 280;

export interface Report extends Omit<Did, 'age_ms'> {
  id: string;
  /** By this device's clock. */
  started: number;
}

export class Reporter {
  /** Oldest first. */
  readonly outbox: Report[];
  /** Distinguishes the requests of this page load, whose names start at p1 and g1 again. */
  readonly #incarnation = Math.random().toString(36).slice(2, 6);
  #seen = new Set<string>();

  /** `stored` is the outbox from before a reload. Its pending requests will get no response. */
  constructor(stored: Report[] = []) {
    this.outbox = stored.map((one) =>
      one.outcome === 'pending' ? { ...one, outcome: 'timeout' } : one,
    );
  }

  /** Takes the node's recent requests, newest first. Returns true if the outbox changed. */
  observe(ops: readonly CartOp[], now: number): boolean {
    let isChanged = false;
    for (const op of [...ops].reverse()) {
      const { outcome, latency_ms } = op;
      const id = this.#idOf(op.id);
      if (!this.#seen.has(op.id) && this.outbox.length < OUTBOX_MAX) {
        const started = now - (latency_ms ?? 0);
        this.outbox.push({ id, started, line: this.#lineOf(op), outcome, latency_ms });
        isChanged = true;
      }
      const pending = this.outbox.find((one) => one.id === id && one.outcome === 'pending');
      if (!pending || outcome === 'pending') continue;
      Object.assign(pending, { outcome, latency_ms });
      isChanged = true;
    }
    this.#seen = new Set(ops.map(({ id }) => id));
    return isChanged;
  }

  /** The message to send or repeat. Reports leave one at a time, so they arrive in order. */
  next(now: number): Did | null {
    const [first] = this.outbox;
    if (!first || first.outcome === 'pending') return null;
    const { started, ...did } = first;
    return { ...did, age_ms: Math.max(0, now - started) };
  }

  acknowledge(id: string): void {
    if (this.outbox[0]?.id === id) this.outbox.shift();
  }

  #idOf = (name: string): string => `${name}.${this.#incarnation}`;

  #lineOf({ kind, key, value, context, item }: CartOp): Did['line'] {
    const isLong = JSON.stringify([key, value]).length > LINE_CHARS_MAX;
    const clip = (text: string) =>
      isLong && text.length > CLIPPED_CHARS
        ? `${text.slice(0, CLIPPED_CHARS).replace(/\p{Cs}$/u, '')}…`
        : text;
    const written = kind === 'put' && { value: clip(value ?? '') };
    const basedOn = context && { context: this.#idOf(context) };
    return { [kind]: { key: clip(key), ...written, ...basedOn, ...(item && { item }) } };
  }
}
