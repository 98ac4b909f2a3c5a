/** Collects the errors of a page and its workers, which WebKit's driver does not report. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** Runs in the browser, before the first script of each page and worker. */
function reportErrors(): true {
  const report = (...parts: unknown[]) => {
    // A synchronous request arrives before the test can go on.
    const request = new XMLHttpRequest();
    request.open('POST', location.origin, false);
    request.send(parts.join(' '));
  };
  addEventListener('error', ({ message, filename }) => {
    // This is no exception: it says that an observer is called in the next frame instead.
    if (!message.startsWith('ResizeObserver loop')) report(message, filename);
  });
  addEventListener('unhandledrejection', ({ reason }) => report(reason, reason?.stack));
  console.error = report;
  return true;
}

/** Serves `site` at a new origin, whose storage is therefore empty. */
export async function startErrorProxy(site: string, onError: (message: string) => void) {
  const server = createServer(async (request, response) => {
    if (request.method === 'POST') {
      onError(await text(request));
      return response.end();
    }
    const headers = { Connection: 'close' };
    const file = await fetch(new URL(request.url ?? '', site), { headers });
    const type = file.headers.get('Content-Type') ?? '';
    response.writeHead(file.status, { 'Content-Type': type });
    if (type.includes('javascript')) response.write(`self.reportsErrors ??= (${reportErrors})();`);
    return response.end(new Uint8Array(await file.arrayBuffer()));
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return { url, close: () => server.close().closeAllConnections() };
}
