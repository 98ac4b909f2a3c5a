/** The demonstration in a class, held with a clicker for two groups in turn. */

import { readFileSync } from 'node:fs';
import { type Browser, expect, type Page } from '@playwright/test';
import { violations } from '../support/accessible';
import { LAPTOP, LOW_PHONE } from '../support/drawing';
import { test } from '../support/lifecycle';
import { SLOW } from '../support/live';
import { animations, face, Playground } from '../support/page';

test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });

/** A part of each question, and the choice that the run makes true. */
const QUESTIONS = [
  ['one node dies', 'Fewer than 1 in 20'],
  ['restarts', 'Fallback nodes hand them over'],
  ['will a read be stale', 'Yes'],
  ['both quorums', 'None'],
  ['strict majority', 'Failed cart changes'],
  ['would you choose', ''],
  ['learn of a new one', 'From a peer, by gossip'],
] as const;

const button = (page: Page, name: string | RegExp) => new Playground(page).button(name);

async function startClass(page: Page, lan: string): Promise<string> {
  await animations(page, 'skip');
  await Playground.open(page, `${lan}?explore`);
  await button(page, 'Class').click();
  return `http://${await page.locator('.wayin .address').textContent()}`;
}

async function join(browser: Browser, link: string): Promise<Page> {
  const phone = await browser.newPage({ viewport: LOW_PHONE, reducedMotion: 'reduce' });
  await phone.goto(link);
  return phone;
}

async function vote(page: Page, phone: Page, question: string, choice: string): Promise<void> {
  await page.keyboard.press('PageDown');
  await expect(phone.getByRole('heading', { name: question })).toBeVisible(SLOW);
  await button(phone, RegExp(`^\\d ?${choice}$`)).click();
  await expect(page.locator('.answered')).toHaveText(/1 of\s+1 voted/);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.answered')).toContainText('1 vote.');
}

/** Opens a picture that has no vote, steps to a text with the clicker, and returns to the shop. */
async function digress(page: Page, name: string, text: string): Promise<void> {
  const caption = page.locator('.story-caption').getByTestId(/sentence|caption/);
  await button(page, name).click();
  await expect(caption).toContainText(/raises|replicas are/, SLOW);
  for (
    let shown = await caption.innerText();
    !shown.includes(text);
    shown = await caption.innerText()
  ) {
    await page.keyboard.press('PageDown');
    await expect(caption).not.toHaveText(shown);
  }
  await page.keyboard.press('Escape');
  await expect(caption).toBeHidden();
}

async function downloaded(page: Page, name: string | RegExp): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

test('a clicker puts each question to the phones, and the run answers it', async ({
  page,
  browser,
  lan,
}) => {
  const phone = await join(browser, await startClass(page, lan));
  await page.keyboard.press('PageDown');
  await digress(page, 'Follow gossip', 'E is alive');
  for (const [question, answer] of QUESTIONS) {
    if (question === 'restarts') await digress(page, 'Follow one write', 'fallback node');
    await vote(page, phone, question, answer || 'Dynamo');
    if (!answer) continue;
    await page.keyboard.press('PageDown');
    if (question === 'both quorums') {
      const position = page.locator('.story-count');
      const steps = Number(/of (\d+)/.exec(await position.innerText())?.[1]);
      for (let step = 1; step <= steps; step++) {
        await expect(position).toContainText(`${step} of`);
        await page.keyboard.press('PageDown');
      }
    } else if (question !== 'strict majority') {
      await expect(page.locator('.answered')).toHaveCount(0);
      await new Playground(page).advance(20_000);
    }
    await expect(page.locator('.choice.true')).toContainText(answer, SLOW);
    await expect(phone.locator('.vote-result.ok')).toContainText(question, SLOW);
  }
  const digests = () => Promise.all([page, phone].map((one) => face(one, (it) => it.digest())));
  await expect.poll(async () => new Set(await digests()).size, SLOW).toBe(1);
  const csv = await downloaded(page, 'Download votes');
  const correct = [...csv.matchAll(/"([^"]+)","yes",1/g)].map(([, answer]) => answer);
  expect(correct).toEqual(QUESTIONS.flatMap(([, answer]) => answer || []));
  expect(csv).toContain('"Dynamo","",1');
  await phone.close();
});

test('the next group gets a new class, and the counts of the first outlast its key', async ({
  page,
  browser,
  context,
  lan,
}) => {
  const link = await startClass(page, lan);
  const phone = await join(browser, link);
  await page.keyboard.press('PageDown');
  await vote(page, phone, ...QUESTIONS[0]);
  await page.reload();
  await expect(page.locator('.answered')).toContainText('1 vote.', SLOW);
  expect(await violations(page)).toEqual([]);
  await page.close();

  for (const isResumed of [true, false]) {
    const tab = await context.newPage();
    tab.on('dialog', (dialog) =>
      !isResumed && dialog.message().includes('Resume it') ? dialog.dismiss() : dialog.accept(),
    );
    expect((await startClass(tab, lan)) === link).toBe(isResumed);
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
