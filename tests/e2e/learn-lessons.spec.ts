/** Every lesson in the Learn layout, with legible labels on a projector and on a phone. */

import { expect, test } from '@playwright/test';
import { ACTS, showMe } from './acts';
import { expectLegible } from './drawing';
import { animations, Playground } from './page';
import { LESSONS, Reader } from './reader';

const PROJECTOR = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };

for (const [i, lesson] of LESSONS.entries()) {
  test(`lesson ${lesson.file} is legible at every step`, async ({ page }) => {
    await page.setViewportSize(PROJECTOR);
    await animations(page, 'hold');
    await page.goto(`/?lesson=${i + 1}`);

    const reader = new Reader(new Playground(page));
    const number = lesson.file.slice(0, 2);
    reader.look = async (step) => {
      // A recap, an exam question or a table has no drawing to check.
      if (step !== 'task' && !lesson.guide[Number(step) - 1]?.look) return;
      await reader.ring.button('Present').press('Enter');
      await expect(page.locator('.learn .wall')).toBeVisible();
      // The time that the answer quotes is on the ring.
      if (number === '10' && step === '2') {
        await expect(page.locator('.centre')).toContainText(/after (2\.[5-9]|3\.[0-4]) s/);
      }
      if (step === 'task') await expect(reader.ring.button('Send')).toBeVisible();
      await expectLegible(page, `${number}-${step}`);
      await page.keyboard.press('Escape');
      await page.setViewportSize(PHONE);
      await expectLegible(page, `${number}-${step}`);
      await page.setViewportSize(PROJECTOR);
      await expect(page.locator('.guide .desk')).toHaveCount(0);
    };
    await reader.take(lesson, ACTS[number] ?? showMe);
    const onward = lesson === LESSONS.at(-1) ? 'All lessons' : 'Next lesson';
    await expect(reader.ring.button(onward)).toBeVisible();
  });
}
