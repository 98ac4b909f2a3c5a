import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { backoff, type Target } from './dialler';
import { encodeEnvelope, observerHello, welcome } from './envelope';
import { answerOf, type Life, lifeIn, QUESTION } from './life';
import { CLOSE, type Link, PACKET_BYTES_MAX, type Wire } from './link';
import { LINKS_MAX, type LinkOwner, Links, OBSERVERS_MAX } from './links';
import { Peer, RemoteEnd } from './test-support';

const ME = 1;
const SECRET = 'ab'.repeat(16);
const bytes = (...of: number[]) => Uint8Array.from(of);

/** Greets `[7, id]`; a packet is the ids that it is for. */
class Owner implements LinkOwner {
  readonly received: Uint8Array[] = [];
  readonly told: number[] = [];
  readonly aliens: string[] = [];
  taken = vi.fn();
  isReady = () => true;
  node = () => ME;
  hello = () => bytes(7, ME);
  route = (packet: Uint8Array) => packet;
  sender = (packet: Uint8Array) => packet.at(-1);
  dialHandshake = (hello: Uint8Array, name: string) => Peer.dialHandshake(SECRET, hello, name);
  listenHandshake = () => Peer.listenHandshake(SECRET, 'A');
  envelope = vi.fn();
  receive = (packet: Uint8Array) => void this.received.push(packet);
  linked = (node: number) => void this.told.push(node);
  alien = (address: string) => void this.aliens.push(address);
  greet = (hello: Uint8Array) => {
    if (hello[0] !== 7) throw new Error('the ring is another');
    return hello[1] ?? 0;
  };
}

class FakeWire implements Wire {
  readonly sent: Uint8Array[] = [];
  closed: number | null = null;
  waiting = 0;
  send = (packet: Uint8Array) => void this.sent.push(packet);
  queued = () => this.waiting;
  close = (code: number) => {
    this.closed = code;
  };
}

let owner: Owner;
let links: Links;
let dialled: { target: Target; failed: () => void }[];

beforeEach(() => {
  vi.useFakeTimers();
  owner = new Owner();
  dialled = [];
  links = new Links(owner, (target, failed) => dialled.push({ target, failed }));
});

afterEach(() => vi.useRealTimers());

/** Greets the tested end with this hello, in a handshake unless the link is a channel. */
function greet(link: Link, hello: Uint8Array, secret = SECRET) {
  const deliver = (message: Uint8Array) => links.message(link, message);
  if (link.wire.isChannel) return void deliver(hello);
  const { sent } = link.wire as FakeWire;
  const server = link.target ? link.target.name || 'seed' : undefined;
  return new RemoteEnd({ secret, hello, server, sent, deliver }).respond().heard;
}

/** `life` is what the process at the other end says of itself; a class's server says nothing. */
function linked(node: number, target: Target | null = null, life: Life | null = null) {
  const wire = new FakeWire();
  const link = links.add(wire, target) as Link;
  greet(link, bytes(7, node));
  if (life) links.message(link, answerOf(life));
  wire.sent.length = 0;
  return { wire, link };
}

test('nothing passes a socket that has not greeted, and a wrong greeting ends it', () => {
  const wire = new FakeWire();
  const link = links.add(wire) as Link;
  links.message(link, bytes(ME, ME));
  expect(wire.closed).toBe(4401);
  links.message(link, bytes(ME));
  expect(owner.received).toEqual([]);
  expect(links.counters.sockets_refused).toBe(1);
  expect(links.nodes()).toEqual([]);
});

test('a socket that stays silent is given up', () => {
  const wire = new FakeWire();
  links.add(wire);
  vi.advanceTimersByTime(5_001);
  expect(wire.closed).toBe(4408);
});

test('a packet for us comes in, one for a linked node is passed on, others are counted', () => {
  const two = linked(2);
  const three = linked(3);
  links.message(two.link, bytes(ME));
  links.message(two.link, bytes(3));
  links.message(two.link, bytes(9));
  expect(owner.received).toEqual([bytes(ME)]);
  expect(three.wire.sent).toEqual([bytes(3)]);
  expect(links.counters).toMatchObject({ packets_relayed: 1, packets_unroutable: 1 });
});

test('mangled, oversized and textual messages are counted, and the node lives', () => {
  const { link } = linked(2);
  links.message(link, bytes());
  expect(links.counters.packets_mangled).toBe(1);
  links.message(link, bytes(ME));
  expect(owner.received).toHaveLength(1);
  links.message(link, new Uint8Array(PACKET_BYTES_MAX + 1));
  expect(links.counters.packets_oversized).toBe(1);
  expect(links.nodes()).toEqual([]);
  const again = linked(2);
  links.message(again.link, 'text');
  expect(again.wire.closed).toBe(1003);
});

test('a link that sends without end is slowed, not obeyed', () => {
  const { link, wire } = linked(2);
  for (let i = 0; i < 30_000; i++) links.message(link, bytes(ME));
  expect(owner.received.length).toBeLessThan(21_000);
  expect(links.counters.packets_hurried).toBeGreaterThan(9_000);
  // What its budget waits for is answered all the same.
  wire.sent.length = 0;
  links.message(link, QUESTION);
  expect(wire.sent.map(lifeIn)).toEqual([expect.objectContaining({ id: expect.any(Number) })]);
});

test('packets that a slow link cannot take are dropped and counted', () => {
  const { wire } = linked(2);
  wire.waiting = 6 * PACKET_BYTES_MAX;
  links.send(2, bytes(2));
  expect(wire.sent).toEqual([]);
  expect(links.counters.packets_dropped).toBe(1);
});

test('a packet for a node without a link goes to others, one of whom may have one', () => {
  const two = linked(2);
  links.send(9, bytes(9));
  expect(two.wire.sent).toEqual([bytes(9)]);
  links.closed(two.link);
  links.send(9, bytes(9));
  expect(links.counters.packets_unroutable).toBe(1);
});

test('of two sockets to one node the newest is used, and the other one when that is gone', () => {
  const first = linked(2);
  const second = linked(2);
  links.send(2, bytes(2));
  expect([first.wire.sent.length, second.wire.sent.length]).toEqual([0, 1]);
  links.closed(second.link);
  links.send(2, bytes(2));
  expect(first.wire.sent.length).toBe(1);
  expect(owner.told).toEqual([2, 2]);
  links.closed(first.link);
  expect(links.nodes()).toEqual([]);
});

test('a second process of one name is not let in while the first answers', () => {
  const first = linked(2, null, { ms: 5, id: 0.1 });
  const second = linked(2, null, { ms: 1, id: 0.2 });
  expect(first.wire.sent).toEqual([QUESTION]);
  links.message(second.link, bytes(ME));
  expect(owner.received).toEqual([]);
  links.message(first.link, answerOf({ ms: 5, id: 0.1 }));
  expect(second.wire.closed).toBe(CLOSE.taken);
  expect([first.wire.closed, links.nodes()]).toEqual([null, [2]]);
});

test('a process that gives no sign of life makes room for the next of its name', () => {
  const first = linked(2, null, { ms: 5, id: 0.1 });
  const second = linked(2, null, { ms: 1, id: 0.2 });
  vi.advanceTimersByTime(2_000);
  expect([first.wire.closed, second.wire.closed]).toEqual([CLOSE.superseded, null]);
  // One whose socket closes is not waited for.
  const third = linked(2, null, { ms: 1, id: 0.3 });
  links.closed(second.link);
  links.send(2, bytes(2));
  expect([third.wire.closed, third.wire.sent]).toEqual([null, [bytes(2)]]);
  expect(owner.told).toEqual([2, 2, 2]);
});

test('what a process said before it was killed is no sign of life, however late it comes', () => {
  const life = { ms: 5, id: 0.1 };
  const killed = linked(2, null, life);
  for (let i = 0; i < 5; i++) links.send(2, new Uint8Array(PACKET_BYTES_MAX));
  expect(killed.wire.sent.at(-1), 'asked for what is under way').toEqual(QUESTION);
  const next = linked(2, null, { ms: 1, id: 0.2 });
  links.message(killed.link, answerOf(life));
  expect(next.wire.closed).toBe(null);
  vi.advanceTimersByTime(2_000);
  expect([killed.wire.closed, next.wire.closed]).toEqual([CLOSE.superseded, null]);
});

test('two links to one process are both let in, before it is asked for a sign of life', () => {
  const life = { ms: 5, id: 0.1 };
  linked(2, null, life);
  linked(2, null, life);
  expect(owner.told).toEqual([2, 2]);
});

test('a socket to oneself is none, and of two processes of one name the older stays', () => {
  vi.advanceTimersByTime(1_000);
  const wire = new FakeWire();
  const link = links.add(wire) as Link;
  greet(link, bytes(7, ME));
  const own = lifeIn(wire.sent[0] ?? bytes()) as Life;
  links.message(link, answerOf(own));
  expect(wire.closed).toBe(CLOSE.refused);
  expect(linked(ME, null, { ms: 999, id: 2 }).wire.closed).toBe(CLOSE.taken);
  const older = linked(ME, null, { ms: 1_001, id: 2 });
  expect(older.wire.closed).toBe(null);
  links.closed(older.link, CLOSE.taken);
  expect(owner.taken).toHaveBeenCalledOnce();
});

test('there is room for so many sockets and no more', () => {
  for (let i = 0; i < 256; i++) links.add(new FakeWire());
  const wire = new FakeWire();
  expect(links.add(wire)).toBe(null);
  expect(wire.closed).toBe(1013);
});

test.each([
  { random: 0, waits: [200, 400, 800, 1500, 1500] },
  { random: 0.999, waits: [400, 800, 1600, 3000, 3000] },
])('a target is redialled with backoff until it is reached ($random)', ({ random, waits }) => {
  const jitter = vi.spyOn(Math, 'random').mockReturnValue(random);
  onTestFinished(() => jitter.mockRestore());
  const target = { address: 'ws://a', name: 'A' };
  links.want([target]);
  for (const [attempt, wait] of waits.entries()) {
    dialled.at(-1)?.failed();
    vi.advanceTimersByTime(wait - 10);
    expect(dialled).toHaveLength(attempt + 1);
    vi.advanceTimersByTime(10);
    expect(dialled).toHaveLength(attempt + 2);
  }
  linked(2, dialled.at(-1)?.target ?? null);
  const { length } = dialled;
  vi.advanceTimersByTime(60_000);
  expect(dialled).toHaveLength(length);
});

test('a link that is lost is dialled again, and one that came from there is as good', () => {
  const target = { address: 'ws://a', name: 'A', node: 2 };
  links.want([target]);
  const { link } = linked(2, target);
  links.closed(link);
  linked(2);
  vi.advanceTimersByTime(60_000);
  expect(dialled).toHaveLength(1);
  links.want([]);
  expect(links.nodes()).toEqual([2]);
});

test('the wait before another try is jittered and bounded', () => {
  const waits = Array.from({ length: 200 }, () => backoff(3));
  expect(Math.min(...waits)).toBeGreaterThanOrEqual(400);
  expect(Math.max(...waits)).toBeLessThanOrEqual(800);
  expect(new Set(waits).size).toBeGreaterThan(100);
  expect(backoff(1_000)).toBeLessThanOrEqual(3_000);
});

test('a link has a budget, also where nobody tells what waits in its socket', () => {
  const life = { ms: 5, id: 0.5 };
  const { wire, link } = linked(2, null, life);
  const packet = new Uint8Array(PACKET_BYTES_MAX).fill(2);
  for (let i = 0; i < 40; i++) links.send(2, packet);
  const packets = () => wire.sent.filter(({ length }) => length === packet.length).length;
  expect(packets(), 'the other side takes nothing any more').toBe(16);
  expect(links.counters.packets_dropped).toBe(24);
  expect(wire.sent.filter(({ length }) => length === QUESTION.length)).toHaveLength(1);
  links.message(link, answerOf(life));
  links.send(2, packet);
  expect(packets(), 'what it has heard makes room').toBe(17);
});

test('links close while two processes claim one name, and there is no node any more', () => {
  const first = linked(2, null, { ms: 900, id: 1 });
  const rival = linked(2, null, { ms: 100, id: 2 });
  expect(rival.link.node).toBe(null);
  owner.node = () => {
    throw new Error('the node is starting again');
  };
  links.close();
  vi.advanceTimersByTime(60_000);
  expect([first.wire.closed, rival.wire.closed]).toEqual([CLOSE.goingAway, CLOSE.goingAway]);
  expect(links.nodes()).toEqual([]);
  links.closed(first.link);
});

test('a network partition drops packets in both directions until it is healed', () => {
  const [near, far] = [linked(7), linked(8)];
  links.partition({ sides: [[ME, 7], [8]] });
  links.send(8, bytes(8));
  links.message(far.link, bytes(ME, 8));
  // A packet from the other side is also dropped if a node on this side relays it.
  links.message(near.link, bytes(ME, 8));
  expect([far.wire.sent, near.wire.sent, owner.received]).toEqual([[], [], []]);
  expect(links.counters.packets_partitioned).toBe(3);
  links.send(7, bytes(7));
  links.partition(null);
  links.send(8, bytes(8));
  expect([near.wire.sent, far.wire.sent]).toEqual([[bytes(7)], [bytes(8)]]);
});

test('a node that no side lists reaches both, unless the partition is total', () => {
  const { wire } = linked(9);
  links.partition({ sides: [[ME], [8]] });
  links.send(9, bytes(9));
  links.partition({ sides: [[ME], [8]], isTotal: true });
  links.send(9, bytes(9, 9));
  expect(wire.sent).toEqual([bytes(9)]);
});

function observing(id: number, secret = SECRET) {
  const wire = new FakeWire();
  const link = links.add(wire) as Link;
  return { wire, link, heard: greet(link, observerHello(id), secret) };
}

const result = (size: number) =>
  encodeEnvelope({ kind: 'result', to: ME, from: ME, observer: 5, body: new Uint8Array(size) });

test('an observer needs the secret, is not a node, and cannot send packets', () => {
  expect(observing(5, 'cd'.repeat(16)).wire.closed).toBe(CLOSE.refused);
  const { heard, link } = observing(5);
  expect(heard).toEqual(welcome(ME));
  links.message(link, bytes(ME));
  expect([links.nodes(), owner.told, owner.received]).toEqual([[], [], []]);
});

test('reports for an observer that does not read are dropped, not queued', () => {
  const { wire } = observing(5);
  for (let i = 0; i < 1_000; i++) links.sendToObserver(5, result(100_000));
  expect(Buffer.concat(wire.sent).length).toBeLessThan(2.1 * PACKET_BYTES_MAX);
  expect(links.counters.reports_dropped).toBeGreaterThan(970);
});

test('a report does not join a queue of packets', () => {
  const { wire } = linked(2);
  wire.waiting = PACKET_BYTES_MAX;
  links.sendEnvelope(2, result(10), false);
  links.send(2, bytes(2));
  expect(wire.sent).toEqual([bytes(2)]);
});

test('a vanished observer is disconnected, and the number of observers is limited', () => {
  const all = Array.from({ length: OBSERVERS_MAX + 1 }, (_, id) => observing(id));
  const closed = all.map(({ wire }) => wire.closed);
  expect(closed).toEqual([...Array(OBSERVERS_MAX).fill(null), CLOSE.refused]);
  vi.advanceTimersByTime(29_000);
  links.message(all[1]?.link as Link, result(10));
  vi.advanceTimersByTime(2_000);
  expect([all[1]?.wire.closed, links.view().observers]).toEqual([null, 1]);
});

test.each([1, OBSERVERS_MAX - 1, OBSERVERS_MAX])('each of %i observers can reconnect', (count) => {
  const old = Array.from({ length: count }, (_, id) => observing(id).wire);
  const renewed = old.map((_, id) => observing(id).wire);
  expect(old.map(({ closed }) => closed)).toEqual(Array(count).fill(CLOSE.superseded));
  expect(renewed.map(({ closed }) => closed)).toEqual(Array(count).fill(null));
  expect(links.view().observers).toBe(count);
});

test('a node can reconnect any number of times', () => {
  for (let i = 0; i < 2 * LINKS_MAX; i++) expect(linked(2).wire.closed).toBe(null);
  expect(links.nodes()).toEqual([2]);
});

const channel = () => Object.assign(new FakeWire(), { isChannel: true });

test('a packet without a direct link goes to four relays, none of them cut off or a channel', () => {
  const local = channel();
  links.message(links.add(local) as Link, bytes(7, 2));
  local.sent.length = 0;
  const wires = [local, ...[3, 4, 5, 6, 7, 8].map((node) => linked(node).wire)];
  links.partition({ sides: [[3], [ME]] });
  links.send(9, bytes(9));
  links.sendEnvelope(9, result(1), true);
  links.sendEnvelope(9, result(1), false);
  expect(wires.map(({ sent }) => sent.length)).toEqual([0, 0, 2, 1, 1, 1, 0]);
  expect(links.counters).toMatchObject({ packets_unroutable: 0, reports_dropped: 1 });
  expect([2, 3, 9].map((node) => links.hasChannelTo(node))).toEqual([true, false, false]);
});

test.each([
  [true, true, CLOSE.superseded],
  [true, false, null],
  [false, true, null],
])('a new link replaces the old one at once only if both are channels: %s, %s', (...given) => {
  const [old, next] = given
    .slice(0, 2)
    .map((is) => (is ? channel() : new FakeWire())) as FakeWire[];
  for (const [id, wire] of [old, next].entries()) {
    const link = links.add(wire as FakeWire) as Link;
    greet(link, bytes(7, 2));
    links.message(link, answerOf({ ms: 1, id }));
  }
  expect([old?.closed, next?.closed]).toEqual([given[2], null]);
});

test('a fourth link to one node replaces the oldest', () => {
  const wires = [1, 2, 3, 4].map(() => linked(2).wire);
  expect(wires.map(({ closed }) => closed)).toEqual([CLOSE.superseded, null, null, null]);
});

test('an observer that connects again replaces its own link', () => {
  const [old, next] = [observing(5), observing(5)];
  expect([old.wire.closed, next.wire.closed]).toEqual([CLOSE.superseded, null]);
  expect(links.view().observers).toBe(1);
});

test('while there is no node, only observers get in, and a target is dialled again', () => {
  const target = { address: 'ws://a', name: 'A' };
  links.want([target]);
  owner.isReady = () => false;
  expect([linked(2).wire.closed, observing(5).wire.closed]).toEqual([CLOSE.later, null]);
  expect(links.add(new FakeWire(), target)).toBe(null);
  expect(links.counters.sockets_refused).toBe(2);
  vi.advanceTimersByTime(3_000);
  expect(dialled).toHaveLength(2);
});

test('a node’s link may be idle, and a largest packet passes in both directions', () => {
  const { link, wire } = linked(2);
  links.message(link, result(1));
  vi.advanceTimersByTime(60_000);
  links.message(link, new Uint8Array(PACKET_BYTES_MAX).fill(ME));
  for (const extra of [0, 1]) links.send(2, new Uint8Array(PACKET_BYTES_MAX + extra));
  expect([wire.closed, owner.received.length, wire.sent.length]).toEqual([null, 1, 1]);
  expect(links.counters).toMatchObject({ packets_dropped: 1, packets_mangled: 0 });
});

test('a peer that acknowledges nothing has no budget', () => {
  const { wire } = linked(2);
  for (let i = 0; i < 20; i++) links.send(2, new Uint8Array(PACKET_BYTES_MAX));
  expect(wire.sent).toHaveLength(20);
});

test('a process whose name is disputed can send no envelope', () => {
  linked(2, null, { ms: 5, id: 0.1 });
  links.message(linked(2, null, { ms: 1, id: 0.2 }).link, result(1));
  expect([owner.envelope.mock.calls, links.counters.packets_dropped]).toEqual([[], 1]);
});

test('a hello with this node’s name is a dispute, which ends when its time is up', () => {
  owner.greet = () => {
    throw Object.assign(new Error(), { name: 'Oneself' });
  };
  const { wire } = linked(ME);
  expect(wire.closed).toBe(null);
  vi.advanceTimersByTime(2_000);
  expect(wire.closed).toBe(CLOSE.refused);
});

test('an address whose link is lost is dialled again, unless its node has called meanwhile', () => {
  const targets = ['a', 'b'].map((name) => ({ address: `ws://${name}`, name }));
  links.want(targets);
  const both = targets.map((target, i) => linked(2 + i, target).link);
  linked(3);
  linked(4, { address: 'ws://c', name: 'C' });
  for (const link of both) links.closed(link);
  vi.advanceTimersByTime(3_000);
  expect(dialled.map(({ target }) => target.name)).toEqual(['a', 'b', 'a']);
});

test('after close, nothing is dialled, a late socket is closed, and no timer remains', () => {
  const target = { address: 'ws://b', name: 'B' };
  links.want([target]);
  links.close();
  const late = new FakeWire();
  expect(links.add(late, target)).toBeNull();
  links.want([target]);
  for (const { failed } of dialled) failed();
  expect([dialled.length, late.closed, vi.getTimerCount()]).toEqual([1, CLOSE.later, 0]);
});

test('an envelope takes the relay through which its node was last heard', () => {
  const relays = [2, 3, 4].map((node) => linked(node));
  links.send(9, bytes(9));
  for (const relay of [...relays].reverse()) {
    links.message(relay.link, bytes(8, ME, 9));
    for (const { wire } of relays) wire.sent.length = 0;
    links.sendEnvelope(9, bytes(5), true);
    expect(relays.filter(({ wire }) => wire.sent.length > 0)).toEqual([relay]);
  }
});
