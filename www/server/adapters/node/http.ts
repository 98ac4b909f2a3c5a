/** A face (a request in, a `Response` out) behind Node's own HTTP server. */

import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import type { Asked } from '../../http/answer.ts';
import { refuseNoise } from './noise.ts';
import { NodeRequest } from './request.ts';

/** `address` is the other side's; what is shared out per client is counted by it. */
export type Face = (request: Asked, address: string) => Promise<Response>;

/** A client that sends this slowly is holding a socket, not asking for something. */
const REQUEST_MS = 30_000;
const HEADERS_MS = 10_000;
const JSON_TYPE = { 'Content-Type': 'application/json' };

/** `beside` puts other handlers before the face's own. */
export function httpServer(
  face: Face,
  beside: (own: RequestListener) => RequestListener = (own) => own,
): Server {
  const options = { requestTimeout: REQUEST_MS, headersTimeout: HEADERS_MS };
  const handler = (mayAskFirst: boolean) => (incoming: IncomingMessage, out: ServerResponse) => {
    const ask = mayAskFirst ? () => out.writeContinue() : () => undefined;
    answer(face, incoming, out, ask).catch((error: unknown) => {
      console.error(error);
      if (!out.headersSent) out.writeHead(500, JSON_TYPE);
      out.end('{"error":"a bug in this host; its log says more"}\n');
    });
  };
  const server = createServer(options, beside(handler(false)));
  server.on('checkContinue', beside(handler(true)));
  server.on('checkExpectation', ({ headers }: IncomingMessage, out: ServerResponse) => {
    out.writeHead(417, { ...JSON_TYPE, Connection: 'close' });
    const error = `Expect: found ${headers.expect}, allowed 100-continue`;
    out.end(`${JSON.stringify({ error })}\n`);
  });
  refuseNoise(server);
  return server;
}

/** `ask` tells the client to send its body, once somebody wants it. */
async function answer(
  face: Face,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  ask: () => void,
) {
  let request: Asked;
  try {
    request = new NodeRequest(incoming, outgoing, ask);
  } catch {
    outgoing.writeHead(400, { ...JSON_TYPE, Connection: 'close' });
    outgoing.end('{"error":"the request line or a header is malformed"}\n');
    return;
  }
  const response = await face(request, incoming.socket.remoteAddress ?? '');
  const body = response.body ? Buffer.from(await response.arrayBuffer()) : null;
  const headers: Record<string, string> = Object.fromEntries(response.headers);
  // What of the body was never read would be taken for the next request.
  if (!incoming.complete) headers.connection = 'close';
  if (body) headers['content-length'] = String(body.length);
  outgoing.writeHead(response.status, headers);
  outgoing.end(incoming.method === 'HEAD' ? undefined : body);
}
