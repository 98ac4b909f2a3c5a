/** Starts a grading job in a worker of its own. */

import { type Job, type Outcome, Watchdog } from '../../../shared/lab/watchdog.ts';
import { launch, NO_WORKER } from '../../engine/launch';

/** Returns a function that cancels the job. Without a worker the code is not run at all. */
export function startCheck(job: Job, done: (outcome: Outcome) => void): () => void {
  const port = launch({
    worker: () => new Worker(new URL('./lab-worker.ts', import.meta.url), { type: 'module' }),
  });
  const watchdog = new Watchdog(job.source, (outcome) => {
    port.terminate();
    done(outcome);
  });
  port.onmessage = ({ data }) => watchdog.receive(data);
  port.onerror = ({ message }) =>
    watchdog.receive({ type: 'crashed', message: message || NO_WORKER });
  port.postMessage(job);
  return () => {
    watchdog.cancel();
    port.terminate();
  };
}
