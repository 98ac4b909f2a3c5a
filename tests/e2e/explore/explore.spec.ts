/** Explore opens calm: few controls, none of them on the drawing, and the rest on request. */

import { expect, type Page, test } from '@playwright/test';
import { Playground, SIX_NODES, unfoldTools } from '../support/page';

/** Skip links appear only when they have the focus. */
const CONTROLS =
  'button, a:not(.unseen), input, select, summary, [role=slider], [role=button]:not(.ring *)';
const controlsIn = (page: Page, part: string) =>
  page.locator(part).locator(CONTROLS).filter({ visible: true });

for (const [width, height] of [
  [1920, 1080],
  [1366, 768],
  [1000, 700],
  [390, 844],
] as const) {
  test(`at ${width} pixels Explore opens with few controls`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await Playground.open(page, '/?explore');
    await expect(page.getByTestId('status')).toBeAttached();
    // The entries of the key are read as text.
    const rows = await controlsIn(page, '.mark-key').count();
    expect((await controlsIn(page, '.app').count()) - rows).toBeLessThanOrEqual(28);
    await expect(controlsIn(page, '.view')).toHaveCount(
      await controlsIn(page, '.view > .mark-key').count(),
    );
  });
}

test('the legend, the checks and the details of time appear on request', async ({ page }) => {
  // The legend lists the types of the messages that have been sent.
  await page.goto(SIX_NODES);
  const ring = new Playground(page);
  for (const [opener, detail] of [
    [ring.button('Legend'), page.getByRole('list', { name: 'Message types' })],
    [ring.button('Inspector'), page.getByRole('tablist', { name: 'Inspector' })],
    [page.getByRole('heading', { name: /^Checks/ }), page.getByRole('list', { name: 'Checks' })],
    [ring.button('Timeline'), page.getByRole('slider', { name: 'Speed' })],
  ] as const) {
    await expect(detail).toBeHidden();
    await opener.click();
    await expect(detail).toBeInViewport();
  }
});

for (const layout of ['learn', 'explore']) {
  test(`after a tool, a guided scenario opens in the address’s layout, ${layout}`, async ({
    page,
  }) => {
    await page.goto(`/?course&layout=${layout}`);
    await unfoldTools(page);
    await page.getByRole('button', { name: /^Futures/ }).click();
    await page.getByRole('button', { name: /^Scenario: / }).click();
    await page.getByRole('searchbox').fill('slow-node');
    await page.locator('.offer').first().click();
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
    await expect(page.getByRole('region', { name: 'Time' })).toHaveCount(+(layout === 'explore'));
    await expect(page.getByRole('group', { name: /^Ring of/ })).toBeVisible();
  });
}
