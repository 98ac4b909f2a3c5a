// @ts-check
// Finds a local port that no program listens on.

import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Below the ephemeral ports, any of which a new connection can take before the caller listens. */
const [FIRST_PORT, LAST_PORT] = [11_000, 32_000];
/** @type {Set<number>} */
const tried = new Set();

/**
 * A caller may not listen yet, or may have stopped for a restart. To keep concurrent test processes
 * from choosing its port meanwhile, this process holds the UDP port of that number until it exits.
 * @returns {Promise<number>}
 */
export async function freePort() {
  while (tried.size < LAST_PORT - FIRST_PORT) {
    const port = randomInt(FIRST_PORT, LAST_PORT);
    if (tried.has(port)) continue;
    tried.add(port);
    const reservation = createSocket('udp4').unref();
    try {
      await once(reservation.bind(port, '127.0.0.1'), 'listening');
      const probe = createServer().listen(port, '127.0.0.1');
      await once(probe, 'listening');
      await once(probe.close(), 'close');
      return port;
    } catch (error) {
      reservation.close();
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EADDRINUSE') throw error;
    }
  }
  throw new Error(`No port from ${FIRST_PORT} to ${LAST_PORT} is free.`);
}
