/** A lecture: the wall, the speaker's own window beside it, and the keys of a clicker in both. */

import { expect, type Page, test } from '@playwright/test';
import { LECTURE_PARTS } from '../../../www/src/state/content/lecture';
import { violations } from '../support/accessible';
import { Playground } from '../support/page';
import { lessonNumber, Reader } from '../support/reader';

const { title: TITLE, guide: STEPS } = lessonNumber(2);

async function speakerOf(lesson: Reader): Promise<Page> {
  const opened = lesson.page.waitForEvent('popup');
  await lesson.page.keyboard.press('s');
  const speaker = await opened;
  await expect(speaker.getByRole('heading', { name: 'On the screen' })).toBeVisible();
  return speaker;
}

/** Step 1 takes a press for each of its three screens, and one that ends its animation. */
async function toQuestion(lesson: Reader, from: Page): Promise<void> {
  await from.keyboard.press('PageDown');
  await lesson.told('First, a good day.');
  await from.keyboard.press('PageDown');
  await expect(lesson.panel.locator('.go')).toHaveText('Next');
  await from.keyboard.press('PageDown');
  await lesson.told('its own counts as one');
  await from.keyboard.press('PageDown');
  await lesson.told('How many nodes have the eggs');
}

test('the speaker’s window follows the wall, and steers it', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lesson = await Reader.open(page, TITLE);
  await lesson.ring.button('Present').click();
  const speaker = await speakerOf(lesson);
  await expect(speaker.getByRole('banner')).toContainText(`Lesson 2, step 1 of ${STEPS.length}`);
  // What comes next stands there before the wall shows it.
  await expect(speaker.getByRole('region', { name: 'Next' })).toContainText('First, a good day.');
  await expect(lesson.panel).not.toContainText('First, a good day.');

  // To the end of what plays, and on: from the second window, by the clicker's key.
  await toQuestion(lesson, speaker);
  const now = speaker.getByRole('region', { name: 'On the screen' });
  await expect(now).toContainText('The answer to come. A and B have the eggs,');
  await expect(lesson.panel).not.toContainText('A and B have');
  expect(await violations(speaker)).toEqual([]);

  // Hands are counted in the small window; the wall shows them with the answer.
  await speaker.getByRole('textbox', { name: /Two/ }).fill('１７');
  await speaker.getByRole('textbox', { name: /Three/ }).fill('9');
  await speaker.getByRole('button', { name: '3 Three' }).click();
  await speaker.getByRole('button', { name: 'To the end' }).click();
  await lesson.told('A and B have the eggs,');
  await expect(lesson.panel.getByRole('listitem').filter({ hasText: 'Two' })).toContainText('17');

  // The wall goes on by itself too, and the window follows.
  await page.bringToFront();
  await page.keyboard.press('ArrowRight');
  await expect(now).toContainText('Ann never notices the failure');
  await page.keyboard.press('b');
  await expect(speaker.getByRole('button', { name: 'Blank screen' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await page.keyboard.press('b');

  await speaker.close();
  await lesson.told('The speaker’s window is closed. S opens it again.');
  const again = await speakerOf(lesson);
  await expect(lesson.panel).not.toContainText('is closed');
  const closed = again.waitForEvent('close');
  await page.keyboard.press('Escape');
  await closed;
  await expect(lesson.ring.button('Present')).toBeVisible();
});

test('in the lecture, the speaker’s window has the minutes of the part', async ({ page }) => {
  await page.goto('/?course');
  await page.getByRole('button', { name: /^Present a lecture/ }).click();
  await page.getByRole('button', { name: 'How does a node catch up?' }).click();
  const lesson = new Reader(new Playground(page));
  await lesson.told('Only C is down');
  const [first, second, third] = LECTURE_PARTS.map(({ minutes }) => minutes);
  const end = (first ?? 0) + (second ?? 0) + (third ?? 0);
  const speaker = await speakerOf(lesson);
  await expect(speaker.getByRole('banner')).toContainText(
    `part 3: ${third} min, until minute ${end}`,
  );
});

test('a browser that opens no window is told of in words', async ({ page }) => {
  await page.addInitScript(() => {
    window.open = () => null;
  });
  const lesson = await Reader.open(page, TITLE);
  await lesson.ring.button('Present').click();
  await page.keyboard.press('s');
  await lesson.told('The browser blocked the speaker’s window.');
});

test('a wall that is loaded again is the same wall, and finds its speaker', async ({ page }) => {
  const lesson = await Reader.open(page, TITLE);
  await lesson.ring.button('Present').click();
  const speaker = await speakerOf(lesson);
  await toQuestion(lesson, page);
  await page.reload();
  await lesson.told('How many nodes have the eggs');
  await expect(lesson.ring.card).toBeHidden();
  await expect(speaker.getByRole('status')).toContainText(
    'The presentation was closed or reloaded.',
  );
  await page.keyboard.press('s');
  await expect(speaker.getByRole('banner')).toContainText('step 2 of');
});

test('a speaker’s window that is loaded again shows the lecture, and steers it', async ({
  page,
}) => {
  const lesson = await Reader.open(page, TITLE);
  await lesson.ring.button('Present').click();
  const speaker = await speakerOf(lesson);
  await speaker.evaluate(() => {
    document.querySelector('header')?.remove();
    setTimeout(() => location.reload());
  });
  await expect(speaker.getByRole('banner')).toContainText('Lesson 2, step 1 of');
  await toQuestion(lesson, speaker);
  await expect(speaker.getByRole('banner')).toContainText('step 2 of');
  await expect(speaker.locator('dynamo-playground')).toHaveCount(0);
});
