/**
 * Lessons can also be taken on the whiteboard. A few stand for all; `E2E_SCENARIOS=all` runs
 * every one.
 */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { ACTS, showMe } from '../support/acts';
import { LESSONS, Reader } from '../support/reader';

const SAMPLE = ['02', '06', '09', '14'];

for (const lesson of LESSONS) {
  const number = lesson.file.slice(0, 2);
  if (process.env.E2E_SCENARIOS !== 'all' && !SAMPLE.includes(number)) continue;

  test(`lesson ${lesson.file} is played to its end on the whiteboard`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const reader = await Reader.open(page, lesson.title);
    await reader.take(lesson, ACTS[number] ?? showMe);
    const onward = lesson === LESSONS.at(-1) ? 'All lessons' : 'Next lesson';
    await expect(reader.ring.button(onward)).toBeVisible();
    expect(await violations(page)).toEqual([]);
  });
}
