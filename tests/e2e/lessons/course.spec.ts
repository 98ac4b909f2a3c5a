/** The course map, and addresses that follow what is open. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';
import { animations, face, Playground, unfoldTools } from '../support/page';
import { lessonNumber, Reader } from '../support/reader';

const button = (page: Page, name: RegExp) => page.getByRole('button', { name });
const lesson = (page: Page) => page.getByRole('region', { name: 'Lesson' });
const map = (page: Page) => page.getByRole('dialog', { name: 'Course' });

async function choose(page: Page, name: RegExp): Promise<void> {
  await button(page, /^Course:/).click();
  await expect(page).toHaveURL(/\?course/);
  await unfoldTools(page);
  await button(page, name).click();
  await expect(map(page)).toHaveCount(0);
}

const readTo = (page: Page, number: number, step: number): Promise<void> =>
  new Reader(new Playground(page)).pageDown(lessonNumber(number), step);

test.beforeEach(({ page }) => animations(page, 'skip'));

test('Continue resumes the step in a new tab', async ({ page, context }) => {
  await page.goto('/?lesson=2');
  await readTo(page, 2, 4);
  const later = await context.newPage();
  await later.goto('/?course');
  await expect(button(later, /^2\. Sloppy quorum/)).toContainText('step 4 of');
  expect(await violations(later)).toEqual([]);
  await button(later, /^Continue: 2\./).click();
  await expect(map(later)).toHaveCount(0);
  await expect(lesson(later)).toContainText('Step 4 of');
  await expect(later).toHaveURL('/?lesson=2&step=4');
});

test('Back and Forward return to each place, and to a lesson’s step', async ({ page }) => {
  await page.goto('/?lesson=1&theme=light');
  await readTo(page, 1, 2);
  await choose(page, /^Two sides/);
  await expect(page).toHaveURL('/?puzzle=two-sides&theme=light');
  await choose(page, /^Lab:/);
  await expect(page).toHaveURL('/?lab=cart&theme=light');
  const places = [
    () => expect(lesson(page)).toContainText('Step 2 of'),
    () => expect(map(page)).toBeVisible(),
    () => expect(page.getByRole('region', { name: 'Puzzle' })).toContainText('Two sides'),
    () => expect(map(page)).toBeVisible(),
    () => expect(page.getByRole('textbox', { name: 'Your code' })).toBeVisible(),
  ];
  for (const at of [3, 2, 1, 0]) {
    await page.goBack();
    await places[at]?.();
    if (at % 2 === 0) await expect(map(page)).toHaveCount(0);
  }
  for (const at of [1, 2, 3, 4]) {
    await page.goForward();
    await places[at]?.();
  }
});

test('a scenario has an address, and a reload or Back keeps what was done', async ({ page }) => {
  const stateOfC = async () => (await face(page, (it) => it.state())).nodes.C?.state;
  await page.goto('/');
  await face(page, (it) => it.command({ crash: { node: 'C' } }));
  await button(page, /^Course:/).click();
  await page.getByRole('searchbox').fill('lww slow clock');
  await button(page, /^Last write wins/).click();
  await expect(page).toHaveURL('/?scenario=lww-slow-clock');
  await expect(lesson(page).getByRole('button', { name: 'Next' })).toHaveAttribute(
    'aria-disabled',
    'false',
  );
  await page.keyboard.press('PageDown');
  await expect(lesson(page)).toContainText('Step 2 of');
  await page.reload();
  await expect(lesson(page)).toContainText('Step 2 of');
  await page.goBack();
  await expect(map(page)).toBeVisible();
  await page.goBack();
  await expect(page).toHaveURL('/');
  await expect.poll(stateOfC).toBe('crashed');
  await expect(lesson(page)).toHaveCount(0);
});

test('a link opens although a chat program has added punctuation', async ({ page }) => {
  await page.goto('/?lesson=3).');
  await expect(lesson(page)).toContainText('Hinted handoff');
  await expect(page).toHaveURL('/?lesson=3');
});

test('a search leads to a step, whose missed question can be revised and shared', async ({
  page,
}) => {
  await page.goto('/?course');
  await page.getByRole('searchbox').fill('What is the purpose of seed nodes?');
  await button(page, /^Step 10\.9/).click();
  await expect(page).toHaveURL('/?lesson=10&step=9');
  await button(page, /They vote/).click();
  await expect(lesson(page)).toContainText('Not quite');
  await page.getByTitle('Step 2', { exact: true }).click();
  await expect(page).toHaveURL('/?lesson=10&step=2');
  await button(page, /^Next round/).waitFor();
  for (const link of [/\/\?lesson=10&step=2$/, /#run=/]) {
    await button(page, /^Share/).click();
    await expect(page.getByRole('textbox', { name: 'link to this' })).toHaveValue(link);
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    await button(page, /^Next round/).click();
  }
  await page.getByRole('slider', { name: 'Step' }).press('ArrowRight');
  await expect(page).toHaveURL('/?lesson=10&step=3');
  await button(page, /^Course:/).click();
  await button(page, /^Revise 1 question/).click();
  await button(page, /purpose of seed nodes.*step 9/).click();
  await button(page, /They make separate rings/).click();
  await expect(lesson(page)).toContainText('Correct.');
  await page.goBack();
  await expect(page.getByRole('dialog', { name: 'What to revise' })).not.toContainText(
    'seed nodes',
  );
});

test('Safari warns a student who has progress to lose', async ({ page }) => {
  const warning = page.getByText('Safari can delete your progress');
  await page.goto('/?lesson=2');
  await readTo(page, 2, 2);
  await page.getByRole('button', { name: /^Course/ }).click();
  await expect(page.getByRole('button', { name: /^Continue/ })).toBeVisible();
  await expect(warning).toHaveCount(0);
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
  });
  await page.reload();
  await warning.getByRole('button', { name: 'Save it as a file' }).click();
  await expect(page.getByRole('heading', { name: 'My progress' })).toBeVisible();
});

test('a teacher finds homework and the lecture without unfolding or scrolling', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?scenarios');
  await expect(page.locator('.menu nav [aria-current=page]')).toHaveText('Course');
  await button(page, /^Course:/).click();
  await expect(page.locator('.menu nav [aria-current=page]')).toHaveText('Course');
  await expect(page.locator('.ways-in h3')).toHaveText(['Read', 'Study', 'Teach']);
  for (const name of [/^Practice$/, /^Open a class/])
    await expect(button(page, name)).toBeInViewport();
  await button(page, /^Set homework/).click();
  await expect(button(page, /^Print the answer key/)).toBeVisible();
  await page.goBack();
  await button(page, /^Present a lecture/).click();
  await expect(page.locator('.wall .lecture-slide li')).toHaveCount(8);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.wall .told')).toContainText('millions of shopping carts');
  await expect(page.locator('.app :focus-visible')).toHaveCSS('box-shadow', 'none');
});

test('a teacher jumps to a part of the lecture, looks up a lesson, and resumes', async ({
  page,
  browser,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await animations(page, 'skip');
  const [told, wall] = [page.locator('.lesson .told'), page.locator('.wall')];
  const fontSizeOf = (text: Locator) => text.evaluate((it) => getComputedStyle(it).fontSize);
  await page.goto('/?course');
  await button(page, /^Present a lecture/).click();
  await button(page, /^Who notices an outdated copy/).click();
  for (const text of ['get no hint', 'This is read repair', 'So we rewind', 'Who will notice?']) {
    await expect(told).toContainText(text);
    await page.keyboard.press('PageDown');
  }
  await expect(button(page, /Not sure/)).toBeVisible();
  await expect(wall.getByRole('slider')).toHaveAttribute('aria-valuetext', '2 of 4');
  await page.keyboard.press('PageDown');
  await expect(wall.locator('.why2')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(told).toContainText('Merkle tree');
  const size = await fontSizeOf(told);

  await page.keyboard.press('Escape');
  await button(page, /^Course/).click();
  await button(page, /Sloppy quorum/).click();
  await page.getByTitle('Step 7', { exact: true }).click();
  await button(page, /^Present$/).click();
  expect(await fontSizeOf(wall.locator('.recap li').first())).toBe(size);
  await page.keyboard.press('Escape');
  const stored = await page.evaluate(() => localStorage.getItem('dynamo-playground.lecture'));
  expect(stored).toBe('{"lesson":8,"step":6,"screen":-1}');
  await page.reload();

  await button(page, /^Course/).click();
  await button(page, /^Present a lecture.*left at part 7/).click();
  await button(page, /^Resume at part 7/).click();
  await expect(wall.locator('.told')).toContainText('Merkle tree');
  await page.keyboard.press('PageUp');
  await expect(wall.locator('.why2')).toBeVisible();

  await page.goBack();
  await expect(button(page, /^Resume at part 7/)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(told).toContainText('anti-entropy');

  // A restarted browser has only `localStorage`.
  const storageState = await page.context().storageState();
  const restarted = await browser.newPage({ storageState });
  await restarted.goto(new URL('/?course', page.url()).href);
  await button(restarted, /^Present a lecture.*left at part 7/).click();
  await expect(button(restarted, /^Start anew/)).toBeVisible();
  await button(restarted, /^Resume at part 7/).click();
  await expect(restarted.locator('.wall .told')).toContainText('anti-entropy');
  await expect(restarted).toHaveURL(page.url());
  await restarted.close();
});

test('a hit of the search opens the screen that it quotes', async ({ page }) => {
  await page.goto('/?course');
  await page.getByRole('searchbox').fill('address on an envelope');
  await button(page, /^Step 2\.4/).click();
  await expect(lesson(page)).toContainText('Like the address on an envelope');
});
