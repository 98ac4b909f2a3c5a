/** The task of every lesson can be done by touch on a phone. */

import { expect, test } from '@playwright/test';
import { plain } from '../../../www/src/state/content/format';
import { ACTS } from '../support/acts';
import { PHONE } from '../support/drawing';
import { animations, Playground } from '../support/page';
import { LESSONS, Reader } from '../support/reader';

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  for (const [i, { file, guide }] of LESSONS.entries()) {
    if (!guide.some((step) => step.do)) continue;
    test(`the task of lesson ${file} can be done by hand`, async ({ page }) => {
      await animations(page, 'skip');
      await page.goto(`/?lesson=${i + 1}`);
      const reader = new Reader(new Playground(page));
      const at = guide.findIndex((step) => step.do);
      for (const [before, step] of guide.slice(0, at).entries()) {
        await reader.step(before + 1);
        await reader.read(step.before);
        const notSure = reader.panel.getByRole('button', { name: /Not sure/ });
        if (step.ask ?? step.quiz) await notSure.click();
        await reader.nextButton.and(page.locator('[aria-disabled=false]')).click();
        await reader.read(step.after);
      }
      await reader.read(guide[at]?.before);
      const task = reader.panel.getByText(plain(guide[at]?.do?.task ?? '')).first();
      await expect(task).toBeInViewport({ ratio: 1 });
      // The picture keeps its size, so the controls of a long task are below the fold.
      await task.hover();
      await page.mouse.wheel(0, PHONE.height);
      await expect(reader.ring.button('Skip')).toBeInViewport({ ratio: 1 });
      await ACTS[file.slice(0, 2)]?.(reader);
      await reader.told(`Done. ${plain(guide[at]?.do?.done ?? '')}`);
    });
  }
});
