/** A visitor's own key on a phone, during a network partition. */

import { expect, test } from '@playwright/test';
import { expectLegible } from '../support/drawing';
import { Playground } from '../support/page';
import { expectReadable, LOW_PHONES } from '../support/readable';

const SLOW = { timeout: 90_000 };
const SIDES = { 'West and Central': 8, East: 4 };

for (const phone of LOW_PHONES) {
  test(`the chosen side’s ring can be read at ${phone.width} px`, async ({ page }) => {
    await page.setViewportSize(phone);
    const ring = await Playground.openRunning(page, '/?explore');
    await page.getByRole('tab', { name: 'Actions' }).click();
    await ring.unfold('East');
    await ring.button('Cut off East').click();
    await expect(ring.sentence).toContainText('East is cut off');
    await ring.button('Put or get your own key').click();
    const form = page.getByRole('form', { name: 'Request form' });
    await form.getByLabel('Key', { exact: true }).fill('hat');
    for (const [side, nodes] of Object.entries(SIDES)) {
      await form.getByRole('radio', { name: side }).check();
      await form.getByLabel('Value', { exact: true }).fill(`${nodes} red`);
      await ring.button('Put').click();
      await expect(page.locator('.label.client')).toContainText(`${nodes} red`);
      await expect(page.locator('.label.client')).toContainText('Saved', SLOW);
      await expect(ring.sentence).toContainText('Your write succeeded', SLOW);
      await ring.button('Pause').click();
      await expect(page.locator('.side-title')).toHaveText([side]);
      await expect(ring.button(/^Node /)).toHaveCount(nodes);
      expect((await page.locator('.dial').boundingBox())?.width).toBeGreaterThan(130);
      await expectLegible(page, `own-key-${phone.width}-${nodes}`);
      await expectReadable(ring.sentence);
      await expect(ring.button('Reconnect East')).toBeInViewport({ ratio: 0.99 });
      await ring.button('Play').click();
    }
    await ring.button('Reconnect East').click();
    await expect(ring.button(/^Node /)).toHaveCount(12);
  });
}
