import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { IdleLimit } from './idle-limit';
import type { Host, Member } from './members';

const pass = (minutes: number) => vi.advanceTimersByTime(minutes * 60_000);
const members = (...hosts: (Host | null)[]) => hosts.map((host) => ({ host }) as Member);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function started() {
  const disconnect = vi.fn();
  const limit = new IdleLimit(disconnect);
  limit.start();
  return { limit, disconnect };
}

test('a page disconnects an hour after its last use, even if the server never reported', () => {
  const { limit, disconnect } = started();
  pass(59);
  limit.onUse();
  pass(59);
  expect(disconnect).not.toHaveBeenCalled();
  pass(1);
  expect(disconnect).toHaveBeenCalledOnce();
});

test('a page stays connected to processes, also in an outage, until a Durable Object joins', () => {
  const { limit, disconnect } = started();
  limit.onMembers(members('process', 'this tab'));
  limit.onMembers(members(null, 'this tab'));
  pass(180);
  expect(disconnect).not.toHaveBeenCalled();
  limit.onMembers(members('process', 'durable-object'));
  pass(60);
  expect(disconnect).toHaveBeenCalledOnce();
});

test('using the page does not start a limit that is not running', () => {
  const { limit, disconnect } = started();
  limit.stop();
  limit.onUse();
  pass(180);
  expect(disconnect).not.toHaveBeenCalled();
});
