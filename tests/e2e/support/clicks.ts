/** Quick mouse clicks that carry their own times, so that the machine's speed does not matter. */

import type { Locator, Page } from '@playwright/test';

/** Returns a function that makes the next click of one series, which the system counts. */
export function clicks(page: Page, gapMs = 200): (control: Locator) => Promise<void> {
  let began: number | undefined;
  let clickCount = 0;
  return async (control) => {
    await control.hover();
    const { x = 0, y = 0, width = 0, height = 0 } = (await control.boundingBox()) ?? {};
    const session = await page.context().newCDPSession(page);
    began ??= Date.now();
    const timestamp = (began + clickCount * gapMs) / 1000;
    clickCount += 1;
    const press = { x: x + width / 2, y: y + height / 2, clickCount, timestamp };
    for (const type of ['mousePressed', 'mouseReleased'] as const)
      await session.send('Input.dispatchMouseEvent', { type, button: 'left', ...press });
    await session.detach();
  };
}
