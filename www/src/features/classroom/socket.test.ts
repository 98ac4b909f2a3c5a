import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ROOM_CLOSE } from '../../../shared/room-texts';
import { RoomSocket } from './socket';

let sockets: FakeSocket[];
let page: EventTarget;

class FakeSocket {
  static OPEN = 1;
  readyState = 0;
  sent: object[] = [];
  onopen?: () => void;
  onmessage?: (event: { data: string }) => void;
  onclose?: (event: { code: number }) => void;
  constructor() {
    sockets.push(this);
  }
  send = (text: string) => this.sent.push(JSON.parse(text));
  close = () => {};
  receive = (message: object) => this.onmessage?.({ data: JSON.stringify(message) });
  accept() {
    this.readyState = FakeSocket.OPEN;
    this.onopen?.();
    this.receive({ here: [] });
  }
}

function connect() {
  const handlers = {
    role: '',
    hello: () => ({}),
    connected: vi.fn(),
    heard: vi.fn(),
    lost: vi.fn(),
  };
  new RoomSocket('482193', handlers);
  return handlers;
}

beforeEach(() => {
  vi.useFakeTimers();
  sockets = [];
  page = new EventTarget();
  vi.stubGlobal('WebSocket', FakeSocket);
  vi.stubGlobal('location', { origin: 'https://class.example' });
  vi.stubGlobal('fetch', () => Promise.reject());
  vi.stubGlobal('document', { hidden: false });
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('an idle connection sends heartbeats, and is replaced when one is not answered', async () => {
  const { connected, lost } = connect();
  sockets[0]?.accept();
  for (let i = 0; i < 3; i++) {
    await vi.advanceTimersByTimeAsync(10_000);
    sockets[0]?.receive({ pong: true });
  }
  expect(sockets[0]?.sent).toEqual([{ hello: {} }, ...Array(3).fill({ ping: true })]);
  expect(lost).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(11_800);
  expect(lost).toHaveBeenCalledExactlyOnceWith(1006, false);
  sockets[1]?.accept();
  expect(connected).toHaveBeenCalledTimes(2);
});

test('retries for a missing room slow down and stop, until the user returns', async () => {
  connect();
  const refuseFor = async (seconds: number) => {
    const before = sockets.length;
    for (let i = 0; i < seconds; i++) {
      sockets.at(-1)?.onclose?.({ code: ROOM_CLOSE.nowhere });
      await vi.advanceTimersByTimeAsync(1000);
    }
    return sockets.length - before;
  };
  expect(await refuseFor(30)).toBeGreaterThan(8);
  await refuseFor(270);
  expect(await refuseFor(300)).toBeLessThanOrEqual(40);
  await refuseFor(6600);
  expect(await refuseFor(60), 'after two hours').toBeGreaterThan(0);
  await refuseFor(3000);
  expect(await refuseFor(3600)).toBe(0);
  page.dispatchEvent(new Event('visibilitychange'));
  expect(await refuseFor(1)).toBe(1);
});

test('a page that was removed does not reconnect', async () => {
  const { lost } = connect();
  sockets[0]?.onclose?.({ code: ROOM_CLOSE.out });
  page.dispatchEvent(new Event('online'));
  await vi.advanceTimersByTimeAsync(60_000);
  expect([sockets.length, lost.mock.calls]).toEqual([1, [[ROOM_CLOSE.out, true]]]);
});

test('in Firefox, no further socket fails while the server is away', async () => {
  vi.stubGlobal('navigator', { userAgent: 'Firefox/140.0' });
  connect();
  sockets[0]?.onclose?.({ code: 1006 });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(sockets).toHaveLength(1);
  vi.stubGlobal('fetch', async () => ({ status: 426 }));
  await vi.advanceTimersToNextTimerAsync();
  expect(sockets).toHaveLength(2);
});
