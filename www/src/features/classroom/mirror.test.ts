import { expect, test } from 'vitest';
import type { Stories } from '../../state/shop/stories';
import { openApp } from '../../state/test-engine';
import { Mirror } from './mirror';

test.each([true, false])(
  'the presenter’s run is moved only outside a story (%s)',
  async (isOpen) => {
    const app = await openApp();
    app.ui.stories = { isOpen } as Stories;
    await app.playback.seek(1500);
    const mirror = new Mirror(app, () => {});
    mirror.stop();
    await mirror.look();
    await mirror.look();
    expect(app.run.frame.now === 1500).toBe(isOpen);
  },
);

test('a seek that is under way is not undone', async () => {
  const app = await openApp();
  const mirror = new Mirror(app, () => {});
  mirror.stop();
  await mirror.look();
  await Promise.all([app.session.seek(5000), mirror.look()]);
  expect((await app.session.ask('state', {})).now_ms).toBe(5000);
});

test.each(['entering', 'playing'] as const)('a step that is %s is not moved', async (phase) => {
  const app = await openApp();
  app.guide.phase = phase;
  const mirror = new Mirror(app, () => {});
  mirror.stop();
  await mirror.look();
  await mirror.look();
  expect(app.run.frame.now).toBe(0);
});
