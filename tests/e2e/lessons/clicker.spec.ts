/** Nobody gets stuck in a lesson: with a clicker, after a reload, or on a phone. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations, Playground } from '../support/page';
import { lessonNumber, Reader } from '../support/reader';

const panelOf = (page: Page) => page.getByRole('region', { name: 'Lesson' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Presses Page Down in `from`, and waits until the lesson has moved. */
async function click(page: Page, from = page): Promise<void> {
  const text = async () => (await page.locator('.lesson, .finding').allTextContents()).join();
  // A figure that is still loading would look like the answer to the press.
  await expect(page.locator('.step-figure[aria-busy=true]')).toHaveCount(0);
  const before = await text();
  await from.keyboard.press('PageDown');
  const isMoved = async () => (await text()) !== before || page.getByRole('dialog').isVisible();
  await expect.poll(isMoved, { intervals: [10, 20, 50], timeout: 60_000 }).toBe(true);
}

async function toTask(page: Page): Promise<void> {
  await animations(page, 'skip');
  await page.goto('/?lesson=2');
  await new Reader(new Playground(page)).toTask(lessonNumber(2));
}

test('the whole lecture runs with Page Down alone, pressed in either window', async ({ page }) => {
  await animations(page, 'hold');
  await page.goto('/?lesson=1');
  await button(page, 'Present').click();
  const opened = page.waitForEvent('popup');
  await page.keyboard.press('s');
  const speaker = await opened;
  await expect(speaker.getByRole('banner')).toContainText('Lesson 1');

  // The page takes the notes, because a press may already be under way when the test looks.
  const solved = await page.locator('.app').evaluateHandle((app) => {
    const lessons = new Set<string | null>();
    new MutationObserver(() => {
      if (app.querySelector('.didit')?.textContent?.includes('That is one solution.'))
        lessons.add(new URLSearchParams(location.search).get('lesson'));
    }).observe(app, { subtree: true, childList: true, characterData: true });
    return lessons;
  });
  // Every press must move the lesson, or `click` fails.
  for (let i = 0; !(await page.getByRole('dialog').isVisible()); i++) {
    // The last press closes the speaker's window, so it comes from the main one.
    const where = (await page.locator('.lhead').allTextContents()).join();
    const isLast = !where || /Step (\d+) of \1(?!\d)/.test(where);
    await click(page, i % 2 && !isLast ? speaker : page);
  }
  expect(await solved.evaluate((lessons) => [...lessons].join(''))).toBe('1234567');
});

test('a reload under ?lesson= keeps the step and the task’s progress', async ({ page }) => {
  await toTask(page);
  await page.getByRole('button', { name: /^Node B,/ }).click();
  await button(page, 'Kill B').click();
  await expect(panelOf(page)).toContainText(/\b1 of \d (done|conditions)/);
  await page.reload();
  await expect(panelOf(page)).toContainText(/\b1 of \d (done|conditions)/);
  await button(page, 'Skip').press('Enter');
  await expect(button(page, 'Next')).toBeVisible();
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeFocused();
  await page.goto('/?lesson=3');
  await expect(panelOf(page)).toContainText('Step 1 of');
});

test('on a phone, a task, its form and a term’s definition are in view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await toTask(page);
  for (const name of ['Write through A', 'Show me', 'Skip']) {
    await expect(button(page, name)).toBeInViewport({ ratio: 1 });
  }
  await expect(page.locator('.todo')).toBeInViewport({ ratio: 1 });
  expect(await violations(page)).toEqual([]);
  await button(page, 'Skip').click();
  await page.getByRole('list', { name: 'Recap' }).getByRole('button').first().press('Enter');
  const definition = page.getByRole('note');
  await expect(definition).toBeInViewport({ ratio: 1 });
  await expect(definition.getByRole('link')).toHaveAttribute('href', /^manual\/glossary.html#\w/);
  expect(await violations(page)).toEqual([]);
});
