/** Runs the simulator for practice, off the page's thread. */

import { make, type Request } from './make';

self.onmessage = async ({ data }: MessageEvent<Request>) => self.postMessage(await make(data));
