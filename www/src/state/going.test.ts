/** Play in a lesson, which turns the screens by itself. */

import { afterEach, expect, test, vi } from 'vitest';
import { openApp } from './test-engine';

afterEach(() => vi.unstubAllGlobals().useRealTimers());

test('Play goes on through the screens after the last step, and stops at the last', async () => {
  vi.stubGlobal('dynamoAnimations', 'skip');
  const { guide, going } = await openApp();
  const last = { say: 'Two.', after: [{ say: 'Three.' }, { say: 'Four.' }] };
  await guide.open({ version: 1, until_ms: 1000, guide: [{ say: 'One.' }, last] });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  expect([going.start(), going.isOn]).toEqual([true, true]);
  await vi.waitUntil(async () => {
    await vi.advanceTimersByTimeAsync(going.wait_ms);
    return !going.isOn;
  }, 10_000);
  expect(guide.shown?.say).toBe('Four.');
});
