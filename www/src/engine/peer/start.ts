/** Starts the worker that runs this tab's node. */

import { NO_WORKER } from '../launch';

export function peerWorker(): Worker {
  try {
    return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
  } catch (error) {
    throw new Error(NO_WORKER, { cause: error });
  }
}
