/**
 * If a new release's service worker takes over while a worker's script is loading, Chromium may never
 * start that worker, and reports no error. This one is then created again.
 */

/** A worker that was not lost has usually replied by then. */
const SILENCE_MS = 3000;

/** Returns undefined unless a service worker controls the page. */
function serviceWorkers(): ServiceWorkerContainer | undefined {
  try {
    return navigator.serviceWorker.controller ? navigator.serviceWorker : undefined;
  } catch {
    // A sandboxed frame, or a browser without service workers.
    return undefined;
  }
}

export class RestartingWorker {
  onmessage: ((message: MessageEvent) => void) | null = null;
  onerror: ((event: ErrorEvent) => void) | null = null;
  #worker: Worker;
  /** The messages to repeat; null once the worker has replied. */
  #unanswered: unknown[] | null = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly create: () => Worker) {
    this.#worker = this.#start();
    serviceWorkers()?.addEventListener('controllerchange', this.#suspect);
  }

  /** Transfer nothing before the worker's first message. */
  postMessage(message: unknown, transfer: Transferable[] = []): void {
    this.#unanswered?.push(message);
    this.#worker.postMessage(message, transfer);
  }

  terminate(): void {
    this.#stopWatching();
    this.#worker.terminate();
  }

  #start(): Worker {
    const worker = this.create();
    worker.onmessage = (message) => {
      if (this.#unanswered) this.#stopWatching();
      this.onmessage?.(message);
    };
    worker.onerror = (event) => this.onerror?.(event);
    for (const message of this.#unanswered ?? []) worker.postMessage(message);
    return worker;
  }

  #suspect = (): void => {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#worker.terminate();
      this.#worker = this.#start();
    }, SILENCE_MS);
  };

  #stopWatching(): void {
    this.#unanswered = null;
    clearTimeout(this.#timer);
    serviceWorkers()?.removeEventListener('controllerchange', this.#suspect);
  }
}
