/** What a student does off the main path of a lesson: wrong answers, going back, reloading. */

import { expect, test } from '@playwright/test';
import { ACTS, send } from '../support/acts';
import { clicks } from '../support/clicks';
import { animations, Playground } from '../support/page';
import { lessonNumber, questionOf, Reader, topicOf } from '../support/reader';

const HASHING = lessonNumber(1);
const SLOPPY = lessonNumber(2);
const QUORUMS = lessonNumber(4);
const CLOCKS = lessonNumber(6);

test('lesson 1 by pointer: a key’s replicas show before it is sent', async ({ page }) => {
  const lesson = await Reader.open(page, HASHING.title);
  await lesson.toTask(HASHING);
  const row = page.getByRole('row', { name: /^cart:ben/ });
  await expect(row.getByRole('cell', { name: 'empty' })).toHaveCount(3);
  const card = page.locator('.ring .label', { hasText: 'replica 1' });
  await send(lesson, 'writes jam', { Node: (await card.getAttribute('data-of')) ?? '' });
  await lesson.told('Done.');
});

test('a solved task can be tried again on a new ring', async ({ page }) => {
  const lesson = await Reader.open(page, QUORUMS.title);
  await lesson.toTask(QUORUMS);
  await ACTS['04']?.(lesson);
  await lesson.told('Done.');
  await lesson.ring.button('Try on a new ring').click();
  await lesson.told('on a new ring.');
  await expect(lesson.panel).not.toContainText('Done.');
});

test('lesson 2 by keyboard: going back keeps an answer, and H shows the hint', async ({ page }) => {
  const lesson = await Reader.open(page, SLOPPY.title);
  const [copies, third] = [questionOf(SLOPPY, 2), questionOf(SLOPPY, 3)];
  const press = (key: string) => page.keyboard.press(key);
  const [first, second] = SLOPPY.guide;
  await lesson.read(first?.before);
  await lesson.over();
  await press('PageDown');
  await lesson.read(first?.after);
  await lesson.told(copies.question);
  await lesson.waits();
  await press('2');
  await press('PageDown');
  await lesson.told(copies.right);
  await press('PageUp');
  await lesson.step(1);
  await expect(lesson.nextButton).toBeVisible();
  await press('PageDown');
  await lesson.told(copies.right);
  await press('PageDown');
  await lesson.read([...(second?.after ?? []), ...(SLOPPY.guide[2]?.before ?? [])]);
  await lesson.told(third.question);
  await lesson.waits();
  await press('3');
  await press('PageDown');
  await lesson.told(third.wrong);
  await lesson.told('Not quite. That would make five copies.');

  await animations(page, 'skip');
  await press('PageDown');
  await lesson.toTask(SLOPPY, 4);
  await press('h');
  await lesson.told('Either A or B must be down too');
  await lesson.ring.node('B').focus();
  await press('k');
  await expect(lesson.ring.node('B')).toHaveAccessibleName(/crashed/);
  await lesson.ring.button('Write through A').press('Enter');
  await lesson.told('Done.');
});

test('lesson 6: a wrong attempt gets feedback, and progress survives a reload', async ({
  page,
}) => {
  const lesson = await Reader.open(page, CLOCKS.title);
  const { ring } = lesson;
  await lesson.toTask(CLOCKS);
  await ACTS['06']?.(lesson);
  await lesson.told('Done.');

  await page.reload();
  await lesson.told('Done.');
  await ring.button('Close').click();
  await ring.button(/^Course/).click();
  const row = page.getByRole('dialog').getByRole('button', { name: topicOf(CLOCKS.title) });
  await expect(row).toContainText(`step 8 of ${CLOCKS.guide.length}`);
});

test('Play goes from screen to screen, stops at a question, and a reload changes nothing', async ({
  page,
}) => {
  const lesson = await Reader.open(page, HASHING.title);
  const forwarding = questionOf(HASHING, 3);
  await animations(page, 'skip');
  await lesson.pageDown(HASHING, 2);
  await animations(page, 'play');
  const transport = page.getByRole('toolbar', { name: 'Transport' });
  await transport.getByRole('button', { name: 'Play' }).click();
  // The reader has time for each screen, and then for the question as long as it takes.
  await lesson.told('Does this rule survive growth?');
  await expect(transport.getByRole('button', { name: 'Pause' })).toBeVisible();
  await lesson.told('If only A stored');
  await lesson.told('Must a write wait');
  await lesson.told(forwarding.question);
  await expect(transport.getByRole('button', { name: 'Play' })).toBeVisible();
  await transport.getByRole('button', { name: 'Play' }).click();
  await expect(page.getByRole('alert')).toContainText('question');

  await animations(page, 'hold');
  await lesson.answer('It stores the cart itself.', forwarding.wrong);
  await expect(page.getByRole('alert')).toHaveCount(0);
  const moment = transport.getByRole('timer');
  const before = await moment.innerText();
  await page.reload();
  await lesson.step(3);
  await lesson.told(/It stores the cart itself\..*your choice/s);
  await expect(moment).toHaveText(before);
  await lesson.nextButton.click();
  await lesson.read(HASHING.guide[2]?.after);
  await lesson.told('Any node may coordinate a read.');
});

test('a task that is half done stays half done after a reload, and says when it is lost', async ({
  page,
}) => {
  const lesson = await Reader.open(page, SLOPPY.title);
  const { ring } = lesson;
  const kill = async (name: string) => {
    await ring.node(name).click();
    await ring.button(`Kill ${name}`).click();
    await expect(ring.node(name)).toHaveAccessibleName(/crashed/);
  };
  await lesson.toTask(SLOPPY);
  await kill('B');
  await page.reload();
  await lesson.step(6);
  await expect(ring.node('B')).toHaveAccessibleName(/crashed/);
  await kill('A');
  // Feedback appears once time has passed, and a held step lets none pass.
  await ring.advance(10);
  await lesson.told('All three replicas are down now.');
  await ring.button('Restart step').click();
  await expect(ring.node('B')).toHaveAccessibleName(/, up,/);
  await kill('B');
  await send(lesson, 'adds jam');
  await lesson.told('Done.');
});

test('a double click on To the end stops at the explanation', async ({ page }) => {
  await animations(page, 'hold');
  await page.goto('/?lesson=15');
  const reader = new Reader(new Playground(page));
  await reader.panel.getByRole('button', { name: /Not sure/ }).click();
  const click = clicks(page);
  await click(reader.ring.button('To the end'));
  await reader.told('A delete is a write of a special version');
  await click(reader.nextButton);
  await reader.next();
  await reader.step(2);
});
