import { afterEach, expect, test, vi } from 'vitest';
import type { Member } from '../observing/members';
import { Windows } from './windows';

afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test.each([
  [4, 15],
  [34, 68],
])(
  '%i nodes that do not report from their window count as moving for %i s',
  async (length, seconds) => {
    vi.useFakeTimers();
    vi.stubGlobal('localStorage', { getItem: () => 'a window' });
    vi.stubGlobal('addEventListener', () => {});
    const names = Array.from({ length }, (_, i) => `N${i}`);
    const local = {
      names,
      storedZones: new Map(names.map((name) => [name, 'East'])),
      release: () => names.splice(0),
      isHeld: async () => true,
    };
    const windows = new Windows('teal', { local, onEnded() {}, guard() {}, changed() {} });
    const member = { name: 'N0', zone: 'East', state: 'unknown' } as Member;
    await vi.advanceTimersByTimeAsync(1_000 * seconds);
    expect(windows.explain(member).absence).toBe('moving');
    await vi.advanceTimersByTimeAsync(1_000);
    expect(windows.explain(member).absence).toBeUndefined();
  },
);
