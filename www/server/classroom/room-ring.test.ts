import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { INTERNAL_ERROR } from '../../shared/guard.ts';
import { encodeEnvelope } from '../../shared/links/envelope.ts';
import { CLOSE, PACKET_BYTES_MAX, type Wire } from '../../shared/links/link.ts';
import { Peer, RemoteEnd } from '../../shared/links/test-support.ts';
import { passIn } from '../../shared/room-texts.ts';
import { connect } from './connection.ts';
import { Room, type Voice } from './room.ts';
import { type PacketReader, type RingLink, RoomRing } from './room-ring.ts';
import { Rooms, roomsFace } from './rooms.ts';
import { presenterPass } from './tokens.ts';

const SECRET = '0123456789abcdef0123456789abcdef';
const OTHER = 'f'.repeat(32);
const LINK = `#ring=class.${SECRET}`;
/** A node is numbered by its name's letters; a packet is the numbers that it is for. */
const idOf = (name: string) => (name.charCodeAt(0) % 32) * 8 + Number(name[1] ?? 0);
const reader: PacketReader = {
  ring: () => ({
    hello: () => Uint8Array.of(7, 0),
    greet: ([, node = 0]) => node,
    nodeNamed: idOf,
    free: () => {},
  }),
  listenHandshake: (secret) => Peer.listenHandshake(secret, 'room'),
  route: (packet) => packet,
  traffic: (packet, most) => [...packet].slice(0, most).flatMap((to) => [idOf('K1'), to, 1]),
  kindName: (kind) => `kind ${kind}`,
};

class FakeWire implements Wire {
  sent: Uint8Array[] = [];
  closed: number | null = null;
  waiting = 0;
  send = (packet: Uint8Array | string) => void this.sent.push(packet as Uint8Array);
  queued = () => this.waiting;
  close = (code: number) => {
    this.closed ??= code;
  };
}

let room: Room;
let ring: RoomRing;
let remotes: RemoteEnd[];
const heard: string[] = [];
const passes = new Map([['W', presenterPass('key')]]);

beforeEach(() => {
  vi.useFakeTimers();
  heard.length = 0;
  remotes = [];
  const voice: Voice = { say: (text) => void heard.push(text), close: () => {}, queued: () => 0 };
  room = new Room({ code: '482193', key: 'key', ended: () => {} });
  room.heard(room.enter(voice), '{"hello":{"key":"key"}}');
  const say = (text: string) => {
    const { you } = JSON.parse(text);
    if (you) passes.set(you.seat, passIn(you.me));
  };
  for (let i = 0; i < 3; i++) room.heard(room.enter({ ...voice, say }), '{"hello":{}}');
  ring = new RoomRing(reader, room);
  ring.found({ link: LINK, via: 'W' });
});
afterEach(() => {
  room.end();
  vi.useRealTimers();
});

/** Also lets the other nodes go on, which may have waited for this one. */
function shakeHands(
  wire: FakeWire,
  name: string,
  deliver: (bytes: Uint8Array) => void,
  secret = SECRET,
) {
  const hello = Uint8Array.of(7, idOf(name));
  const remote = new RemoteEnd({ secret, hello, sent: wire.sent, deliver }).respond();
  for (const other of remotes) other.respond();
  remotes.push(remote);
  return remote;
}

function node(name: string, secret = SECRET, pass = passes.get(name) ?? '') {
  const wire = new FakeWire();
  const link: RingLink = ring.add(wire, pass);
  const remote = shakeHands(wire, name, (message) => ring.message(link, message), secret);
  return { wire, link, remote };
}

test('a node with another secret is told so, and one that waits for the presenter gets no packet', () => {
  const [refusal = Uint8Array.of()] = node('K1', OTHER).wire.sent;
  expect(new TextDecoder().decode(refusal)).toBe('\x02the secret does not match');
  const presenter = node('W');
  const sender = node('K1');
  ring.closed(presenter.link);
  const waiting = node('K2');
  ring.message(sender.link, Uint8Array.of(idOf('K2')));
  expect([waiting.wire.sent, waiting.wire.closed]).toEqual([[], null]);
});

test('a handshake for an earlier ring of the class does not count for the next', () => {
  const wire = new FakeWire();
  const link = ring.add(wire, passes.get('W') ?? '');
  const deliver = (message: Uint8Array) => ring.message(link, message);
  const hello = Uint8Array.of(7, idOf('W'));
  const remote = new RemoteEnd({ secret: SECRET, hello, sent: wire.sent, deliver });
  ring.found({ link: `#ring=next.${OTHER}`, via: 'W' });
  expect([remote.respond().heard, wire.closed]).toEqual([undefined, CLOSE.goingAway]);
});

test('each node hears who takes it in, and packets go to those that they are for', () => {
  const first = node('K1');
  expect(first.remote.heard).toBeUndefined();
  const wall = node('W');
  const second = node('K2');
  const hellos = [first, wall, second].map(({ remote }) => [...(remote.heard ?? [])]);
  expect(hellos).toEqual([
    [7, idOf('W')],
    [7, 0],
    [7, idOf('W')],
  ]);
  const packet = Uint8Array.of(idOf('K2'), idOf('W'), idOf('K9'));
  ring.message(first.link, packet);
  expect(second.wire.sent.at(-1)).toEqual(packet);
  expect(wall.wire.sent.at(-1)).toEqual(packet);
  expect(first.wire.sent).toEqual([]);
  vi.advanceTimersByTime(100);
  const passed = JSON.parse(heard.findLast((text) => text.includes('passed')) ?? '{}').passed;
  expect(passed.slice(0, 2)).toEqual([
    ['K1', 'K2', 'kind 1'],
    ['K1', 'W', 'kind 1'],
  ]);
});

test('who has no seat, another secret or nothing to say does not come in', () => {
  expect(node('K4').wire.closed).toBe(CLOSE.refused);
  expect(node('K1', OTHER).wire.closed).toBe(CLOSE.refused);
  const silent = new FakeWire();
  ring.add(silent, '');
  vi.advanceTimersByTime(5_000);
  expect(silent.closed).toBe(CLOSE.noGreeting);
  const long = node('K1');
  ring.message(long.link, new Uint8Array(PACKET_BYTES_MAX + 1));
  expect(long.wire.closed).toBe(CLOSE.tooLong);
});

test('a flood is dropped, and what has no room on its way; one sent out is closed', () => {
  node('W');
  const [one, other] = [node('K1'), node('K2')];
  const packet = Uint8Array.of(idOf('K2'));
  for (let i = 0; i < 5_000; i++) ring.message(one.link, packet);
  expect(other.wire.sent.length).toBe(2_000);
  vi.advanceTimersByTime(1_000);
  other.wire.waiting = 8 * PACKET_BYTES_MAX;
  ring.message(one.link, packet);
  expect(other.wire.sent.length).toBe(2_000);
  ring.sendOut('K2');
  expect(other.wire.closed).toBe(CLOSE.refused);
  // A newer socket of the same node takes the place of the old one.
  node('K1');
  expect(one.wire.closed).toBe(CLOSE.superseded);
});

test('a socket cannot take the place of another node, or send in its name', () => {
  const [presenter, first, second] = [node('W'), node('K1'), node('K2')];
  for (const name of ['W', 'K1']) {
    for (const pass of ['', `${name}-0-0000000000000000`, passes.get('K2')]) {
      expect(node(name, SECRET, pass).wire.closed).toBe(CLOSE.refused);
    }
  }
  expect([presenter.wire.closed, first.wire.closed]).toEqual([null, null]);
  // The fake reader says that every frame is from K1.
  ring.message(second.link, Uint8Array.of(idOf('W')));
  expect(presenter.wire.sent).toEqual([]);
});

test('a refused socket gets no second attempt, and silent sockets are limited', () => {
  const first = node('K1');
  const refused = node('K1', OTHER);
  shakeHands(refused.wire, 'K1', (message) => ring.message(refused.link, message));
  expect(first.wire.closed).toBeNull();
  const silent = Array.from({ length: 201 }, () => ring.add(new FakeWire(), ''));
  expect(silent.filter(({ isClosed }) => isClosed)).toEqual([silent[0]]);
});

test('an error in a handler closes that socket only', () => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  node('W');
  const other = node('K2');
  const socket = new FakeWire();
  const place = { code: room.code, isRing: true, pass: passes.get('K1') ?? '' };
  const { message } = connect(socket, { room, ring }, place);
  shakeHands(socket, 'K1', message);
  vi.spyOn(reader, 'route').mockImplementationOnce(() => {
    throw new TypeError('a bug');
  });
  message(Uint8Array.of(idOf('K2')));
  expect([socket.closed, other.wire.closed]).toEqual([INTERNAL_ERROR, null]);
  expect(logged).toHaveBeenCalledOnce();
  vi.restoreAllMocks();
});

test('a valid pass skips the wait that wrong codes cause', async () => {
  const rooms = new Rooms(reader);
  const { code, key } = rooms.open();
  for (let i = 0; i < 20; i++) await rooms.find({ code: `wrong ${i}`, pass: '' }, '10.0.0.7');
  const found = vi.fn();
  void rooms.find({ code, pass: 'W-0-0' }, '10.0.0.7').then(found);
  const open = await rooms.find({ code, pass: presenterPass(key) }, '10.0.0.7');
  await vi.advanceTimersByTimeAsync(2_000);
  expect([open, found.mock.calls]).toMatchObject([{ room: { code } }, []]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(found).toHaveBeenCalledWith(open);
  rooms.stop();
});

test('a room is opened by POST, and opened again with its ticket', async () => {
  const make = () => {
    const rooms = new Rooms(reader);
    return roomsFace({ rooms, checkWall: () => {}, at: () => ['10.0.0.1:5173'] });
  };
  const post = (face: ReturnType<typeof make>, body?: string, method = 'POST') =>
    face(new Request('http://127.0.0.1/rooms', { method, body }), '127.0.0.1');
  const face = make();
  const answer = await post(face);
  const { at, ...ticket } = (await answer.json()) as { at: string[]; code: string; key: string };
  expect([answer.status, at]).toEqual([201, ['10.0.0.1:5173']]);
  const [code, pass] = [expect.stringMatching(/^\d{6}$/), presenterPass(ticket.key)];
  expect(ticket).toEqual({ code, key: expect.any(String), pass });
  // The host was killed: whoever has the ticket has the room again.
  const anew = make();
  for (let i = 0; i < 2; i++) {
    expect(await (await post(anew, JSON.stringify(ticket))).json()).toMatchObject(ticket);
  }
  const other = JSON.stringify({ ...ticket, key: '0000000000000000' });
  expect((await post(anew, other)).status).toBe(409);
  for (const body of ['{"code":"12"}', `{"code":123456,"key":["${ticket.key}"]}`, 'null', '{']) {
    expect((await post(anew, body)).status, body).toBe(400);
  }
  expect((await post(anew, undefined, 'GET')).status).toBe(405);
  const place = new Request(`http://127.0.0.1/rooms/${ticket.code}`);
  expect((await anew(place, '')).status).toBe(426);
});

test('an observer’s envelope is relayed only if it names its true sender', () => {
  const [presenter, participant] = [node('W'), node('K1')];
  const relayed = (from: string) => {
    const ids = { to: idOf('W'), from: idOf(from), observer: 1 };
    const before = presenter.wire.sent.length;
    ring.message(
      participant.link,
      encodeEnvelope({ kind: 'result', ...ids, body: Uint8Array.of() }),
    );
    return presenter.wire.sent.length - before;
  };
  expect([relayed('K1'), relayed('K2')]).toEqual([1, 0]);
});
