// @ts-check
// Finds a local port that no program listens on.

import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Below the ephemeral ports, any of which a new connection can take before the caller listens. */
const [FIRST_PORT, LAST_PORT] = [11_000, 32_000];
/** A caller may not listen yet, or may have stopped for a restart. @type {Set<number>} */
const tried = new Set();

/** @returns {Promise<number>} */
export async function freePort() {
  while (tried.size < LAST_PORT - FIRST_PORT) {
    const port = randomInt(FIRST_PORT, LAST_PORT);
    if (tried.has(port)) continue;
    tried.add(port);
    const probe = createServer().listen(port, '127.0.0.1');
    try {
      await once(probe, 'listening');
      await once(probe.close(), 'close');
      return port;
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EADDRINUSE') throw error;
    }
  }
  throw new Error(`No port from ${FIRST_PORT} to ${LAST_PORT} is free.`);
}
