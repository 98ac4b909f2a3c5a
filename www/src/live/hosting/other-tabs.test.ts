import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Member } from '../observing/members';
import { CHECK_MS, OtherTabs } from './other-tabs';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const checks = (count: number) => vi.advanceTimersByTimeAsync(count * CHECK_MS);
const SILENT = [{ name: 'A', observed: { isSilent: true } }] as Member[];

/** Returns a tab that sees these members, while another tab holds A. */
function watching(members: Member[], wanted: string[] = []) {
  const held = new Set(['A']);
  const names: string[] = [];
  const list = vi.fn(async () => ({ hasOtherStore: false }));
  const tabs = new OtherTabs({
    local: {
      names,
      journals: ['A'],
      lost: new Set(),
      list,
      isHeld: async (name) => held.has(name),
      adopt: async (free) => void names.push(...free),
    },
    members: () => members,
    isWatching: () => true,
    changed: () => {},
    takenChanged: () => {},
  });
  tabs.start(wanted);
  return { tabs, held, names, list };
}

test.each([[[]], [SILENT]])(
  'a tab takes over when the one it waits for closes',
  async (members) => {
    const { tabs, held, names } = watching(members);
    await checks(1);
    expect(tabs.unresponsive).toEqual([]);
    await checks(3);
    expect(tabs.unresponsive).toEqual(['A']);
    held.clear();
    await checks(1);
    expect([names, tabs.unresponsive]).toEqual([['A'], []]);
  },
);

test('the node of a tab that was simply closed stays down', async () => {
  const { tabs, held, names } = watching(SILENT);
  held.clear();
  await checks(10);
  expect([names, tabs.unresponsive]).toEqual([[], []]);
});

test('a node wanted from the start is taken over after the ring has appeared', async () => {
  const members: Member[] = [];
  const { held, names } = watching(members, ['A']);
  await checks(1);
  members.push({ name: 'A' } as Member);
  await checks(1);
  held.clear();
  await checks(1);
  expect(names).toEqual(['A']);
});

test('a silent node of this tab starts no worker to list the journals', async () => {
  const tabs = [true, false].map((isLocal) => watching(SILENT.map((it) => ({ ...it, isLocal }))));
  await checks(2);
  expect(tabs.map(({ list }) => list.mock.calls.length)).toEqual([0, 1]);
});
