import { expect, test } from 'vitest';
import type { Peer, Reply } from '../peer';
import { checkedRead } from './absence';
import { Conflicts } from './conflicts';

const ids = (names: string) => [...names].map((name) => name.charCodeAt(0));

test.each([
  { suspected: 'AB', congested: 'B', r: 0, outcome: 'failed' },
  { suspected: 'AB', congested: 'B', r: 1, outcome: 'got' },
  { suspected: 'AB', congested: 'C', r: 0, outcome: 'got' },
  { suspected: 'AD', congested: 'ABCD', r: 0, outcome: 'got' },
])('an empty read of a key of A, B and C: %o', async ({ suspected, congested, r, outcome }) => {
  const members = [...'ABCD'].map((name) => ({
    id: name.charCodeAt(0),
    name,
    is_up: !suspected.includes(name),
  }));
  const peer = { status: () => ({ members, r: 2 }), replicasOf: () => ids('ABC') };
  const send = async () => {
    // The suspicions end during the read.
    for (const member of members) member.is_up = true;
    return { request: 1, outcome: 'got' } as Reply;
  };
  const reply = await checkedRead(
    { key: new Uint8Array(), r, send },
    { peer: () => peer as unknown as Peer, conflicts: new Conflicts(), congested: ids(congested) },
  );
  expect(reply.outcome).toBe(outcome);
});
