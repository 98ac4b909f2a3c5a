import { afterEach, expect, test, vi } from 'vitest';
import { RingClient } from '../ring/client.ts';
import { main } from './ring-remove.ts';

afterEach(() => void vi.restoreAllMocks());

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
  const request = async () => ({ ring: 'r', n: 3, members, waiting_for: ['A'], ...more });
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
    return { n: 3, members: [member], refused_keys: [] };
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
