/**
 * Starts a worker wherever the page is embedded. Browsers refuse a worker whose script is on
 * another origin, as every script is in a sandboxed frame, so `launch` has two fallbacks.
 */

import { refreshElementScript } from './published';
import { RestartingWorker } from './restarting-worker';

/** The part of a `Worker` that its owner uses. */
export interface Port {
  onmessage: ((message: MessageEvent) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  postMessage(message: unknown): void;
  terminate(): void;
}

export interface Program {
  /** Must contain the literal `new Worker(new URL(…), …)` by which bundlers find the script. */
  worker(): Worker;
  /** Loads the same program for the page's thread. Without it, `launch` may fail. */
  inline?(): Promise<Port>;
  /** The inline program never blocks the page, so it is the first fallback. */
  isSliced?: boolean;
}

export const NO_WORKER =
  'The worker script could not be loaded. Check your connection, then reload the page. In a ' +
  'sandboxed frame, open the page in a tab of its own.';

/**
 * Returns a port to the first of these that starts: the worker, a local worker that imports its
 * script, the inline program. If none does, `onerror` receives an event without a message.
 */
export const launch = (program: Program): Port => new Launch(program);

class Launch implements Port {
  onmessage: Port['onmessage'] = null;
  onerror: Port['onerror'] = null;
  #port: Port | null = null;
  #fallbacks: (() => Promise<Port>)[] = [];
  /** The messages to repeat for a fallback; null after the first reply. */
  #unanswered: unknown[] | null = [];
  #isTerminated = false;

  constructor({ worker, inline, isSliced }: Program) {
    if (!isSliced) this.#fallbacks.push(async () => (await import('./proxy')).proxied(worker));
    if (inline) this.#fallbacks.push(inline);
    try {
      this.#use(new RestartingWorker(worker));
    } catch {
      queueMicrotask(() => void this.#fallBack());
    }
  }

  postMessage(message: unknown): void {
    this.#unanswered?.push(message);
    this.#port?.postMessage(message);
  }

  terminate(): void {
    this.#isTerminated = true;
    this.#port?.terminate();
  }

  #use(port: Port): void {
    this.#port = port;
    port.onmessage = (message) => {
      this.#unanswered = null;
      this.onmessage?.(message);
    };
    port.onerror = (event) => {
      // A script that failed to load, or that a policy blocked, has no error message.
      if (this.#unanswered && !event.message) void this.#fallBack();
      else this.onerror?.(event);
    };
    for (const message of this.#unanswered ?? []) port.postMessage(message);
  }

  async #fallBack(): Promise<void> {
    this.#port?.terminate();
    this.#port = null;
    while (!this.#port && !this.#isTerminated) {
      const start = this.#fallbacks.shift();
      if (!start) {
        refreshElementScript();
        return this.onerror?.({ message: '' } as ErrorEvent);
      }
      const port = await start().catch(() => null);
      if (this.#isTerminated) port?.terminate();
      else if (port) this.#use(port);
    }
  }
}
