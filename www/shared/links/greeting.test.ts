/** What a link does until its other end has proved itself. Rust tests the proofs themselves. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Target } from './dialler';
import { observerHello, welcome } from './envelope';
import { isOfLife } from './life';
import { CLOSE, type Link, PACKET_BYTES_MAX } from './link';
import { Links, NO_NODE, OBSERVERS_MAX } from './links';
import { Peer, RemoteEnd, type RemoteOptions } from './test-support';

const SECRET = 'ab'.repeat(16);
const OWN_HELLO = Uint8Array.of(7, 1);
const OTHER_HELLO = Uint8Array.of(7, 2);
const PACKET = Uint8Array.of(1);
const B: Target = { address: 'ws://b', name: 'B' };

const heard = { receive: vi.fn(), alien: vi.fn(), taken: vi.fn(), greet: vi.fn() };
let links: Links;

beforeEach(() => {
  vi.useFakeTimers();
  vi.resetAllMocks();
  heard.greet.mockImplementation((hello) => hello[1]);
  const owner = {
    ...NO_NODE,
    ...heard,
    isReady: () => true,
    node: () => 1,
    hello: () => OWN_HELLO,
    route: (packet: Uint8Array) => packet,
    dialHandshake: (hello: Uint8Array, name: string) => Peer.dialHandshake(SECRET, hello, name),
    listenHandshake: () => Peer.listenHandshake(SECRET, 'A'),
  };
  links = new Links(owner, () => undefined);
});
afterEach(() => vi.useRealTimers());

function wireOf(isChannel = false) {
  const sent: Uint8Array[] = [];
  const send = (bytes: Uint8Array) => void sent.push(bytes);
  return { sent, send, close: vi.fn(), queued: () => 0, isChannel };
}

function open({ target = null, ...given }: Partial<RemoteOptions> & { target?: Target | null }) {
  const server = target?.name;
  const wire = wireOf();
  const link = links.add(wire, target) as Link;
  const deliver = (message: Uint8Array) => links.message(link, message);
  const options = { secret: SECRET, hello: OTHER_HELLO, server, sent: wire.sent, deliver };
  return { wire, link, deliver, remote: new RemoteEnd({ ...options, ...given }) };
}

const ROLES = [
  ['server', null],
  ['caller', B],
] as const;

test.each(ROLES)('a %s exchanges hellos, and then packets', (_, target) => {
  const { remote, deliver, wire } = open({ target });
  expect(remote.respond().heard).toEqual(OWN_HELLO);
  deliver(PACKET);
  expect(heard.receive.mock.calls).toEqual([[PACKET]]);
  expect([links.nodes(), wire.sent.map(isOfLife)]).toEqual([[2], [true]]);
});

test.each(ROLES)('a %s passes no packet at any step of the handshake', (_, target) => {
  for (const steps of [0, 1]) {
    const { remote, deliver, wire } = open({ target });
    remote.respond(steps);
    links.send(2, PACKET);
    deliver(PACKET);
    deliver(PACKET);
    expect(wire.sent).not.toContainEqual(PACKET);
    expect(wire.close.mock.calls).toEqual([[CLOSE.refused, expect.any(String)]]);
  }
  expect([heard.receive.mock.calls, links.nodes()]).toEqual([[], []]);
});

test.each(ROLES)('a %s keeps its limits on time and size at every step', (_, target) => {
  for (const steps of [0, 1]) {
    const [slow, large] = [open({ target }), open({ target })];
    vi.advanceTimersByTime(4_999);
    for (const { remote } of [slow, large]) remote.respond(steps);
    large.deliver(new Uint8Array(PACKET_BYTES_MAX + 1));
    vi.advanceTimersByTime(1);
    const codes = [slow, large].map(({ wire }) => wire.close.mock.calls[0]?.[0]);
    expect(codes).toEqual([CLOSE.noGreeting, CLOSE.tooLong]);
    expect([slow.link.handshake, large.link.handshake]).toEqual([null, null]);
  }
});

test('a caller with another secret gets the reason, and the node never sees its hello', () => {
  const { remote, wire } = open({ secret: 'cd'.repeat(16) });
  expect(remote.respond().heard).toBeUndefined();
  expect(wire.sent.map((one) => Buffer.from(one).toString())).toEqual([
    '\x02the secret does not match',
  ]);
  expect(heard.greet).not.toHaveBeenCalled();
});

test('a server that sends a caller its own proof is reported', () => {
  const { remote, wire, deliver } = open({ target: B });
  remote.respond(1);
  deliver(wire.sent.pop() as Uint8Array);
  expect(heard.alien.mock.calls).toEqual([['ws://b', 'the secret does not match', false, false]]);
  expect(heard.greet).not.toHaveBeenCalled();
});

test('another member than the dialled one gets no proof, unless no name was known', () => {
  const { remote, wire } = open({ target: B, server: 'C' });
  remote.respond();
  expect(heard.alien.mock.calls[0]?.[1]).toBe('expected the node B at this address, but found C');
  expect([wire.sent, remote.heard, links.nodes()]).toEqual([[], undefined, []]);
  open({ target: { ...B, name: '' }, server: 'C' }).remote.respond();
  expect(links.nodes()).toEqual([2]);
});

test('every handshake has new nonces', () => {
  const firsts = [B, B, null, null].map((target) => `${open({ target }).wire.sent[0]}`);
  expect(new Set(firsts).size).toBe(4);
});

test.each(ROLES)('only a member can tell a %s that its name is in use', (_, target) => {
  for (const steps of [0, 1]) {
    const { remote, link } = open({ target });
    remote.respond(steps);
    links.closed(link, CLOSE.taken);
  }
  expect(heard.taken).not.toHaveBeenCalled();
  const { remote, link } = open({ target });
  remote.respond();
  links.closed(link, CLOSE.taken);
  expect(heard.taken).toHaveBeenCalledOnce();
});

test('a plain hello is enough on a channel, but not on a socket', () => {
  const [socket, channel] = [wireOf(), wireOf(true)];
  links.message(links.add(socket) as Link, OTHER_HELLO);
  expect([socket.close.mock.calls[0]?.[0], links.nodes()]).toEqual([CLOSE.refused, []]);
  links.message(links.add(channel) as Link, OTHER_HELLO);
  expect([channel.sent[0], links.nodes()]).toEqual([OWN_HELLO, [2]]);
});

test.each([false, true])('an older page is told the cause (channel: %s)', (isChannel) => {
  const wire = wireOf(isChannel);
  links.message(links.add(wire) as Link, Uint8Array.of(3, 1, 0, 0, 0, 5, ...Buffer.from(SECRET)));
  expect(Buffer.concat(wire.sent).toString()).toContain('incompatible release');
  expect([wire.close.mock.calls.length, links.view().observers]).toEqual([1, 0]);
});

test('observers whose handshakes overlap stay within the limit', () => {
  const ids = Array.from({ length: OBSERVERS_MAX + 1 }, (_, id) => id);
  const remotes = ids.map((id) => open({ hello: observerHello(id) }).remote.respond(1));
  const welcomes = remotes.map((remote) => remote.respond().heard);
  expect(welcomes).toEqual([...Array(OBSERVERS_MAX).fill(welcome(1)), undefined]);
  expect(links.view().observers).toBe(OBSERVERS_MAX);
});

test('a handshake that began elsewhere continues only if its caller has proved itself', () => {
  for (const steps of [0, 1]) {
    const wire = wireOf();
    const handshake = Peer.listenHandshake(SECRET, 'A');
    let link: Link | null = null;
    const deliver = (message: Uint8Array) => {
      const reply = link ? links.message(link, message) : handshake.receive(message);
      if (reply) wire.send(reply);
    };
    const remote = new RemoteEnd({ secret: SECRET, hello: OTHER_HELLO, sent: wire.sent, deliver });
    remote.respond(steps);
    link = links.addProved(wire, handshake);
    if (link) remote.respond();
    expect(links.nodes()).toEqual(steps === 1 ? [2] : []);
  }
});
