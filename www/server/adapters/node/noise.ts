/** What Node's server cannot read as a request is told so in the words of every other answer. */

import { maxHeaderSize, type Server } from 'node:http';
import type { Duplex } from 'node:stream';

const ANSWERS: Record<string, readonly [status: string, error: string]> = {
  HPE_HEADER_OVERFLOW: [
    '431 Request Header Fields Too Large',
    `headers: found more than ${maxHeaderSize} bytes, allowed ${maxHeaderSize}`,
  ],
  ERR_HTTP_REQUEST_TIMEOUT: ['408 Request Timeout', 'the request was not received in time'],
};
const NO_REQUEST = ['400 Bad Request', 'the request is not HTTP/1.1'] as const;

export function refuseNoise(server: Server): void {
  server.on('clientError', (error: NodeJS.ErrnoException, socket: Duplex) => {
    if (error.code === 'ECONNRESET' || !socket.writable) {
      socket.destroy();
      return;
    }
    const [status, why] = ANSWERS[error.code ?? ''] ?? NO_REQUEST;
    const body = `${JSON.stringify({ error: why })}\n`;
    const lines = [
      `HTTP/1.1 ${status}`,
      'Content-Type: application/json',
      `Content-Length: ${Buffer.byteLength(body)}`,
      'Connection: close',
    ];
    socket.end(`${lines.join('\r\n')}\r\n\r\n${body}`);
  });
}
