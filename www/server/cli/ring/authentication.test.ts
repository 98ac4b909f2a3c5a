import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { httpServer } from '../../adapters/node/http.ts';
import { ringApi } from '../../http/routes/api.ts';
import { Fake, SECRET, VIEW } from '../../http/routes/api-fake.ts';
import { RingClient } from './client.ts';

test('a command fetches the nonce once, and again after its node has restarted', async () => {
  const start = (secret = SECRET) =>
    ringApi({ ring: 'r', secret, origins: [], node: () => new Fake({}) });
  let api = start();
  const log: string[] = [];
  const server = httpServer(async (request) => {
    const response = await api(request);
    log.push(`${new URL(request.url).pathname} ${response.status}`);
    return response;
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  vi.stubEnv('DYNAMO_SECRET', SECRET);
  onTestFinished(() => void vi.unstubAllEnvs());
  const url = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const client = await RingClient.connect({ url, ring: 'r' });
  for (let i = 0; i < 2; i++) expect(await client.request('GET', '')).toEqual(VIEW);
  expect(log.splice(0)).toEqual(['/rings/r/nonce 200', '/rings/r 200', '/rings/r 200']);
  api = start();
  expect(await client.request('GET', '')).toEqual(VIEW);
  expect(log).toEqual(['/rings/r 401', '/rings/r/nonce 200', '/rings/r 200']);
  api = start('f'.repeat(32));
  await expect(client.request('GET', '')).rejects.toThrow('a different secret');
});
