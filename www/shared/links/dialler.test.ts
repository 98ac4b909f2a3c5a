import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Dialler, REDIAL_MS_MAX, type Target } from './dialler';

const A = { address: 'ws://a', name: 'A' };
let dialled: Target[];
let dialler: Dialler;

beforeEach(() => {
  vi.useFakeTimers();
  dialled = [];
  dialler = new Dialler(
    (target) => dialled.push(target),
    () => false,
  );
  dialler.want([A]);
});

afterEach(() => vi.useRealTimers());

test('an address has one attempt at a time, however often it is wanted', () => {
  for (const attempts of [1, 2, 3]) {
    dialler.want([A]);
    dialler.look();
    vi.advanceTimersByTime(REDIAL_MS_MAX);
    expect(dialled).toHaveLength(attempts);
    dialler.failed(A);
  }
});

test('an address that is no longer wanted is not dialled again', () => {
  dialler.failed(A);
  dialler.stop();
  dialler.look();
  vi.advanceTimersByTime(REDIAL_MS_MAX);
  expect(dialled).toHaveLength(1);
});

test('a success resets the backoff, and tells which node is at the address', () => {
  for (let i = 0; i < 5; i++) {
    dialler.failed(A);
    vi.advanceTimersByTime(REDIAL_MS_MAX);
  }
  dialler.reached(A, 7);
  dialler.look();
  vi.advanceTimersByTime(200);
  dialler.stop();
  dialler.want([A]);
  expect(dialled.slice(6).map(({ node }) => node)).toEqual([7, 7]);
});

test('a member’s name counts at a seed’s address, but not at one that two members have', () => {
  const at = (address: string, names: string[]) => names.map((name) => ({ address, name }));
  dialler.want([...at('ws://b', ['', 'B', 'B']), ...at('ws://c', ['C', 'D'])]);
  expect(dialled.slice(1).map(({ name }) => name)).toEqual(['B', '']);
});
