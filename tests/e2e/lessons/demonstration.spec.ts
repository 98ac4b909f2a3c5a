/** The demonstration without a class. `www/src/shell/demonstration.test.ts` has its rules. */

import { expect, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { clicks } from '../support/clicks';
import { NOTES, Teacher } from '../support/demonstration';
import { LAPTOP } from '../support/drawing';
import { SLOW } from '../support/live';
import { wordsOnScreen } from '../support/words';

test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });

test('Page Down alone runs it twice, and the screen gives the answers of the notes', async ({
  page,
}) => {
  const teacher = new Teacher(page);
  const expectReadable = async () => {
    const { count, small } = await page.locator('.app').evaluate(wordsOnScreen);
    expect.soft(small).toEqual([]);
    expect.soft(count, await teacher.panel.innerText()).toBeLessThanOrEqual(80);
  };
  await page.goto('/');
  expect(NOTES).toHaveLength(9);
  for (const isRehearsal of [true, false]) {
    await teacher.choose();
    await expect(page.locator('nav [aria-current=page]')).toHaveText('Course');
    for (const [i, { question, answer }] of NOTES.slice(0, 8).entries()) {
      await teacher.expectAsked(question);
      await expect(teacher.panel.locator('.position')).toHaveText(`${i + 1} of 8`);
      await expectReadable();
      await teacher.findOut(answer, isRehearsal);
      if (i === 0) await expect(teacher.panel).toContainText(/\d of \d+ cart changes failed/);
      if (i === 6)
        await expect(page.locator('.designs td')).toHaveText([/0%/, /1\d%/, /3\d%/, /0%/]);
      await expectReadable();
      await teacher.press();
    }
    await expect(page.locator('.compared-versions li')).toHaveCount(4, SLOW);
    await expectReadable();
    await teacher.press();
    await expect(page.locator('.stage')).toContainText('120 of 120');
    await expect(teacher.panel.getByRole('link', { name: 'Shop on real nodes' })).toBeVisible();
    await expect(teacher.panel).toBeFocused();
    await expectReadable();
  }
  expect(teacher.presses).toBeLessThanOrEqual(26);
  await teacher.panel.getByRole('button', { name: 'Serve a holiday rush' }).click();
  await teacher.expectAsked(NOTES[8]?.question);
  await teacher.findOut(NOTES[8]?.answer ?? '', true);
});

test('each picture fits its question', async ({ page }) => {
  const teacher = new Teacher(page);
  const stage = page.locator('.stage');
  const envelopes = stage.locator('[data-mark=hint], [data-mark=hinted]');
  for (const step of [3, 5]) {
    await page.goto(`/?demonstration&step=${step}`);
    await teacher.expectAsked(NOTES[step - 1]?.question);
    await expect(stage).toContainText('nodes down');
    await expect(envelopes).toHaveCount(0);
  }
  await teacher.findOut(NOTES[4]?.answer ?? '', true);
  await expect(envelopes.first()).toBeVisible();
  const figuresIn = (texts: string[]) => new Set(texts.join(' ').match(/\d+(?!\d| replicas)/g));
  const drawn = await stage.locator('svg text, .mark-key li').allTextContents();
  expect(figuresIn(drawn)).toEqual(figuresIn(await page.getByTestId('sentence').allTextContents()));
  await teacher.press();
  await teacher.expectAsked(NOTES[5]?.question);
  await expect(stage.locator('.mark-key')).toContainText(/West.*Central.*East.*data centres/s);
});

test('a clicker’s arrows and blank key work, and the columns are one click away', async ({
  page,
}) => {
  const teacher = new Teacher(page);
  const press = (key: string) => page.keyboard.press(key);
  await page.goto('/?demonstration&step=3');
  await teacher.expectAsked(NOTES[2]?.question);
  await press('ArrowRight');
  await expect(teacher.panel.locator('.true')).toBeVisible(SLOW);
  await page.reload();
  await expect(page.locator('.in-story .demonstration .true')).toBeVisible(SLOW);
  await press('.');
  await expect(page.locator('.app.blank')).toBeVisible();
  await press('ArrowRight');
  await expect(page.locator('.app.blank')).toHaveCount(0);
  expect(await violations(page)).toEqual([]);
  await teacher.panel.getByRole('button', { name: 'Step by step' }).click();
  await expect(page.locator('.story-count')).toContainText('1 of', SLOW);
  await press('ArrowRight');
  await expect(page.locator('.story-count')).toContainText('2 of');
  await press('Escape');
  await expect(teacher.panel).toBeVisible();
  await press('ArrowLeft');
  await teacher.expectAsked(NOTES[2]?.question);
  await page.getByRole('button', { name: /^Node A,/ }).press('ArrowRight');
  await expect(page.getByRole('button', { name: /^Node B,/ })).toBeFocused();
  await expect(page.locator('.zone-card')).toHaveCount(0);
  await teacher.panel.getByRole('button', { name: 'Details' }).click();
  await expect(page.locator('.zone-card')).toHaveCount(3);
  await teacher.expectAsked(NOTES[2]?.question);
});

test('a double click acts once, and Back returns from the table', async ({ page }) => {
  const teacher = new Teacher(page);
  await page.goto('/?demonstration&step=2');
  await teacher.expectAsked(NOTES[1]?.question);
  expect(await violations(page)).toEqual([]);
  const click = clicks(page);
  await click(teacher.panel.getByText(NOTES[1]?.question ?? ''));
  await click(teacher.main);
  await expect(teacher.panel).toHaveAttribute('aria-busy', 'false');
  await expect(teacher.main).toHaveText('Kill F too');
  await page.goto('/?demonstration&step=7');
  await expect(page).toHaveURL(/\?demonstration$/, SLOW);
  await page.getByRole('button', { name: 'Compare with Majority' }).click();
  await expect(page).toHaveURL(/view=compare/);
  await page.goBack();
  await expect(page).toHaveURL(/\?demonstration$/);
  await expect(teacher.panel).toContainText('7 of 8');
  await expect(page.locator('.designs')).toHaveCount(0);
});
