/** Where a server listens. */

import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Mistake } from '../adapters/node/mistake.ts';
import type { Address } from './flags.ts';

/**
 * Gives `HOST:PORT` once it does, with the port that was free when 0 was asked for. `flag` is what
 * said so.
 */
export async function listening(
  server: Server,
  { host, port }: Address,
  flag = '--listen',
): Promise<string> {
  server.listen(port, host.replace(/^\[|\]$/g, ''));
  await once(server, 'listening').catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EADDRINUSE') throw error;
    const allowed = 'allowed a free port (port 0 picks one)';
    throw new Mistake(`${flag}: found ${host}:${port}, which is already in use, ${allowed}`);
  });
  return `${host}:${(server.address() as AddressInfo).port}`;
}
