// @ts-check
// The WebSocket relay for the tests in tests/rust/ring. Like a BroadcastChannel, it passes each
// message to all other connections with the same path.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { withLock } from './lock.mjs';
import { inRoot } from './paths.mjs';

/**
 * The tests fetch this file from their runner's server, to learn the relay's URL. It is not in
 * `target`, which may be a symbolic link: the server serves nothing outside the crate's folder.
 */
const URL_FILE = inRoot('.test-relay.txt');
/** A connection with more unsent bytes than this misses messages. */
const UNSENT_BYTES_MAX = 4 << 20;

/** @returns {Promise<{ url: string, close: () => void }>} A relay on a free loopback port. */
export async function startRelay() {
  // The task runner loads this file before it installs the packages.
  const { WebSocketServer } = await import('ws');
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  /** @type {WeakMap<object, string>} */
  const paths = new WeakMap();
  server.on('connection', (socket, { url: path }) => {
    paths.set(socket, path);
    socket.on('error', () => socket.terminate());
    socket.on('message', (packet) => {
      for (const other of server.clients) {
        const isListener = other !== socket && paths.get(other) === path;
        if (isListener && other.bufferedAmount <= UNSENT_BYTES_MAX) other.send(packet);
      }
    });
  });
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const close = () => {
    for (const socket of server.clients) socket.terminate();
    server.close();
  };
  return { url: `ws://127.0.0.1:${port}`, close };
}

/**
 * Runs `work` while a relay is listening, and the tests can find it.
 * @template T
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export function withRelay(work) {
  // Two runs in one clone would overwrite each other's URL.
  return withLock('test-relay', async () => {
    const relay = await startRelay();
    try {
      writeFileSync(URL_FILE, relay.url);
      return await work();
    } finally {
      await rm(URL_FILE, { force: true });
      relay.close();
    }
  });
}
