/**
 * Every lesson from its first step to its last, as a reader takes it: each second step by keyboard,
 * the others by pointer, and the task by what the page shows.
 */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { ACTS, showMe } from '../support/acts';
import { LESSONS, Reader } from '../support/reader';

for (const lesson of LESSONS) {
  test(`lesson ${lesson.file} is played to its end`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const reader = await Reader.open(page, lesson.title);
    const act = ACTS[lesson.file.slice(0, 2)] ?? showMe;
    let isSeen = false;
    reader.look = async (what) => {
      // An analysis is seconds, and one question has all that the others have.
      if (isSeen || what !== 'question') return;
      isSeen = true;
      expect(await violations(page)).toEqual([]);
    };
    await reader.take(lesson, act);
    expect(isSeen).toBe(true);
    const onward = lesson === LESSONS.at(-1) ? 'All lessons' : 'Next lesson';
    await expect(reader.ring.button(onward)).toBeVisible();
    if (!lesson.file.startsWith('06')) return;
    await reader.ring.button('Open the lab').click();
    await expect(reader.ring.button('Check')).toBeVisible();
  });
}
