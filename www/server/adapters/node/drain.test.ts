import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { drainer } from './drain.ts';

test('a shutdown neither waits for the WebSocket of a peer nor closes it', async () => {
  const server = createServer();
  const drain = drainer(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const peer = connect((server.address() as AddressInfo).port, '127.0.0.1');
  peer.write('GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n');
  const [, socket] = await once(server, 'upgrade');
  onTestFinished(() => void socket.destroy());
  await drain(Infinity);
  expect(socket.destroyed).toBe(false);
});
