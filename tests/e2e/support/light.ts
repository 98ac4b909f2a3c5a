/**
 * A cheaper `test`, for one tab of the simulator. Its tests share a browser context, which is reset
 * between them. Tests of real rings, storage or the engine's digests use Playwright's own.
 */

import { test as base } from '@playwright/test';
import type { AnimationMode } from '../../../www/src/state/guide/animations';
import { animations } from './page';

/** A page lives too briefly here to gain from optimised WebAssembly. */
const FLAGS = ['--js-flags=--liftoff-only'];

const isChromium = process.env.E2E_BROWSER !== 'firefox';

export const test = base.extend<{ animationMode: AnimationMode }>({
  animationMode: ['skip', { option: true }],
  reuseContext: isChromium,
  launchOptions: async ({ launchOptions }, use) =>
    use({ ...launchOptions, args: [...(launchOptions.args ?? []), ...(isChromium ? FLAGS : [])] }),
  page: async ({ page, context, animationMode }, use) => {
    if (isChromium) {
      // Playwright has reset the storage, but not these.
      await context.clearPermissions();
      await page.evaluate("name = ''");
      const session = await context.newCDPSession(page);
      await session.send('Page.resetNavigationHistory');
      await session.detach();
    }
    await animations(page, animationMode);
    await use(page);
  },
});
