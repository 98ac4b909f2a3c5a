// Virtual time, seeded randomness, and the threads of control that share them.
//
// Every timer belongs to the thread that set it. Threads affect each other only through timers, and
// the clock drains the microtasks after each, so `current` is right in promise callbacks too.

import { createClock } from '@sinonjs/fake-timers';
import { Rng } from '../../www/shared/rng';

const EPOCH = Date.UTC(2007, 9, 14);

export class Scheduler {
  clock = createClock(EPOCH, Infinity);
  /** The thread whose code is running. */
  current = null;
  /** The same, but null once the test itself has the control again. */
  running = null;
  /** What the product has thrown or the checks have found. The first entry fails the run. */
  violations = [];
  threads = new Set();

  constructor(seed) {
    this.rng = new Rng(String(seed));
  }

  get now() {
    return this.clock.now - EPOCH;
  }

  /** What `performance.now` returns in a thread whose clock has never stopped. */
  realNow = () => this.now + 1;

  /** Returns replacements for the platform's clocks and sources of randomness. */
  globals() {
    const { clock, rng } = this;
    const getRandomValues = (array) => {
      const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
      for (let i = 0; i < bytes.length; i++) bytes[i] = rng.below(256);
      return array;
    };
    const random = () => rng.below(2 ** 32) / 2 ** 32;
    return [
      [
        globalThis,
        'setTimeout',
        (work, ms, ...args) => this.current.after(ms, () => work(...args)),
      ],
      [globalThis, 'clearTimeout', (timer) => timer?.cancel()],
      [globalThis, 'setInterval', (work, ms) => this.current.every(ms, work)],
      [globalThis, 'clearInterval', (timer) => timer?.cancel()],
      [Date, 'now', () => clock.now],
      [performance, 'now', () => this.running?.clock?.now() ?? this.realNow()],
      [crypto, 'getRandomValues', getRandomValues],
      [Math, 'random', random],
    ];
  }

  fail(message) {
    this.violations.push(`at ${this.now} ms: ${message}`);
  }

  async pass(ms) {
    await this.clock.tickAsync(ms);
    this.running = null;
    if (this.violations.length > 0) throw new Error(this.violations[0]);
  }

  /** Lets time pass until `isDone` holds, or `limitMs` is over. Returns whether it holds. */
  async until(isDone, limitMs, stepMs = 50) {
    for (const end = this.now + limitMs; !isDone(); await this.pass(stepMs)) {
      if (this.now >= end) return false;
    }
    return true;
  }

  /** Lets time pass until the promise settles. Returns `{ value }`, `{ error }` or `{}`. */
  async settle(promise, limitMs = 30_000) {
    let result;
    promise.then(
      (value) => (result = { value }),
      (error) => (result = { error }),
    );
    await this.until(() => result, limitMs, 10);
    return result ?? {};
  }
}

/** A process, a worker or a page. It can be paused, and it can end without a word. */
export class Thread {
  isEnded = false;
  isPaused = false;
  timers = 0;
  /** A worker has a clock of its own, which a hold stops. */
  clock = null;
  /** What happens when the thread ends. Its sockets and channels are closed after that. */
  cleanups = new Set();
  endpoints = new Set();
  #backlog = [];

  constructor(scheduler, name) {
    this.scheduler = scheduler;
    this.name = name;
    scheduler.threads.add(this);
  }

  after(ms, work) {
    const { clock } = this.scheduler;
    let isPending = true;
    const settle = () => {
      this.timers -= Number(isPending);
      isPending = false;
    };
    const fire = () => {
      if (this.isPaused) return this.#backlog.push(fire);
      if (!isPending || this.isEnded) return;
      settle();
      this.#enter(work);
    };
    const id = clock.setTimeout(
      () => (this.#backlog.length ? this.#backlog.push(fire) : fire()),
      ms,
    );
    this.timers += 1;
    return {
      cancel() {
        settle();
        clock.clearTimeout(id);
      },
    };
  }

  every(ms, work) {
    const repeat = () => {
      timer = this.after(ms, repeat);
      work();
    };
    let timer = this.after(ms, repeat);
    return { cancel: () => timer.cancel() };
  }

  /** Runs `work` in this thread. The promise never settles if the thread ends first. */
  run(work) {
    return new Promise((resolve) => this.after(0, () => resolve((async () => work())())));
  }

  pause() {
    this.isPaused = true;
  }

  /** Runs what became due during the pause, in order, with the microtasks of each in between. */
  resume() {
    this.isPaused = false;
    const { clock } = this.scheduler;
    const next = () => {
      if (this.isPaused || this.#backlog.length === 0) return;
      this.#backlog.shift()();
      clock.setImmediate(next);
    };
    clock.setImmediate(next);
  }

  end() {
    if (this.isEnded) return;
    this.isEnded = true;
    const { current, running } = this.scheduler;
    for (const cleanup of this.cleanups) this.#enter(cleanup);
    for (const endpoint of this.endpoints) this.#enter(() => endpoint.release());
    Object.assign(this.scheduler, { current, running });
    this.scheduler.threads.delete(this);
  }

  #enter(work) {
    Object.assign(this.scheduler, { current: this, running: this });
    try {
      work();
    } catch (error) {
      this.scheduler.fail(`${this.name} threw ${error.stack}`);
    }
  }
}
