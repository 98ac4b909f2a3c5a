/** The page's end of a worker that runs a node, or works on journals. */

import { RestartingWorker } from '../restarting-worker';
import type { WorkerCalls, WorkerEvent, WorkerMessage } from './messages';

const NO_WORKER =
  'Real nodes run in web workers, but the browser could not start one. Check the network. In an ' +
  'embedded frame, open the page in its own tab.';
const NO_RESPONSE =
  'A web worker does not respond. The browser may be short of memory. Close other tabs, and try again.';
/** A start may take longer, so that the shop can first offer a smaller ring. */
export const TIMEOUT_SECONDS = { journals: 30, start: 60 };

export class NodeWorker {
  readonly #worker: RestartingWorker;
  readonly #pending = new Map<number, { resolve(value: never): void; reject(e: Error): void }>();
  #nextCall = 0;
  #error: Error | null = null;

  /** Throws if the browser has no workers, or forbids them. */
  constructor(onEvent: (event: WorkerEvent) => void = () => {}) {
    try {
      this.#worker = new RestartingWorker(
        () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
      );
    } catch (cause) {
      throw new Error(NO_WORKER, { cause });
    }
    this.#worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => {
      if ('event' in data) return onEvent(data);
      const pending = this.#pending.get(data.id);
      this.#pending.delete(data.id);
      if ('error' in data) pending?.reject(new Error(data.error));
      else pending?.resolve(data.value as never);
    };
    this.#worker.onerror = ({ message }) => {
      const reason = message || NO_WORKER;
      const isAwaited = this.#pending.size > 0;
      this.terminate(reason);
      if (!isAwaited) onEvent({ event: 'fatal', reason });
    };
  }

  /** Makes one call in a worker of its own. */
  static async once<K extends keyof WorkerCalls>(
    call: K,
    args: WorkerCalls[K]['in'],
  ): Promise<WorkerCalls[K]['out']> {
    const worker = new NodeWorker();
    return worker
      .callWithin(TIMEOUT_SECONDS.journals, call, args)
      .finally(() => worker.terminate());
  }

  /** Terminates the worker unless it responds in time. A suspended page counts no seconds. */
  callWithin<K extends keyof WorkerCalls>(
    seconds: number,
    call: K,
    args: WorkerCalls[K]['in'],
  ): Promise<WorkerCalls[K]['out']> {
    let waited = 0;
    const timer = setInterval(() => {
      if (++waited === seconds) this.terminate(NO_RESPONSE);
    }, 1_000);
    return this.call(call, args).finally(() => clearInterval(timer));
  }

  call<K extends keyof WorkerCalls>(
    call: K,
    args: WorkerCalls[K]['in'],
  ): Promise<WorkerCalls[K]['out']> {
    return new Promise((resolve, reject) => {
      if (this.#error) return reject(this.#error);
      const id = this.#nextCall++;
      this.#pending.set(id, { resolve, reject });
      this.#worker.postMessage({ id, call, args });
    });
  }

  /** Ends the worker at once, and rejects the pending calls. */
  terminate(reason = 'the worker was terminated'): void {
    this.#worker.terminate();
    this.#worker.onmessage = null;
    this.#error ??= new Error(reason);
    for (const { reject } of this.#pending.values()) reject(this.#error);
    this.#pending.clear();
  }
}
