import { afterEach, expect, test, vi } from 'vitest';
import { RingClient } from '../ring/client.ts';
import { main } from './ring-remove.ts';

afterEach(() => void vi.restoreAllMocks());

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
