/** Explore opens calm: few controls, none of them on the drawing, and the rest on request. */

import { expect, type Page, test } from '@playwright/test';
import { Playground, SIX_NODES } from '../support/page';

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

test('an example opens on the whiteboard with its steps, and a lesson after it in the course', async ({
  page,
}) => {
  await page.goto('/?whiteboard');
  await page.getByRole('button', { name: 'Examples' }).click();
  await page.getByRole('searchbox').fill('slow-node');
  await page.locator('.offer').first().click();
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Time' })).toBeVisible();
  await expect(page.getByRole('group', { name: 'Bob', exact: true })).toBeAttached();
  await page.getByRole('button', { name: /^Course/ }).click();
  await page.getByRole('button', { name: /^Start/ }).click();
  await expect(page.locator('.app.learn .lesson')).toContainText('Step 1 of');
});
