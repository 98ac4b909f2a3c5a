/** Runs experiments in a worker. */

import { answer } from './experiments';
import type { SwarmRequest } from './protocol';

self.onmessage = async ({ data }: MessageEvent<SwarmRequest>) => {
  const reply = await answer(data);
  self.postMessage(reply);
  if ('fatal' in reply) self.close();
};
