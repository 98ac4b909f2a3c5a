import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ABSENCE_MS_MAX, NODES_MAX } from '../../shared/room-texts.ts';
import type { PacketReader } from './room-ring.ts';
import { Rooms } from './rooms.ts';

const stored = new Map<string, string>();
let alarm = 0;

function restarted(): Rooms {
  const rooms = new Rooms({} as PacketReader);
  rooms.restore({
    load: () => [...stored.values()],
    save: (code, text) => stored.set(code, text),
    remove: (code) => stored.delete(code),
    wakeAt(time) {
      alarm = time;
    },
  });
  return rooms;
}

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  stored.clear();
});
afterEach(() => void vi.useRealTimers());

test('one alarm deletes each forgotten class when it expires', () => {
  const rooms = restarted();
  const openings = [0, 1000, 5000];
  for (const time of openings) {
    vi.setSystemTime(time);
    rooms.open();
  }
  for (const [i, time] of openings.entries()) {
    expect([alarm, stored.size]).toEqual([time + ABSENCE_MS_MAX, openings.length - i]);
    vi.setSystemTime(alarm);
    restarted().endExpired();
  }
  expect(stored.size).toBe(0);
});

test('the places of a ring outlast restarts', async () => {
  const { code } = restarted().open();
  const places = {
    ring: '#ring=a',
    nodes: Array.from({ length: NODES_MAX }, (_, i) => `V${61 + i}`),
  };
  stored.set(code, JSON.stringify({ ...JSON.parse(stored.get(code) ?? ''), places }));
  restarted();
  const found = await restarted().find({ code, pass: '' }, '');
  if (typeof found === 'string') throw new Error(found);
  found.room.places.open('#ring=a.secret');
  expect(['K1', 'V61'].map((name) => found.room.places.claim(name))).toEqual([false, true]);
});
