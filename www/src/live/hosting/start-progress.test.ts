import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Supervisor } from '../../engine/peer/supervisor';
import type { Member } from '../observing/members';
import { CONNECTED_STALL_MS, STALL_MS, StartProgress } from './start-progress';

let progress: StartProgress;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('document', { hidden: false });
  progress = new StartProgress();
});
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

/** A number stands for a node of this tab that reports so many links. */
type State = 'queued' | 'failed' | 'retried' | 'silent' | 'elsewhere' | number;

function update(states: State[], isChecked = false, hasRunBefore = false): void {
  const named = (is: (state: State) => boolean) =>
    states.flatMap((it, i) => (is(it) ? `${i}` : []));
  const running = named((it) => it === 'silent' || typeof it === 'number');
  const local = {
    names: named((it) => it !== 'failed' && it !== 'elsewhere'),
    failed: new Set(named((it) => it === 'failed' || it === 'retried')),
    supervisor: (name: string) =>
      ({ started: running.includes(name) ? { id: Number(name) } : null }) as Supervisor,
  };
  const reportOf = (it: State) => (typeof it === 'number' ? { links: Array(it) } : null);
  const members = states.map((it, id) => ({ id, observed: { report: reportOf(it) } }) as Member);
  progress.update(local, members, isChecked, hasRunBefore);
}

function stay(states: State[], ms: number): void {
  update(states);
  for (let passed = 0; passed < ms; passed += 1_000) {
    vi.advanceTimersByTime(1_000);
    update(states);
  }
}

test.each<[State[], Partial<StartProgress>]>([
  [[2, 2, 2, 'elsewhere'], { total: 3, running: 3, connected: 3, isOver: true, isStuck: false }],
  [[2, 1, 'silent'], { total: 3, running: 3, connected: 1, isOver: false, isStuck: false }],
  [[0, 'queued', 'failed'], { total: 3, running: 1, connected: 0, isOver: false, isStuck: false }],
  [[1, 1, 'failed'], { total: 3, running: 2, connected: 2, isOver: false, isStuck: true }],
  [[1, 1, 'retried'], { total: 3, running: 2, isOver: false, isStuck: false }],
])('the nodes %j count as %j', (states, expected) => {
  update(states, true);
  expect(progress).toMatchObject(expected);
});

test('a start ends with the first check of health, and later failures are not its own', () => {
  update([1, 1]);
  expect(progress.isOver).toBe(false);
  update([1, 1], true);
  stay([0, 'failed'], STALL_MS);
  expect(progress).toMatchObject({ isOver: true, isStuck: false });
});

test('a start stalls unless more nodes run or connect than ever before', () => {
  const steps: State[][] = [
    [0, 'queued'],
    [0, 0],
    [1, 0],
  ];
  for (const states of steps) {
    stay(states, STALL_MS - 1_000);
    expect(progress.isStuck).toBe(false);
    update(['silent', 'queued']);
    stay(states, 1_000);
    expect(progress.isStuck).toBe(true);
  }
});

test('one damaged journal is not blamed on the browser', () => {
  update([0, 'failed', 'failed'], true, true);
  expect(progress.isStuck).toBe(true);
  update([1, 1, 'failed'], true, true);
  expect(progress).toMatchObject({ isOver: true, isStuck: false });
});

test('nodes that have all connected get longer to settle', () => {
  stay([1, 1], CONNECTED_STALL_MS - 1_000);
  expect(progress.isStuck).toBe(false);
  stay([1, 1], 1_000);
  expect(progress.isStuck).toBe(true);
});

test('a tab that is suspended, hidden or without nodes does not stall', () => {
  update(['silent']);
  vi.advanceTimersByTime(STALL_MS);
  update(['silent']);
  vi.stubGlobal('document', { hidden: true });
  stay(['silent'], STALL_MS);
  expect(progress.isStuck).toBe(false);
  vi.stubGlobal('document', { hidden: false });
  stay(['elsewhere'], STALL_MS);
  expect(progress.isStuck).toBe(false);
});
