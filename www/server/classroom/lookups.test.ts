import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Lookups, TOO_MANY } from './lookups.ts';

const SCHOOL = '192.0.2.7';
let lookups: Lookups<string>;
let tried: string[];

beforeEach(() => {
  vi.useFakeTimers();
  tried = [];
  lookups = new Lookups((code) => {
    tried.push(code);
    return code === 'right' ? 'room' : undefined;
  });
});
afterEach(() => void vi.useRealTimers());

const guess = (count: number, address = SCHOOL, prefix = 'wrong') =>
  Array.from({ length: count }, (_, i) => lookups.find(`${prefix} ${i}`, address));
const joinAll = () => Promise.all(Array.from({ length: 60 }, () => lookups.find('right', SCHOOL)));

test('a class behind one address joins at once, despite some typing errors', async () => {
  await Promise.all(guess(19));
  expect(await joinAll()).toEqual(Array(60).fill('room'));
});

test('after twenty wrong codes the right one waits too, but a class waits only once', async () => {
  await Promise.all(guess(20));
  const joined = joinAll();
  expect(await lookups.find('right', '192.0.2.8')).toBe('room');
  await vi.advanceTimersByTimeAsync(2_999);
  expect(tried).toHaveLength(21);
  await vi.advanceTimersByTimeAsync(1);
  expect(await joined).toEqual(Array(60).fill('room'));
});

test('parallel guesses are no faster, and a refusal does not depend on the code', async () => {
  const guesses = [...guess(100), lookups.find('right', SCHOOL), ...guess(900, SCHOOL, 'more')];
  await vi.advanceTimersByTimeAsync(9_000);
  const results = await Promise.all(guesses);
  expect(tried).toHaveLength(23);
  expect(results.slice(23)).toEqual(Array(978).fill(TOO_MANY));
});

test('a class that retries its code while the server restarts is not slowed down', async () => {
  for (let i = 0; i < 500; i++) expect(await lookups.find('old', SCHOOL)).toBeUndefined();
  expect(await lookups.find('right', SCHOOL)).toBe('room');
});

test('the addresses of one IPv6 network share an allowance', async () => {
  await Promise.all(guess(20, '2001:db8::1'));
  void lookups.find('same network', '2001:DB8:0:0:1:2:3:4');
  await lookups.find('other network', '2001:db8:0:1::1');
  expect(tried.slice(20)).toEqual(['other network']);
});
