import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { CLOSE, PACKET_BYTES_MAX, type Wire } from '../../shared/links/link.ts';
import { Room, type Voice } from './room.ts';
import { type PacketReader, type RingLink, RoomRing } from './room-ring.ts';
import { Rooms, roomsFace } from './rooms.ts';

const SECRET = '0123456789abcdef0123456789abcdef';
const LINK = `#ring=class.${SECRET}`;
/** A node is numbered by its name's letters; a packet is the numbers that it is for. */
const idOf = (name: string) => (name.charCodeAt(0) % 32) * 8 + Number(name[1] ?? 0);
const reader: PacketReader = {
  ring: () => ({
    hello: () => Uint8Array.of(7, 0),
    greet: ([secret = 0, node = 0]) => {
      if (secret !== 7) throw new Error('the secret is another');
      return node;
    },
    nodeNamed: idOf,
    free: () => {},
  }),
  route: (packet) => packet,
  traffic: (packet, most) => [...packet].slice(0, most).flatMap((to) => [idOf('K1'), to, 1]),
  kindName: (kind) => `kind ${kind}`,
};

class FakeWire implements Wire {
  sent: number[][] = [];
  closed: number | null = null;
  waiting = 0;
  send = (packet: Uint8Array) => void this.sent.push([...packet]);
  queued = () => this.waiting;
  close = (code: number) => {
    this.closed ??= code;
  };
}

let room: Room;
let ring: RoomRing;
const heard: string[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  heard.length = 0;
  const voice: Voice = { say: (text) => void heard.push(text), close: () => {}, queued: () => 0 };
  room = new Room({ code: '482193', key: 'key', ended: () => {} });
  room.heard(room.enter(voice), '{"hello":{"key":"key"}}');
  const mute = { ...voice, say: () => {} };
  for (let i = 0; i < 3; i++) room.heard(room.enter(mute), '{"hello":{}}');
  ring = new RoomRing(reader, room);
  ring.found({ link: LINK, via: 'W' });
});
afterEach(() => {
  room.end();
  vi.useRealTimers();
});

function node(name: string, secret = 7): { wire: FakeWire; link: RingLink } {
  const wire = new FakeWire();
  const link = ring.add(wire);
  ring.message(link, Uint8Array.of(secret, idOf(name)));
  return { wire, link };
}

test('each node hears who takes it in, and packets go to those that they are for', () => {
  const first = node('K1');
  expect(first.wire.sent).toEqual([]);
  const wall = node('W');
  const second = node('K2');
  expect(first.wire.sent).toEqual([[7, idOf('W')]]);
  expect(wall.wire.sent).toEqual([[7, 0]]);
  expect(second.wire.sent).toEqual([[7, idOf('W')]]);
  const packet = [idOf('K2'), idOf('W'), idOf('K9')];
  ring.message(first.link, Uint8Array.from(packet));
  expect(second.wire.sent.at(-1)).toEqual(packet);
  expect(wall.wire.sent.at(-1)).toEqual(packet);
  expect(first.wire.sent).toHaveLength(1);
  vi.advanceTimersByTime(100);
  const passed = JSON.parse(heard.findLast((text) => text.includes('passed')) ?? '{}').passed;
  expect(passed.slice(0, 2)).toEqual([
    ['K1', 'K2', 'kind 1'],
    ['K1', 'W', 'kind 1'],
  ]);
});

test('who has no seat, another secret or nothing to say does not come in', () => {
  expect(node('K4').wire.closed).toBe(CLOSE.refused);
  expect(node('K1', 8).wire.closed).toBe(CLOSE.refused);
  const silent = new FakeWire();
  ring.add(silent);
  vi.advanceTimersByTime(5_000);
  expect(silent.closed).toBe(CLOSE.noGreeting);
  const long = node('K1');
  ring.message(long.link, new Uint8Array(PACKET_BYTES_MAX + 1));
  expect(long.wire.closed).toBe(CLOSE.tooLong);
});

test('a flood is dropped, and what has no room on its way; one sent out is closed', () => {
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

test('wrong codes wait after twenty a minute, right ones never', () => {
  const rooms = new Rooms(reader);
  const { code } = rooms.open();
  const wrong = code === '000000' ? '000001' : '000000';
  const answers = Array.from({ length: 21 }, () => rooms.find(wrong, '10.0.0.7'));
  expect(answers.at(-2)).toBe('no such room');
  expect(answers.at(-1)).toBe('too many wrong codes');
  expect(rooms.find(wrong, '10.0.0.8')).toBe('no such room');
  expect(rooms.find(code, '10.0.0.7')).toMatchObject({ room: { code } });
  vi.advanceTimersByTime(3_000);
  expect(rooms.find(wrong, '10.0.0.7')).toBe('no such room');
  rooms.end();
  expect(rooms.find(code, '10.0.0.9')).toBe('no such room');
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
  expect(ticket).toEqual({ code: expect.stringMatching(/^\d{6}$/), key: expect.any(String) });
  // The host was killed: whoever has the ticket has the room again.
  const anew = make();
  for (let i = 0; i < 2; i++) {
    expect(await (await post(anew, JSON.stringify(ticket))).json()).toMatchObject(ticket);
  }
  const other = JSON.stringify({ ...ticket, key: '0000000000000000' });
  expect((await post(anew, other)).status).toBe(409);
  expect((await post(anew, '{"code":"12"}')).status).toBe(400);
  expect((await post(anew, undefined, 'GET')).status).toBe(405);
  const place = new Request(`http://127.0.0.1/rooms/${ticket.code}`);
  expect((await anew(place, '')).status).toBe(426);
});
