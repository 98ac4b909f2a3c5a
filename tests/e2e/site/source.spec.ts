/** From a lesson to its code, and from an old address of the manual to today's page. */

import { expect, test } from '@playwright/test';
import { expectLegible } from '../support/drawing';
import { LESSONS } from '../support/reader';

test('a recap links to the source file of its lesson', async ({ page }) => {
  const { title, guide } = LESSONS.find(({ file }) => file.startsWith('03-')) ?? {};
  const step = (guide ?? []).findIndex((one) => 'recap' in one) + 1;
  const progress = JSON.stringify({ [title ?? '']: step });
  await page.addInitScript((text) => localStorage.setItem('dynamo-lessons', text), progress);
  await page.goto('/?course');
  await page.getByRole('button', { name: /^Continue: 3/ }).click();
  const link = page.getByRole('link', { name: 'src/node/handoff.rs' });
  await expect(link).toBeVisible({ timeout: 60_000 });
  await expectLegible(page, 'recap');
  const [source] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await expect(source.locator('pre')).toContainText('fn hand_over(');
});
