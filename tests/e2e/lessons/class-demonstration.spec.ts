/** The demonstration in a class, held with a clicker for two groups in turn. */

import { readFileSync } from 'node:fs';
import { type Browser, expect, type Page } from '@playwright/test';
import { violations } from '../support/accessible';
import { NOTES, Teacher } from '../support/demonstration';
import { LAPTOP, LOW_PHONE } from '../support/drawing';
import { test } from '../support/lifecycle';
import { SLOW } from '../support/live';
import { animations, face, Playground } from '../support/page';

test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });

const button = (page: Page, name: string | RegExp) => new Playground(page).button(name);

async function startClass(page: Page, presenterLink: string): Promise<string> {
  await animations(page, 'skip');
  await Playground.open(page, presenterLink.replace('#', '?explore#'));
  await button(page, 'Class').click();
  return `http://${await page.locator('.wayin .address').textContent()}`;
}

async function join(browser: Browser, link: string): Promise<Page> {
  const phone = await browser.newPage({ viewport: LOW_PHONE, reducedMotion: 'reduce' });
  await phone.goto(link);
  return phone;
}

async function vote(
  teacher: Teacher,
  phones: Page[],
  { question = '', answer = '' } = {},
): Promise<void> {
  await teacher.expectAsked(question);
  for (const [i, phone] of phones.entries()) {
    await expect(phone.getByRole('heading', { name: question })).toBeVisible(SLOW);
    await button(phone, RegExp(`^\\d ?${i === 0 ? answer : 'Not sure'}$`)).click();
  }
  await expect(teacher.panel).toContainText(`${phones.length} of ${phones.length} voted`);
  await teacher.press();
  await expect(teacher.panel).toContainText('Discuss');
}

async function downloaded(page: Page, name: string | RegExp): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

test('a clicker puts each question to the phones, and the run answers it', async ({
  page,
  browser,
  presenterLink,
}) => {
  const [teacher, link] = [new Teacher(page), await startClass(page, presenterLink)];
  const phones = [await join(browser, link), await join(browser, link)] as const;
  const notes = NOTES.slice(0, 8);
  await teacher.press();
  for (const note of notes) {
    await teacher.press();
    await vote(teacher, [...phones], note);
    await teacher.findOut(note.answer, true);
    await expect(teacher.panel.locator('.true .hands')).toHaveText('1 vote');
    await expect(phones[0].locator('.vote-result.ok')).toContainText(note.question, SLOW);
    await expect(phones[1].locator('.vote-result')).toContainText(
      `Correct answer: ${note.answer}`,
      SLOW,
    );
  }
  const digests = () => Promise.all([page, ...phones].map((one) => face(one, (it) => it.digest())));
  await expect.poll(async () => new Set(await digests()).size, SLOW).toBe(1);
  const csv = await downloaded(page, 'Download votes');
  const correct = [...csv.matchAll(/"([^"]+)","yes",1/g)].map(([, answer]) => answer);
  expect(correct).toEqual(notes.map(({ answer }) => answer));
  for (const phone of phones) await phone.close();
});

test('a class of release 0.9.0 continues at its question, and so does a new tab', async ({
  page,
  context,
  lan,
  presenterLink,
}) => {
  const sample = new URL('../../fixtures/demonstration-class.json', import.meta.url);
  await startClass(page, presenterLink);
  await page.keyboard.press('PageDown');
  await page.addInitScript(
    (question) => {
      const [own, shared] = [
        'dynamo-playground.class.presenter',
        'dynamo-playground.classes.presenter',
      ];
      const value = { ...JSON.parse(sessionStorage[own]), question };
      sessionStorage[own] = JSON.stringify(value);
      localStorage[shared] = JSON.stringify({ ...JSON.parse(localStorage[shared]), value });
    },
    JSON.parse(readFileSync(sample, 'utf8')).question,
  );
  await page.reload();
  await new Teacher(page).expectAsked(NOTES[5]?.question);
  await expect(new Teacher(page).main).toHaveText('Close vote');
  await page.close();
  const tab = await context.newPage();
  await tab.goto(lan);
  await button(tab, 'Resume class').click();
  await new Teacher(tab).expectAsked(NOTES[5]?.question);
  await button(tab, 'Lessons').click();
  await button(tab, /^Present a lecture/).click();
  const stored = () =>
    tab.evaluate(() => JSON.parse(sessionStorage['dynamo-playground.class.presenter']));
  await expect
    .poll(stored)
    .toMatchObject({ place: { subject: { id: '1' }, isShortLecture: true } });
  expect(await stored()).not.toHaveProperty('question');
});

test('Page Up reopens no vote, and a class that has answered question 7 resumes at 8', async ({
  page,
  browser,
  context,
  lan,
  presenterLink,
}) => {
  const [teacher, link] = [new Teacher(page), await startClass(page, presenterLink)];
  const phone = await join(browser, link);
  await page.keyboard.press('PageDown');
  await page.goto(`${lan}?demonstration&step=7`);
  await vote(teacher, [phone], NOTES[6]);
  await teacher.findOut('Failed', true);
  await page.keyboard.press('PageUp');
  await teacher.expectAsked(NOTES[6]?.question);
  await expect(teacher.main).toHaveText('Compare with Majority');
  await expect(teacher.panel).toContainText('1 vote.');
  await expect(button(page, 'Vote again')).toBeVisible();
  await teacher.findOut('Failed', true);
  await page.close();

  const tab = await context.newPage();
  await tab.goto(lan);
  await button(tab, 'Resume class').click();
  await vote(new Teacher(tab), [phone], NOTES[7]);
  const csv = await downloaded(tab, 'Download votes');
  expect(csv.match(/"Failed cart changes".*/g)).toEqual(['"Failed cart changes","yes",1']);
  await phone.close();
});

test('the next group gets a new class, and the counts of the first outlast its key', async ({
  page,
  browser,
  context,
  lan,
  presenterLink,
}) => {
  const link = await startClass(page, presenterLink);
  const phone = await join(browser, link);
  await page.keyboard.press('PageDown');
  await button(page, 'Run the demonstration').click();
  await vote(new Teacher(page), [phone], NOTES[0]);
  await page.reload();
  await expect(page.locator('.answered')).toContainText('1 vote.', SLOW);
  expect(await violations(page)).toEqual([]);
  await page.close();

  for (const isResumed of [true, false]) {
    const tab = await context.newPage();
    tab.on('dialog', (dialog) =>
      !isResumed && dialog.message().includes('Resume it') ? dialog.dismiss() : dialog.accept(),
    );
    expect((await startClass(tab, presenterLink)) === link).toBe(isResumed);
    await tab.close();
  }
  await expect(phone.getByRole('alert')).toContainText('The class has ended');
  await phone.close();

  const nextDay = await context.newPage();
  await nextDay.clock.setFixedTime(Date.now() + 24 * 3_600_000);
  await nextDay.goto(`${lan}?course`);
  await nextDay.locator('.map-tools summary').click();
  expect(await downloaded(nextDay, /^Download earlier votes/)).toContain(
    '"Fewer than 1 in 20","",1',
  );
});
