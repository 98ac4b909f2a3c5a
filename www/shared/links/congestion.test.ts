import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Congestion } from './congestion';

/** The slowest expected link needs four seconds for it. */
const PACKET = new Uint8Array(128 << 10);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function announced(packet: Uint8Array) {
  const sender: Congestion = new Congestion((bytes) => receiver.receive(bytes));
  const receiver: Congestion = new Congestion((bytes) => sender.receive(bytes));
  sender.announce(packet);
  const after = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return [sender.isCongested, receiver.isCongested];
  };
  return { receiver, after };
}

test('both ends are congested until shortly after a slow packet has arrived', () => {
  const { receiver, after } = announced(PACKET);
  expect(after(100)).toEqual([false, false]);
  expect(after(1_900)).toEqual([true, true]);
  expect(receiver.receive(PACKET)).toBe(false);
  expect(after(500)).toEqual([true, true]);
  expect(after(500)).toEqual([false, false]);
});

test('a link that breaks within a packet is congested only for as long as that may take', () => {
  const { after } = announced(PACKET);
  expect(after(4_500)).toEqual([true, true]);
  expect(after(500)).toEqual([false, false]);
});

test('a small packet is not announced', () => {
  expect(announced(new Uint8Array(30_000)).after(500)).toEqual([false, false]);
});
