import { expect, test } from 'vitest';
import { captionEvents } from './caption';
import { openApp, SCENARIO } from './test-engine';

test('below the history of a key, no caption concerns another key of a workload', async () => {
  const app = await openApp();
  const workload = { keys: 50, clients: 4, ops_per_second: 50, for_ms: 2000 };
  await app.actions.load({ ...SCENARIO, script: [{ at_ms: 0, workload }] });
  await app.playback.seek(1000);
  const forwards = () => captionEvents(app).filter(({ kind }) => kind === 'forward');
  expect(forwards()).not.toEqual([]);
  app.ui.select({ tab: 'key', key: 'cart:ann' });
  app.ui.showView('history');
  expect(forwards()).toEqual([]);
});
