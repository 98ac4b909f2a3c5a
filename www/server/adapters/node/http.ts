/** Serves a `Handler` with Node's HTTP server. */

import { createServer, type IncomingMessage, type RequestListener, type Server } from 'node:http';
import { getRequestListener, RequestError } from '@hono/node-server';
import { json } from '../../http/answer.ts';
import type { Handler } from '../../http/route.ts';
import { refuseNoise } from './noise.ts';

const TIMEOUTS = {
  // Slower clients are disconnected, so that they cannot hold sockets open.
  requestTimeout: 30_000,
  headersTimeout: 10_000,
  connectionsCheckingInterval: 1_000,
  // Proxies reuse an idle connection for a minute, and return 502 if it closes just then.
  keepAliveTimeout: 75_000,
};

/** Any other offer, such as the `h2c` of Java and curl, is served as HTTP/1.1 (RFC 9110, section 7.8). */
const asksForWebSocket = ({ headers }: IncomingMessage): boolean =>
  headers.upgrade?.toLowerCase() === 'websocket';

/** `wrap` can pass some requests to other listeners. */
export function httpServer(
  handler: Handler,
  wrap: (own: RequestListener) => RequestListener = (own) => own,
): Server {
  const listener = getRequestListener(
    (request, { incoming }) => handler(request, incoming.socket.remoteAddress),
    { hostname: 'localhost', errorHandler },
  );
  const server = createServer(
    { ...TIMEOUTS, shouldUpgradeCallback: asksForWebSocket },
    wrap(listener),
  );
  server.on('checkContinue', (incoming, outgoing) => {
    // Ask for the body only when the handler starts to read it.
    incoming.once('resume', () => outgoing.headersSent || outgoing.writeContinue());
    server.emit('request', incoming, outgoing);
  });
  server.on('checkExpectation', ({ headers }, outgoing) => {
    outgoing.writeHead(417, { 'Content-Type': 'application/json', Connection: 'close' });
    const error = `Expect: found ${headers.expect}, allowed 100-continue`;
    outgoing.end(`${JSON.stringify({ error })}\n`);
  });
  refuseNoise(server);
  return server;
}

function errorHandler(error: unknown): Response {
  if (error instanceof RequestError) {
    return json({ error: `malformed request: ${error.message}` }, 400, { Connection: 'close' });
  }
  console.error(error);
  return json({ error: 'internal error; see the server log' }, 500);
}
