/** The page's end of the worker: each call a promise, refused with the engine's own sentence. */

import { downloadEngine, withStartup } from './download';
import { launch, NO_WORKER, type Port } from './launch';
import type { CallName, Calls, Fatal, Reply } from './protocol';
import { refreshElementScript } from './published';
import type { Deed } from './report';
import { unstartedText } from './trap';

interface Waiting {
  deed: Deed;
  resolve(value: unknown): void;
  reject(error: Error): void;
}

export class Engine {
  #worker: Port | null = null;
  #next = 1;
  #waiting = new Map<number, Waiting>();
  #dead: Error | null = null;
  /** The module has ended by itself. */
  trapped = false;
  #onFatal: (fatal: Fatal, deed: Deed) => void;
  #hasAnswered = false;

  constructor(onFatal: (fatal: Fatal, deed: Deed) => void, make: () => Port = simulator) {
    this.#onFatal = onFatal;
    try {
      if (typeof WebAssembly === 'undefined') throw new Error(unstartedText(null));
      this.#worker = make();
      this.#worker.onmessage = ({ data }) => this.#heard(data);
      this.#worker.onerror = ({ message }) =>
        this.#fail({ started: this.#hasAnswered, message: message || NO_WORKER });
    } catch (thrown) {
      const message = thrown instanceof Error ? thrown.message : String(thrown);
      this.#dead = new Error(message);
      // Report it after the caller has stored this engine.
      queueMicrotask(() => this.#fail({ started: false, message }));
    }
  }

  call<K extends CallName>(call: K, args: Calls[K]['in']): Promise<Calls[K]['out']> {
    if (this.#dead) return Promise.reject(this.#dead);
    const id = this.#next++;
    return new Promise((resolve, reject) => {
      const deed = deedOfCall(call, args);
      const answered = resolve as (value: unknown) => void;
      this.#waiting.set(id, { deed, resolve: answered, reject });
      this.#worker?.postMessage({ id, call, args });
    });
  }

  stop(): void {
    this.#worker?.terminate();
    this.#end(new Error('the engine was stopped'));
  }

  #heard(reply: Reply): void {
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
    if (!fatal.started) refreshElementScript();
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

function simulator(): Port {
  const port = launch({
    worker: () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
    inline: async () => new (await import('./here')).Here(),
    isSliced: true,
  });
  return withStartup(port, downloadEngine()?.bytes);
}

function deedOfCall<K extends CallName>(call: K, args: Calls[K]['in']): Deed {
  if (call === 'load') return { load: (args as Calls['load']['in']).scenario };
  if (call === 'command') return { command: (args as Calls['command']['in']).json };
  return null;
}
