/** Serves a `Handler` with Node's HTTP server. */

import { createServer, type RequestListener, type Server } from 'node:http';
import { getRequestListener, RequestError } from '@hono/node-server';
import { json } from '../../http/answer.ts';
import type { Handler } from '../../http/route.ts';
import { refuseNoise } from './noise.ts';

/** Slower clients are disconnected, so that they cannot hold sockets open. */
const TIMEOUTS = { requestTimeout: 30_000, headersTimeout: 10_000 };

/** `wrap` can pass some requests to other listeners. */
export function httpServer(
  handler: Handler,
  wrap: (own: RequestListener) => RequestListener = (own) => own,
): Server {
  const listener = getRequestListener(
    (request, { incoming }) => handler(request, incoming.socket.remoteAddress),
    { hostname: 'localhost', errorHandler },
  );
  const server = createServer(TIMEOUTS, wrap(listener));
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
