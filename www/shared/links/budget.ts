/**
 * How much may be on its way over one link. Some runtimes do not tell what waits in a socket, so
 * the other side is asked for a sign of life after some bytes: its answer says that they have
 * arrived.
 */

export class Budget {
  readonly #bytesMax: number;
  #sent = 0;
  /** As far as is known. */
  #arrived = 0;
  #questions = 0;
  #answers = 0;
  /** The question that is to tell that so many bytes have arrived. */
  #mark: { question: number; sent: number } | null = null;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Whether there is room for so many more bytes, which then count as sent. */
  take(bytes: number): boolean {
    if (this.#sent + bytes - this.#arrived > this.#bytesMax) return false;
    this.#sent += bytes;
    return true;
  }

  /** Whether it is time to ask for a sign of life. */
  wantsSign(): boolean {
    return this.#mark === null && this.#sent - this.#arrived > this.#bytesMax / 4;
  }

  /** Whether every question has its answer: one that comes late answers an earlier question. */
  get isAnswered(): boolean {
    return this.#answers >= this.#questions;
  }

  /** The other side is asked, for whatever reason. */
  onQuestion(): void {
    this.#questions += 1;
    this.#mark ??= { question: this.#questions, sent: this.#sent };
  }

  onAnswer(): void {
    this.#answers += 1;
    if (this.#mark === null || this.#answers < this.#mark.question) return;
    this.#arrived = this.#mark.sent;
    this.#mark = null;
  }
}
