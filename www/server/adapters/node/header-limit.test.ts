import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { httpServer } from './http.ts';

test.for([
  [15, 204],
  [16, 431],
] as const)('a header of %i KiB gets status %i', async ([kib, status]) => {
  const server = httpServer(async () => new Response(null, { status: 204 }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const headers = { 'X-Dynamo-Context': 'a'.repeat(kib << 10) };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get({ host: '127.0.0.1', port, headers, agent: false }, resolve).on('error', reject);
  });
  expect(response.resume().statusCode).toBe(status);
});
