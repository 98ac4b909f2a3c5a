/**
 * How a beat passes on the screen: each of its messages takes a second at least, and silence is
 * short however long it was. It decides when things are drawn and never what happens.
 */

/** A part of a beat, at one pace. */
export interface Leg {
  /** Virtual time at its end. */
  to: number;
  /** Real time that it takes. */
  takes: number;
  /** Virtual milliseconds in which no message of the beat was on its way; else 0. */
  silence: number;
}

const MESSAGE_MS = 1000;
const SILENCE_MS = 500;
/** A shorter silence is none to the eye: a disk, a clock. */
const NOTED_MS = 15;
const HARDLY_MS = 80;

/** `messages` are pairs: when a message was sent and when it ended. */
export function legsOf(from: number, to: number, messages: readonly (readonly number[])[]): Leg[] {
  const times = [...messages.flat(), to].filter((ms) => ms > from && ms <= to);
  const ends = [...new Set(times)].sort((a, b) => a - b);
  let start = from;
  return ends.map((end) => {
    const length = end - start;
    const shares = messages
      .filter(([sent = 0, ended = 0]) => sent < end && ended > start)
      .map(([sent = 0, ended = 0]) => length / (ended - sent));
    start = end;
    if (shares.length) return { to: end, takes: MESSAGE_MS * Math.max(...shares), silence: 0 };
    const isNoted = length > NOTED_MS;
    return { to: end, takes: isNoted ? SILENCE_MS : HARDLY_MS, silence: isNoted ? length : 0 };
  });
}

/** Goes through the legs as real time passes. */
export class Course {
  #legs: readonly Leg[];
  #from: number;
  #leg = 0;
  /** Real time spent in this leg. */
  #spent = 0;

  constructor(from: number, legs: readonly Leg[]) {
    this.#from = from;
    this.#legs = legs;
  }

  get isOver(): boolean {
    return this.#leg >= this.#legs.length;
  }

  /** How long the silence is that passes now. */
  get silence(): number {
    return this.#legs[this.#leg]?.silence ?? 0;
  }

  /** Virtual time after so much more real time. */
  after(realMs: number): number {
    let left = realMs;
    for (let leg = this.#legs[this.#leg]; leg; leg = this.#legs[this.#leg]) {
      if (this.#spent + left < leg.takes) {
        this.#spent += left;
        return this.#from + (leg.to - this.#from) * (this.#spent / leg.takes);
      }
      left -= leg.takes - this.#spent;
      this.#spent = 0;
      this.#from = leg.to;
      this.#leg += 1;
    }
    return this.#from;
  }
}
