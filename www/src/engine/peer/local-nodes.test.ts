import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LocalNodes } from './local-nodes';
import type { WorkerCall } from './messages';
import { TIMEOUT_SECONDS } from './node-worker';

vi.mock('./module', () => ({ peerModule: async () => ({}) }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

const named = (length: number): string[] => Array.from({ length }, (_, i) => `N${i}`);

/** A tab whose workers list these journals, if there are any, and respond to nothing else. */
function tab(names?: string[]) {
  const workers = new Set();
  class Worker {
    onmessage = (_: unknown) => {};
    postMessage({ id, call }: WorkerCall) {
      workers.add(this);
      if (call === 'list' && names) this.onmessage({ data: { id, value: { opfs: { names } } } });
    }
    terminate() {
      workers.delete(this);
    }
  }
  vi.stubGlobal('Worker', Worker);
  vi.stubGlobal('navigator', { locks: { request: (_name, _options, hold) => hold({}) } });
  const link = { ring: 'teal', secret: '', via: '', as: '', without: [] };
  return { workers, local: new LocalNodes(link, { changed() {}, warn() {} }) };
}

test.each([
  ['listing', undefined, TIMEOUT_SECONDS.journals],
  ['starting', [], TIMEOUT_SECONDS.start],
])('a worker that hangs while %s is terminated and reported', async (_, journals, seconds) => {
  const { local, workers } = tab(journals);
  const failure = local.found(['A']).catch(String);
  await vi.advanceTimersByTimeAsync(1_000 * seconds - 1);
  expect(workers.size).toBe(1);
  await vi.advanceTimersByTimeAsync(1);
  expect([workers.size, vi.getTimerCount()]).toEqual([0, 0]);
  expect(await failure).toContain('does not respond');
});

test('a window that runs 34 of 102 stored nodes starts 17 at a time', async () => {
  const { local, workers } = tab(named(102));
  void local.adopt(named(34));
  await vi.advanceTimersByTimeAsync(0);
  expect(workers.size).toBe(17);
});
