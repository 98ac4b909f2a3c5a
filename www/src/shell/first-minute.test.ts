/** The first minute's clock in both layouts, on the real router and simulator. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { textOf } from '../features/figures/test-support';
import { FirstMinute } from '../features/first-minute/first-minute';
import { kill } from '../state/shop.test-support';
import { openTab } from './navigation/tab.test-support';

const SOON = { timeout: 30_000, interval: 5 };

async function withMilk() {
  vi.stubGlobal('dynamoAnimations', 'skip');
  const { app, go } = await openTab();
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  vi.stubGlobal('requestAnimationFrame', (draw: FrameRequestCallback) =>
    setTimeout(() => draw(performance.now()), 1),
  );
  app.playback.player.start();
  onTestFinished(() => {
    app.playback.player.stop();
    vi.unstubAllGlobals();
  });
  const minute = new FirstMinute(app);
  const offers = (label: RegExp) =>
    vi.waitFor(() => expect(textOf(minute.template())).toMatch(label), SOON);
  await go({ subject: { kind: 'first-minute' } });
  // The later sentences and the look ahead come in one download.
  await vi.dynamicImportSettled();
  minute.next();
  await offers(/Kill C$/);
  return { app, minute, offers };
}

test.each([
  ['learn', true],
  ['explore', false],
] as const)(
  'in %s, whether a passage follows a visitor’s kill is %s',
  async (layout, hasPassage) => {
    const { app, offers } = await withMilk();
    app.ui.adjust({ layout });
    const killed_ms = app.run.frame.now;
    await app.actions.act(kill('C'));
    await offers(/Add eggs$/);
    expect([app.ui.layout, app.run.frame.now > killed_ms + 1]).toEqual([layout, hasPassage]);
  },
);

test.each([
  [{ restart: { node: 'C' } }, /Kill C$/],
  [kill('D'), /Add eggs$/],
])('the command %j ends a passage at once', async (command, offer) => {
  const { app, offers } = await withMilk();
  vi.stubGlobal('dynamoAnimations', 'hold');
  await app.actions.act(kill('C'));
  await vi.waitFor(() => expect(app.playback.player.playing).toBe(true), SOON);
  await app.actions.act(command);
  await offers(offer);
});

test('the clicker skips whatever plays, and the last caption is one plain sentence', async () => {
  const { app, minute, offers } = await withMilk();
  vi.stubGlobal('dynamoAnimations', 'hold');
  for (const label of ['Add eggs', 'Kill B too', 'Add jam', 'Restart both', 'Take the course']) {
    const offer = new RegExp(`${label}$`);
    const isPlaying = () => app.playback.player.playing;
    minute.next();
    await vi.waitUntil(() => isPlaying() || offer.test(textOf(minute.template())), SOON);
    if (isPlaying()) minute.next();
    await offers(offer);
  }
  await offers(/^That was hinted handoff: the hints went home, and every replica has caught up\./);
});
