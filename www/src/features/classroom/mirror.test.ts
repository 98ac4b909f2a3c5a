import { expect, test } from 'vitest';
import type { Stories } from '../../state/stories';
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
