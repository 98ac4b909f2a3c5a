import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { RingClient } from '../ring/client.ts';
import { main } from './ring-remove.ts';

afterEach(() => void vi.restoreAllMocks());

const STATUS = { ring: 'r', n: 3, zones: [], full_nodes: [], refused_keys: [] };
const refused = { key: 'photo', path: 'photo', nodes: ['A'] };

test.each([
  ['a refused key', { refused_keys: [refused] }, true, /N may hold the only copy.*"photo"/s],
  ['a member that is down', {}, false, /1 partition left.*waiting for C, which is down/],
])('a node that keeps its last partition for %s ends the wait', async (_, more, is_up, error) => {
  const members = [
    { name: 'B', membership: 'removed', is_up: false },
    { name: 'C', membership: 'member', is_up },
    { name: 'N', membership: 'leaving', is_up: true, partitions: 1 },
  ];
  const request = async () => ({ ...STATUS, members, waiting_for: ['A'], ...more });
  vi.spyOn(RingClient, 'connect').mockResolvedValue({ request } as unknown as RingClient);
  vi.spyOn(console, 'error').mockReturnValue();
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 20_000));
  await expect(main(['N'])).rejects.toThrow(error);
});

test.each([
  ['suspected', false, /^N was down.*only in its folder/],
  ['not suspected yet', true, /^If N is running.*keep its folder/],
])('an instant removal of a node that is %s warns about its folder', async (_, is_up, warning) => {
  let member = { name: 'N', membership: 'member', is_up };
  const request = async (method: string) => {
    if (method === 'DELETE') member = { name: 'N', membership: 'removed', is_up: true };
    return { ...STATUS, members: [member] };
  };
  vi.spyOn(RingClient, 'connect').mockResolvedValue({ request } as unknown as RingClient);
  vi.spyOn(console, 'log').mockReturnValue();
  const warn = vi.spyOn(console, 'error').mockReturnValue();
  await main(['N']);
  expect(warn).toHaveBeenLastCalledWith(expect.stringMatching(warning));
});

test('a removal warns at once of the zone whose last node must take over', async () => {
  const request = async (method: string) => ({
    members: [],
    zones: [
      { name: 'East', members: ['C'], partitions_per_node: method === 'DELETE' ? 128 : 64 },
      { name: 'West', members: ['A', 'D'], partitions_per_node: method === 'DELETE' ? 70 : 64 },
    ],
  });
  vi.spyOn(RingClient, 'connect').mockResolvedValue({ request } as unknown as RingClient);
  vi.spyOn(console, 'log').mockReturnValue();
  const warn = vi.spyOn(console, 'error').mockReturnValue();
  await main(['F', '--no-wait']);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/128 .* of 64\. Check the room on C/)]]);
});

test.each([
  [1, /waiting for N to hand over its last partition.*keep it running/],
  [9, /waiting for E, and no node that it needs reports being full/],
])('a stall at %i partitions is not blamed on a node that has room', async (partitions, cause) => {
  const members = [
    { name: 'E', membership: 'member', is_up: true },
    { name: 'N', membership: 'leaving', is_up: true, partitions },
  ];
  const request = async () => ({ ...STATUS, members, waiting_for: ['E'] });
  vi.spyOn(RingClient, 'connect').mockResolvedValue({ request } as unknown as RingClient);
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 200_000));
  const message = await main(['N']).catch((error: Error) => error.message);
  expect(message).toMatch(cause);
  expect(message).not.toContain('free space');
});

test('a removal outlasts a reset of each of its connections', async () => {
  let requests = 0;
  const server = createServer((request, response) => {
    if (++requests % 2 === 1) return void request.socket.destroy();
    if (request.url?.endsWith('/nonce')) return void response.end(`{"nonce":"${'0'.repeat(32)}"}`);
    const members = [{ name: 'N', membership: requests > 8 ? 'removed' : 'member', is_up: true }];
    response.end(JSON.stringify({ ...STATUS, members }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  vi.stubEnv('DYNAMO_SECRET', 'f'.repeat(32));
  onTestFinished(() => void vi.unstubAllEnvs());
  const log = vi.spyOn(console, 'log').mockReturnValue();
  vi.spyOn(console, 'error').mockReturnValue();
  await main(['N', '--url', `127.0.0.1:${(server.address() as AddressInfo).port}`]);
  expect(log).toHaveBeenCalledWith(expect.stringMatching(/^Removed N/));
});
