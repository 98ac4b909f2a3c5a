/** The page's end of the worker: each call a promise, refused with the engine's own sentence. */

import type { Port } from './here';
import type { CallName, Calls, Fatal, Reply, SimRequest } from './protocol';
import type { Deed } from './report';
import { unstartedText } from './trap';

interface Waiting {
  request: unknown;
  deed: Deed;
  resolve(value: unknown): void;
  reject(error: Error): void;
}

/** Some browsers throw, and others only tell that something went wrong. */
export const NO_WORKER =
  'The worker’s own script could not be loaded. In a frame with a sandbox it never can be: open ' +
  'the page in a tab of its own.';

export class Engine {
  #worker: Port | null = null;
  #next = 1;
  #waiting = new Map<number, Waiting>();
  #dead: Error | null = null;
  /** The module has ended by itself. */
  trapped = false;
  #onFatal: (fatal: Fatal, deed: Deed) => void;
  /** Whether the page's own thread may do it instead of a worker: until something has answered. */
  #mayBeHere: boolean;
  #hasAnswered = false;

  constructor(onFatal: (fatal: Fatal, deed: Deed) => void, make: () => Worker = simWorker) {
    this.#onFatal = onFatal;
    this.#mayBeHere = make === simWorker && typeof WebAssembly !== 'undefined';
    try {
      if (typeof WebAssembly === 'undefined') throw new Error(unstartedText(null));
      this.#take(make());
    } catch (thrown) {
      if (this.#mayBeHere) {
        void this.#playHere();
        return;
      }
      const message = thrown instanceof Error ? thrown.message : String(thrown);
      this.#dead = new Error(message);
      // Not before whoever asked for this engine holds it.
      queueMicrotask(() => this.#fail({ started: false, message }));
    }
  }

  #take(worker: Port): void {
    this.#worker = worker;
    worker.onmessage = (message) => this.#heard(message.data);
    worker.onerror = (event) => {
      // A policy may refuse a worker only after it was made.
      if (this.#mayBeHere && !event.message) {
        event.preventDefault();
        void this.#playHere();
        return;
      }
      this.#fail({ started: this.#hasAnswered, message: event.message || NO_WORKER });
    };
  }

  /** No worker may start: what was asked of it is asked of the page's own thread. */
  async #playHere(): Promise<void> {
    this.#mayBeHere = false;
    this.#worker?.terminate();
    this.#worker = null;
    try {
      const { Here } = await import('./here');
      if (this.#dead) return;
      const here = new Here();
      this.#take(here);
      for (const { request } of this.#waiting.values()) here.postMessage(request as SimRequest);
    } catch {
      this.#fail({ started: false, message: 'The engine’s own script could not be loaded.' });
    }
  }

  call<K extends CallName>(call: K, args: Calls[K]['in']): Promise<Calls[K]['out']> {
    if (this.#dead) return Promise.reject(this.#dead);
    const id = this.#next++;
    return new Promise((resolve, reject) => {
      const [request, deed] = [{ id, call, args }, deedOfCall(call, args)];
      const answered = resolve as (value: unknown) => void;
      this.#waiting.set(id, { request, deed, resolve: answered, reject });
      this.#worker?.postMessage(request);
    });
  }

  stop(): void {
    this.#worker?.terminate();
    this.#end(new Error('the engine was stopped'));
  }

  #heard(reply: Reply): void {
    this.#mayBeHere = false;
    this.#hasAnswered = true;
    const waiting = this.#waiting.get(reply.id);
    if ('fatal' in reply) {
      this.#fail(reply.fatal, waiting?.deed ?? null);
      return;
    }
    this.#waiting.delete(reply.id);
    if (!waiting) return;
    if (reply.ok) waiting.resolve(reply.value);
    else waiting.reject(new Error(reply.error));
  }

  #fail(fatal: Fatal, deed: Deed = null): void {
    this.trapped = fatal.started;
    this.#worker?.terminate();
    this.#end(new Error(fatal.message));
    this.#onFatal(fatal, deed);
  }

  #end(error: Error): void {
    this.#dead = error;
    for (const waiting of this.#waiting.values()) waiting.reject(error);
    this.#waiting.clear();
  }
}

const simWorker = (): Worker =>
  new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });

function deedOfCall<K extends CallName>(call: K, args: Calls[K]['in']): Deed {
  if (call === 'load') return { load: (args as Calls['load']['in']).scenario };
  if (call === 'command') return { command: (args as Calls['command']['in']).json };
  return null;
}
