/** Asks a worker for questions and answers, one at a time. */

import type { Draw } from '../../../shared/practice/kinds.ts';
import type { Problem } from '../../../shared/practice/problem.ts';
import type { Answer } from '../../../shared/practice/problem-answer.ts';
import type { Question } from '../../../shared/practice/question.ts';
import { Inline } from '../../engine/inline';
import { launch, NO_WORKER, type Port } from '../../engine/launch';
import type { Reply, Request } from './make';

export class Generator {
  #port: Port | null = null;
  #last: Promise<unknown> = Promise.resolve();
  #isStopped = false;

  make(draw: Draw): Promise<Question> {
    return this.#enqueue({ draw }) as Promise<Question>;
  }

  answer(problem: Problem): Promise<Answer> {
    return this.#enqueue({ problem }) as Promise<Answer>;
  }

  #enqueue(request: Request): Promise<unknown> {
    const result = this.#last.then(() => this.#request(request));
    // After a failure, the next request gets a new worker.
    this.#last = result.catch(() => this.#terminate());
    return result;
  }

  stop(): void {
    this.#isStopped = true;
    this.#terminate();
  }

  #terminate(): void {
    this.#port?.terminate();
    this.#port = null;
  }

  #request(request: Request): Promise<unknown> {
    if (this.#isStopped) return Promise.reject(new Error('Practice was closed.'));
    this.#port ??= launch({
      worker: () =>
        new Worker(new URL('./practice-worker.ts', import.meta.url), { type: 'module' }),
      inline: async () => new Inline((await import('./make')).make),
      isSliced: true,
    });
    const port = this.#port;
    return new Promise((resolve, reject) => {
      port.onmessage = ({ data }: MessageEvent<Reply>) =>
        'error' in data ? reject(new Error(data.error)) : resolve(data.result);
      port.onerror = ({ message }) => reject(new Error(message || NO_WORKER));
      port.postMessage(request);
    });
  }
}
