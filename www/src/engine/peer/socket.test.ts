import { afterEach, expect, test, vi } from 'vitest';
import { SocketGate } from '../socket-gate';
import { dial } from './socket';

const ADDRESS = 'ws://127.0.0.1:8787/rings/shop/socket?node=A';

const open = vi.hoisted(() => vi.fn(() => expect.fail('refused')));
vi.mock('../../../pkg/dynamo_peer.js', () => ({ Socket: { open } }));
vi.useFakeTimers({ toFake: ['performance'] });
afterEach(() => vi.unstubAllGlobals());

function afterFailure(userAgent: string, address = ADDRESS) {
  const [gate, fetch] = [new SocketGate(), vi.fn().mockRejectedValue(new TypeError('refused'))];
  vi.stubGlobal('navigator', { userAgent });
  vi.stubGlobal('fetch', fetch);
  gate.onFailed(address);
  const opens = (to = address) =>
    new Promise((resolve) =>
      gate.pass(
        to,
        () => resolve(true),
        () => resolve(false),
      ),
    );
  return { fetch, opens };
}

test.each([
  [ADDRESS, 'http://127.0.0.1:8787/rings/shop/socket'],
  ['wss://localhost/prefix/socket?pass=secret', 'https://localhost/prefix/socket'],
])('Firefox opens %s again only once %s responds', async (address, server) => {
  const { fetch, opens } = afterFailure('Gecko/20100101 Firefox/140.0', address);
  expect([await opens(), await opens('ws://127.0.0.1:7001/')]).toEqual([false, true]);
  expect(fetch.mock.calls).toEqual([
    [server, { method: 'HEAD', cache: 'no-store', signal: expect.anything() }],
  ]);
  fetch.mockResolvedValue({ status: 426 });
  expect(await opens()).toBe(true);
});

test.each([502, 503, 504, 521])('a proxy’s %i does not count as a server', async (status) => {
  const { fetch, opens } = afterFailure('Firefox/140.0');
  fetch.mockResolvedValue({ status });
  expect(await opens()).toBe(false);
});

test('a blocked request holds the socket back for two minutes, and only in Firefox', async () => {
  const { opens } = afterFailure('Firefox/140.0');
  vi.advanceTimersByTime(119_999);
  expect(await opens()).toBe(false);
  vi.advanceTimersByTime(1);
  expect(await opens()).toBe(true);
  expect(await afterFailure('(KHTML, like Gecko) Chrome/140.0').opens()).toBe(true);
});

test('a ring’s link fails without a second socket while its server is away', async () => {
  afterFailure('Firefox/140.0');
  for (const _ of '12')
    await new Promise((failed) => dial({ address: ADDRESS }, failed, { turnedAway() {} }));
  expect(open).toHaveBeenCalledOnce();
});
