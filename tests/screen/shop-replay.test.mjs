// The shop's run is replayed under another setting, and the timeline leads back to the first run.

import { expect, test } from 'vitest';
import { Explorer } from '../../www/src/features/health/explorer';
import { branches } from '../../www/src/features/timeline/branches';
import { pausedShop } from '../../www/src/state/paused-shop.test-support';
import { kill } from '../../www/src/state/shop.test-support';
import { click, find, findAll, treeOf } from './controls.mjs';
import { changeSettings } from './settings.mjs';

test('the same fault is replayed under another setting', async () => {
  const { app, play } = await pausedShop();
  const health = () => find(treeOf(new Explorer(app).panel(false)), { 'aria-label': 'Health' });
  const waitingHints = () => findAll(health(), { text: 'Hints wait' });
  await play(4000);
  await play(12_000, kill('E'));
  expect(find(health(), { 'data-testid': 'status' }).text).toBe('Degraded');
  const end = app.run.frame.now;

  await changeSettings(app, { 'quorum type': /^primaries/ }, 'Replay my actions');
  await app.playback.pause();
  await app.playback.seek(end);
  expect(health().text).toMatch(/need repair.*E is down/);
  expect(waitingHints()).toHaveLength(0);

  click(treeOf(branches(app, { from: 0, span: end })), 'A busy shop');
  await expect.poll(waitingHints, { timeout: 60_000 }).toHaveLength(1);
});
