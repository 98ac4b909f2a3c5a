/** Grades one solution, off the page's thread. */

import init, { Sim } from '../../../pkg/dynamo_playground.js';
import { runJob } from '../../../shared/lab/job.ts';
import type { Job } from '../../../shared/lab/watchdog.ts';

async function load() {
  await init();
  return { simulator: Sim };
}

self.onmessage = ({ data }: MessageEvent<Job>) =>
  runJob(data, load, (message) => self.postMessage(message));
