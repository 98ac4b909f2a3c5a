/** Stands in for a worker on the page's thread. */

import type { Port } from './launch';

/** Lets the page render and handle input. */
export const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** Answers requests in order, each in a task of its own. */
export class Inline<Request> implements Port {
  onmessage: Port['onmessage'] = null;
  onerror: Port['onerror'] = null;
  protected isTerminated = false;
  /** Settles when the last request has been answered. */
  protected queue: Promise<void> = Promise.resolve();

  constructor(private readonly answer: (request: Request) => Promise<unknown>) {}

  postMessage(request: Request): void {
    this.queue = this.queue.then(() => this.serve(request));
  }

  terminate(): void {
    this.isTerminated = true;
  }

  protected async serve(request: Request): Promise<void> {
    await nextTask();
    if (this.isTerminated) return;
    const data = await this.answer(request);
    if (!this.isTerminated) this.onmessage?.({ data } as MessageEvent);
  }
}
