import { afterEach, beforeEach, expect, type Mock, test, vi } from 'vitest';
import sample from '../../../tests/fixtures/stored-class.json' with { type: 'json' };
import { passIn, ROOM_CLOSE } from '../../shared/room-texts.ts';
import { readRecord } from './record.ts';
import { type Guest, Room, type RoomParts, type Voice } from './room.ts';

const KEY = '0123456789abcdef';

class FakeVoice implements Voice {
  said: Record<string, unknown>[] = [];
  closed: number | null = null;
  waiting = 0;
  say = (text: string) => void this.said.push(JSON.parse(text));
  queued = () => this.waiting;
  close = (code: number) => {
    this.closed ??= code;
  };
  /** The newest of one kind. */
  last = (name: string) => this.said.findLast((one) => name in one)?.[name];
}

interface Device {
  voice: FakeVoice;
  guest: Guest;
  say(text: object | string): void;
}

let room: Room;
let ended: Mock<() => void>;
const sentOut: string[] = [];

function open(more: Partial<RoomParts> = {}): Room {
  const parts = { code: '482193', key: KEY, ended, ...more };
  return new Room({ ...parts, sentOut: (seat) => sentOut.push(seat) });
}

function device(hello: object = {}, at = room): Device {
  const voice = new FakeVoice();
  const guest = at.enter(voice);
  const say = (text: object | string) =>
    at.heard(guest, typeof text === 'string' ? text : JSON.stringify(text));
  say({ hello });
  return { voice, guest, say };
}
const wall = () => device({ key: KEY });
const you = ({ voice }: Device) => voice.last('you') as { seat: string; me: string };
const soon = () => vi.advanceTimersByTime(100);

beforeEach(() => {
  vi.useFakeTimers();
  ended = vi.fn();
  sentOut.length = 0;
  room = open();
});
afterEach(() => {
  room.end();
  vi.useRealTimers();
});

test('each device has a seat, and the wall sees who is here, asleep and gone', () => {
  const screen = wall();
  const [first, second, third] = [device(), device(), device()];
  expect([first, second, third].map((one) => you(one).seat)).toEqual(['K1', 'K2', 'K3']);
  second.say({ away: true });
  room.left(third.guest);
  soon();
  const here = [
    { seat: 'K1', state: 'here' },
    { seat: 'K2', state: 'asleep' },
    { seat: 'K3', state: 'gone' },
  ];
  expect(screen.voice.last('here')).toEqual(here);
  room.left(second.guest);
  soon();
  expect(screen.voice.last('here')).toEqual(here);
});

test('sixty present devices are nodes, which keep their places, and no other gets the secret', () => {
  const all = Array.from({ length: 64 }, () => device());
  const [absent, asleep, node] = all as [Device, Device, Device];
  const screen = wall();
  const roleOf = (one: Device) =>
    `${you(one).seat} ${one.voice.said.flatMap(Object.keys).slice(1)}`;
  room.left(absent.guest);
  asleep.say({ away: true });
  screen.say({ ring: { link: '#ring=a.b', via: 'W' } });
  expect([asleep, ...all.slice(61, 63)].map(roleOf)).toEqual(['K2 watch', 'V62 ring', 'V63 watch']);
  soon();
  const watching = (screen.voice.last('here') as { isWatching?: boolean }[]).filter(
    (it) => it.isWatching,
  );
  expect(watching).toMatchObject(['K1', 'K2', 'V63', 'V64'].map((seat) => ({ seat })));

  room.left(node.guest);
  screen.say({ ring: { link: '#ring=a.b', via: 'W' } });
  const returned = device({ me: you(node).me });
  expect([device(), returned].map(roleOf)).toEqual(['V65 watch', 'K3 ring']);
  room.left(returned.guest);
  screen.say({ ring: { link: '#ring=c.d', via: 'W' } });
  expect(roleOf(all[62] as Device)).toBe('V63 watch,watch,ring');
});

test('a browser that missed its name gets the same one, but a pass does not give it away', () => {
  const { me } = you(device({ browser: 'one' }));
  expect(you(device({ browser: 'one' })).me).toBe(me);
  expect(you(device({ browser: me.split('-')[1] })).seat).toBe('K2');
});

test.each([
  { close: { id: 'q' } },
  { end: true },
  { door: true },
  { hands: true },
  { out: { seat: 'K1' } },
  { hello: { key: KEY } },
])('a participant cannot send %j', (message) => {
  const [screen, other, sender] = [wall(), device(), device()];
  sender.say(message);
  expect([screen, other, sender].map(({ voice }) => voice.closed)).toEqual([
    null,
    null,
    ROOM_CLOSE.wrong,
  ]);
});

test('a stored class of format 1 continues', () => {
  vi.setSystemTime(sample.openedAt);
  const restored = open({ stored: readRecord(JSON.stringify(sample)) });
  const [screen, phone] = [
    device({ key: KEY }, restored),
    device({ me: sample.roster.tokens[0] }, restored),
  ];
  expect(you(phone)).toMatchObject({ seat: 'K2', vote: { ask: 'q2', isOpen: true, choice: 2 } });
  expect(device({}, restored).voice.closed).toBe(ROOM_CLOSE.out);
  for (const id of ['q1', 'q2']) screen.say({ close: { id } });
  expect(screen.voice.said).toEqual([
    { votes: { id: 'q1', counts: [1, 1, 0] } },
    { votes: { id: 'q2', counts: [0, 0, 1] } },
  ]);
  restored.end();
});

test('who returns has the same seat, also in a room that has begun anew', () => {
  device();
  const before = device();
  const { seat, me } = you(before);
  const again = device({ me });
  expect(you(again)).toEqual({ seat: 'K2', me });
  expect(before.voice.closed).toBe(ROOM_CLOSE.superseded);
  expect(seat).toBe('K2');
  const anew = open();
  expect(you(device({ me }, anew)).seat).toBe('K2');
  expect(you(device({}, anew)).seat).toBe('K1');
  // Invented tokens count as none.
  expect(you(device({ me: 'K2-0123456789abcdef' }, anew)).seat).toBe('K3');
  expect(you(device({ me: 'W0-0123456789abcdef' }, anew)).seat).toBe('K4');
  anew.end();
});

test('a vote counts once, and nobody hears who chose what', () => {
  const screen = wall();
  const seats = [device(), device(), device()];
  const [first, second, third] = seats as [Device, Device, Device];
  const ask = { id: 'q1', question: 'How many?', choices: ['None', 'Two'] };
  screen.say({ ask });
  expect(first.voice.last('ask')).toEqual(ask);
  first.say({ vote: { ask: 'q1', choice: 1 } });
  first.say({ vote: { ask: 'q1', choice: 2 } });
  second.say({ vote: { ask: 'q1', choice: 0 } });
  third.say({ vote: { ask: 'q0', choice: 1 } });
  soon();
  expect(screen.voice.last('votes')).toEqual({ id: 'q1', answered: 2, by: ['K1', 'K2'] });
  screen.say({ close: { id: 'q1' } });
  third.say({ vote: { ask: 'q1', choice: 1 } });
  soon();
  expect(screen.voice.last('votes')).toEqual({ id: 'q1', counts: [1, 0, 1] });
  expect(third.voice.last('close')).toEqual({ id: 'q1' });
  const heard = seats.flatMap(({ voice }) => voice.said).flatMap(Object.keys);
  expect(heard).not.toContain('votes');
  // Again, after a talk with the neighbour.
  screen.say({ ask: { ...ask, id: 'q1 again' } });
  soon();
  expect(screen.voice.last('votes')).toEqual({ id: 'q1 again', answered: 0, by: [] });
});

test('the revealed answer reaches late participants too, until the next question', () => {
  const [screen, early] = [wall(), device()];
  const ask = { id: 'q1', question: 'How many?', choices: ['None', 'Two'] };
  const reveal = { ...ask, correct: 2 };
  for (const message of [{ ask }, { close: { id: 'q1' } }, { reveal }]) screen.say(message);
  expect([early, device()].map(({ voice }) => voice.last('reveal'))).toEqual([reveal, reveal]);
  screen.say({ ask: { ...ask, id: 'q2' } });
  expect(device().voice.last('reveal')).toBeUndefined();
});

const SLIDE = { view: 'overlap', selection: { tab: 'ring', node: -1, key: '', op: '' } };

test('the latest slide reaches late participants too, until a ring is formed', () => {
  const [screen, early] = [wall(), device()];
  for (const figure of ['1', '2']) screen.say({ slide: { ...SLIDE, figure } });
  screen.say({ run: { link: '#run=1.a' } });
  for (const { voice } of [early, device()])
    expect(voice.last('slide')).toEqual({ ...SLIDE, figure: '2' });
  screen.say({ ring: { link: '#ring=a', via: 'W' } });
  expect(device().voice.last('slide')).toBeUndefined();
});

test('a slide is refused if it is too long, malformed, or from a participant', () => {
  const cases = [
    [wall, { figure: 'x'.repeat(32_768) }],
    [wall, { step: {} }],
    [device, {}],
  ] as const;
  for (const [enter, change] of cases) {
    const sender = enter();
    sender.say({ slide: { ...SLIDE, ...change } });
    expect(sender.voice.closed).toBe(ROOM_CLOSE.wrong);
  }
  expect(device().voice.last('slide')).toBeUndefined();
});

test('a presenter that reconnects and repeats the question keeps the votes', () => {
  const ask = { id: 'q1', question: 'How many?', choices: ['None', 'Two'] };
  wall().say({ ask });
  device().say({ vote: { ask: 'q1', choice: 2 } });
  const again = wall();
  again.say({ ask });
  soon();
  expect(again.voice.last('votes')).toEqual({ id: 'q1', answered: 1, by: ['K1'] });
  // The counts arrive even if the next question follows at once.
  again.say({ close: { id: 'q1' } });
  again.say({ ask: { ...ask, id: 'q2' } });
  expect(again.voice.said).toContainEqual({ votes: { id: 'q1', counts: [0, 0, 1] } });
});

test('heartbeats are answered, and a page that stops sending them is disconnected', () => {
  const [screen, phone, older] = [wall(), device(), device()];
  phone.say({ ping: true });
  expect(phone.voice.last('pong')).toBe(true);
  for (let minute = 0; minute < 3; minute++) {
    screen.say({ ping: true });
    vi.advanceTimersByTime(60_000);
  }
  const closed = [screen, phone, older].map(({ voice }) => voice.closed);
  expect(closed).toEqual([null, ROOM_CLOSE.silent, null]);
});

test('the presenter acknowledges a request to its sender only, and can end the class', () => {
  const [screen, first, second] = [wall(), device(), device()];
  first.say({ did: { line: {}, outcome: 'ok', id: 'a', seat: 'K2' } });
  expect(screen.voice.last('did')).toMatchObject({ seat: 'K1', id: 'a' });
  screen.say({ recorded: { seat: 'K1', id: 'a' } });
  expect(first.voice.last('recorded')).toEqual({ id: 'a' });
  expect(second.voice.last('recorded')).toBeUndefined();
  screen.say({ end: true });
  expect([first.voice.closed, ended.mock.calls.length]).toEqual([ROOM_CLOSE.over, 1]);
});

test('latecomers, and a wall that was loaded again, hear what is in force', () => {
  const screen = wall();
  screen.say({ run: { link: '#run=1.old' } });
  screen.say({ line: { at_ms: 1, crash: 'A' } });
  screen.say({ run: { link: '#run=1.abc' } });
  screen.say({ line: { at_ms: 5, crash: 'C' } });
  screen.say({ go: { to_ms: 900, in_ms: 400 } });
  screen.say({ ask: { id: 'q', question: 'How many?', choices: ['None'] } });
  screen.say({ hands: false });
  const late = device();
  expect(late.voice.said.slice(1)).toEqual([
    { run: { link: '#run=1.abc' } },
    { line: { at_ms: 5, crash: 'C' } },
    { go: { to_ms: 900, in_ms: 0 } },
    { ask: { id: 'q', question: 'How many?', choices: ['None'] } },
    { hands: false },
  ]);
  screen.say({ ring: { link: '#ring=a.b', via: 'W' } });
  expect(device().voice.said.flatMap(Object.keys)).toEqual(['you', 'ask', 'hands', 'ring']);
  screen.say({ run: { link: '#run=1.new' } });
  expect(device().voice.said.flatMap(Object.keys)).toEqual(['you', 'run', 'ask', 'hands']);
  late.say({ vote: { ask: 'q', choice: 1 } });
  const again = wall();
  expect(screen.voice.closed).toBe(ROOM_CLOSE.superseded);
  soon();
  expect(again.voice.last('votes')).toEqual({ id: 'q', answered: 1, by: ['K1'] });
  expect(again.voice.last('here')).toHaveLength(3);
});

test('the wall hears how many play the same run: as itself, or else as most', () => {
  const screen = wall();
  const seats = [device(), device(), device()];
  const tell = (digests: string[], ms: number) => {
    for (const [i, one] of seats.entries()) one.say({ at: { ms, digest: digests[i] } });
  };
  tell(['aa', 'bb', 'aa'], 10);
  soon();
  expect(screen.voice.last('agree')).toEqual({ ms: 10, same: 2, other: 1 });
  screen.say({ go: { to_ms: 20, in_ms: 5 } });
  screen.say({ at: { ms: 20, digest: 'bb' } });
  tell(['bb', 'aa', 'aa'], 20);
  // Still on its way.
  (seats[0] as Device).say({ at: { ms: 15, digest: 'cc' } });
  soon();
  expect(screen.voice.last('agree')).toEqual({ ms: 20, same: 1, other: 2 });
});

test('what seats did and believe reaches the wall with their names', () => {
  const screen = wall();
  const one = device();
  const line = { put: { key: 'cart', value: '<b>milk</b>' } };
  one.say({ did: { line, outcome: 'ok' } });
  one.say({ down: ['K7'] });
  expect(screen.voice.last('did')).toEqual({ seat: 'K1', line, outcome: 'ok' });
  expect(screen.voice.last('down')).toEqual({ seat: 'K1', seats: ['K7'] });
});

test('a seat sent out does not come back, nor is it given to anybody else', () => {
  const screen = wall();
  const [bad, good] = [device(), device()];
  const { me } = you(bad);
  screen.say({ out: { seat: 'K1' } });
  expect(bad.voice.closed).toBe(ROOM_CLOSE.out);
  expect(sentOut).toEqual(['K1']);
  const back = device({ me });
  expect([back.voice.last('you'), back.voice.closed]).toEqual([undefined, ROOM_CLOSE.out]);
  expect(you(device()).seat).toBe('K3');
  expect(good.voice.closed).toBeNull();
});

test('a closed door keeps out who is new, not who returns', () => {
  const screen = wall();
  const one = device();
  screen.say({ door: true });
  expect(device().voice.last('bye')).toEqual({ why: 'This class accepts no new participants.' });
  expect(you(device({ me: you(one).me })).seat).toBe('K1');
  screen.say({ door: false });
  expect(you(device()).seat).toBe('K2');
});

test('only a token that this room issued opens a closed door', () => {
  const screen = wall();
  const { me } = you(device());
  const other = open({ key: 'another key' });
  device({}, other);
  const foreign = you(device({}, other)).me;
  other.end();
  screen.say({ door: true });
  for (const token of ['S4-0000000000000000', me.replace('K1', 'K2'), passIn(me), foreign]) {
    expect(device({ me: token }).voice.closed, token).toBe(ROOM_CLOSE.out);
  }
});

test('a reopened room admits nobody until the presenter has restored its rules', () => {
  const [removed, kept] = [you(device()), you(device())];
  const reopened = open({ isReopened: true });
  expect(device({}, reopened).voice.closed).toBe(ROOM_CLOSE.nowhere);
  device({ key: KEY, door: true, out: [removed.seat] }, reopened);
  expect(device({}, reopened).voice.closed).toBe(ROOM_CLOSE.out);
  expect(device({ me: removed.me }, reopened).voice.closed).toBe(ROOM_CLOSE.out);
  expect(you(device({ me: kept.me }, reopened))).toEqual(kept);
  reopened.end();
});

test.each([{ me: 'x', key: null }, { me: 'x', key: 7 }, { key: KEY, out: 'K1' }, { me: [] }, []])(
  'the hello %j is refused',
  (hello) => expect(device(hello).voice.closed).toBe(ROOM_CLOSE.wrong),
);

test.each([
  [`{"did":{"outcome":"","line":${'{"a":'.repeat(40)}0${'}'.repeat(42)}`, 'levels of nesting'],
  ['{"at":{"ms":1e999,"digest":"a"}}', 'at.ms: found'],
  ['{', 'text: found "{", allowed JSON'],
  ['{"hello":{},"more":1}', 'text: found '],
  ['{"run":{"link":"#run=1.x"}}', 'text: found '],
  ['{"vote":{"ask":"q","choice":-1}}', 'vote.choice: found -1, allowed a number: 0, 1, 2 …'],
  ['{"down":"K7"}', 'down: found "K7", allowed a list of 0 to 61'],
  [' '.repeat(4097), 'text: found more than 4096'],
])('a seat that says %s is told why, and the others notice nothing', (text, why) => {
  const screen = wall();
  const [one, other] = [device(), device()];
  one.say(text);
  expect((one.voice.last('bye') as { why: string }).why).toContain(why);
  expect(one.voice.closed).toBe(ROOM_CLOSE.wrong);
  expect([other.voice.said.length, screen.voice.closed]).toEqual([1, null]);
});

test('five texts a second; a flood ends the socket that it comes from', () => {
  const screen = wall();
  const one = device();
  const down = () => screen.voice.said.filter((said) => 'down' in said).length;
  for (let i = 0; i < 30; i++) one.say({ down: [] });
  expect(down()).toBe(5);
  vi.advanceTimersByTime(1000);
  for (let i = 0; i < 40; i++) one.say({ down: [] });
  expect(down()).toBe(10);
  expect(one.voice.closed).toBe(ROOM_CLOSE.hurried);
});

test('who says nothing, or has another key, is closed; so is one that does not read', () => {
  const silent = new FakeVoice();
  room.enter(silent);
  expect(device({ key: 'another' }).voice.closed).toBe(ROOM_CLOSE.out);
  const screen = wall();
  const slow = device();
  slow.voice.waiting = 5 * 1024 * 1024;
  screen.say({ hands: true });
  expect(slow.voice.closed).toBe(ROOM_CLOSE.hurried);
  vi.advanceTimersByTime(15_000);
  expect(silent.closed).toBe(ROOM_CLOSE.silent);
});

test('lines that pile up are packed anew by the wall', () => {
  const screen = wall();
  const line = { put: { key: 'k', value: 'x'.repeat(300_000) } };
  for (let i = 0; i < 3; i++) screen.say({ line });
  expect(screen.voice.closed).toBeNull();
  screen.say({ line });
  expect(screen.voice.closed).toBe(ROOM_CLOSE.hurried);
});
