import { expect, test } from 'vitest';
import { openApp } from '../../state/test-engine';
import { tallyOf } from './checks';

test('a write that is lost from a buffer is never shown as surviving', async () => {
  const app = await openApp();
  await app.actions.load({
    version: 1,
    config: { nodes: 1, n: 1, r: 1, w: 1, write_buffer: 9, write_buffer_flush_ms: 1000 },
    script: [
      { at_ms: 100, put: { key: 'k', value: 'v' } },
      { at_ms: 300, crash: { node: 'A' } },
    ],
    until_ms: 1000,
  });
  await app.playback.seek(250);
  const before = tallyOf(app);
  await app.playback.seek(500);
  expect(before.excused).toBe(0);
  expect(tallyOf(app)).toMatchObject({ excused: 1, ok: before.ok - 1, bad: 0 });
});

test('no check keeps waiting after a restart has ended the last fault', async () => {
  const app = await openApp();
  await app.playback.seek(3000);
  expect(tallyOf(app).wait).toBeGreaterThan(0);
  await app.actions.command({ restart: { node: 'C' } });
  await app.playback.seek(10_000);
  expect(tallyOf(app)).toMatchObject({ wait: 0, bad: 0 });
});
