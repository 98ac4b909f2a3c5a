/** Every example scenario is legible at the end of each step, in both layouts and on a phone. */

import { expect, test } from '@playwright/test';
import { expectLegibleOnBoth, LAPTOP } from '../support/drawing';
import { animations, showView } from '../support/page';
import { SCENARIOS } from '../support/scenarios';

for (const { id, scenario } of SCENARIOS) {
  test(`${id} is legible`, async ({ page }) => {
    await page.setViewportSize(LAPTOP);
    await animations(page, 'skip');
    await page.goto(`/?scenario=${id}`);
    const lesson = page.getByRole('region', { name: 'Lesson' });
    const onward = lesson.getByRole('button', { name: /^(Next|All lessons)$/ });
    for (const [i, step] of scenario.guide.entries()) {
      await expect(lesson).toContainText(`Step ${i + 1} of`);
      if (step.ask) await lesson.getByRole('button', { name: /Not sure/ }).click();
      if (step.at_ms ?? step.until) await expect(lesson.getByText('Replay')).toBeVisible();
      await expect(onward).toHaveAttribute('aria-disabled', 'false');
      await expectLegibleOnBoth(page, `${id}-${i + 1}`);
      if (i === 0) {
        await page.getByRole('button', { name: 'Explore' }).click();
        await expectLegibleOnBoth(page, `${id}-explore`);
        await page.getByRole('button', { name: 'Learn' }).click();
      }
      if (i + 1 < scenario.guide.length) await onward.click();
    }
    await page.getByRole('button', { name: 'Explore' }).click();
    for (const [view, drawn] of [
      ['Sequence', '.seq, .view .first'],
      ['Versions', '.lineage'],
    ] as const) {
      await showView(page, view);
      await expect(page.locator(drawn)).toBeVisible();
      await expectLegibleOnBoth(page, `${id}-${view}`);
    }
  });
}
