/** The stress test in the page, on real workers. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { PHONE } from '../support/drawing';
import { Live, SLOW } from '../support/live';

const marks = (page: Page, fate: string) => page.getByRole('option', { name: fate });

/** Returns the acknowledged writes and the lost share in a row of the table. */
async function figures(page: Page, row: RegExp): Promise<[number, string]> {
  const cells = await page.getByRole('row', { name: row }).getByRole('cell').allInnerTexts();
  return [Number(cells[0]), cells[2] ?? ''];
}

test('three runs lose writes, lose writes and lose none, beside the visitor’s ring', async ({
  page,
  browserName,
}) => {
  test.skip(browserName !== 'chromium', 'It counts the workers, which needs Chromium.');
  await page.addInitScript('globalThis.dynamoStressSpeed = 2');
  await page.setViewportSize({ width: 1280, height: 720 });
  const live = await Live.open(page);
  await live.press('Add milk');
  await live.press('Kill C');
  await expect(live.main).toHaveText('Add eggs', SLOW);
  await live.useTool('Stress test');
  await expect(page).toHaveURL(/\?live&stress$/);
  await expect(live.main).toBeFocused();

  await page.keyboard.press('Enter');
  await expect(live.main).toHaveText('Try a strict quorum', SLOW);
  const [lost, kept] = [await marks(page, 'then lost').count(), await marks(page, 'kept').count()];
  expect(Math.min(lost, kept)).toBeGreaterThan(0);
  const share = `${Math.round((100 * lost) / (lost + kept))}%`;
  expect(await figures(page, /last write wins/)).toEqual([lost + kept, share]);
  await expect(live.caption).toContainText(
    `${lost} of ${lost + kept} acknowledged writes are gone`,
  );
  const explanation = page.locator('.explanation');
  await expect(explanation).toContainText(/acknowledged by \w and \w\..*’s write of .* replaced/);
  const { scrollHeight } = await page
    .locator('.app')
    .evaluate(({ scrollHeight }) => ({ scrollHeight }));
  expect(scrollHeight).toBeLessThanOrEqual(720);
  expect(await violations(page)).toEqual([]);

  await page.getByRole('listbox', { name: 'Writes' }).focus();
  for (const key of ['ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowDown', 'Home']) {
    await page.keyboard.press(key);
  }
  const first = page.getByRole('group', { name: 'Bob' }).getByRole('option').first();
  await expect(first).toHaveAttribute('aria-selected', 'true');
  await expect(explanation).toContainText(/^\s*Bob’s write of \d /);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save picture' }).click();
  expect((await download).suggestedFilename()).toBe('stress-test.png');

  await live.press('Try a strict quorum');
  await page.setViewportSize(PHONE);
  await live.press('Merge the siblings');
  await expect(live.main).toHaveText('Run it again', SLOW);
  const acknowledged = await marks(page, 'kept').count();
  expect(await figures(page, /merge the siblings/)).toEqual([acknowledged, '0%']);
  await expect(live.caption).toContainText(`None of ${acknowledged} acknowledged writes was lost`);
  await page.getByRole('button', { name: 'with a strict quorum' }).click();
  await marks(page, ': failed').first().click();
  await expect(explanation).toContainText(/failed: /);
  const width = await page.locator('.app').evaluate((app) => app.scrollWidth);
  expect(width).toBeLessThanOrEqual(PHONE.width);

  await page.goBack();
  await expect(live.node('C')).toHaveAccessibleName(/crashed/);
  await live.press('Add eggs');
  await expect
    .poll(() => page.workers().filter((worker) => !worker.url().includes('painter')).length)
    .toBe(5);
  await page.goForward();
  await expect(live.main).toHaveText('Run it again');
  expect(await figures(page, /merge the siblings/)).toEqual([acknowledged, '0%']);
});

test('leaving in the middle of a run ends its workers', async ({ page, browserName }) => {
  const live = await Live.open(page, '/?live&stress');
  await live.press('Run with last write wins');
  await expect(marks(page, 'acknowledged').first()).toBeVisible(SLOW);
  await page.getByRole('button', { name: 'Back to the ring' }).click();
  await expect(live.main).toHaveText('Add milk', SLOW);
  await expect(page).toHaveURL(/\?live$/);
  if (browserName !== 'chromium') return;
  await expect
    .poll(() => page.workers().filter((worker) => !worker.url().includes('painter')).length)
    .toBe(6);
});

test('a run during which the page was suspended gets no verdict', async ({ page }) => {
  const live = await Live.open(page, '/?live&stress');
  await live.press('Run with last write wins');
  await expect(marks(page, 'acknowledged').first()).toBeVisible(SLOW);
  await page.evaluate(() => {
    for (const end = Date.now() + 3_000; Date.now() < end;);
  });
  await expect(live.caption).toContainText('The run was interrupted');
  await expect(page.getByRole('row', { name: /^the last write wins/ })).toContainText('not run');
  await expect(live.main).toHaveText('Run it again');
});
