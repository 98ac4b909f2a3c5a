/** Practice: sets of questions, their addresses, printing, and the progress file. */

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { initSync, Sim } from '../../../www/pkg/dynamo_playground.js';
import { KINDS, makeQuestion } from '../../../www/shared/practice/kinds';
import type { Part, Question } from '../../../www/shared/practice/question';
import { drawsOf, setCode, setName } from '../../../www/shared/practice/sets';
import { violations } from '../support/accessible';
import { expectLegibleOnBoth, PHONE } from '../support/drawing';
import { animations, unfoldTools } from '../support/page';
import { savedBy } from '../support/saved';
import { shownText } from '../support/text';

const file = (path: string) => readFileSync(new URL(path, import.meta.url));
initSync({ module: file('../../../www/pkg/dynamo_playground_bg.wasm') });

const SET = { seed: 'class', count: 20, kinds: KINDS.map(({ id }) => id) };
const QUESTIONS = drawsOf(SET).map((draw) => makeQuestion(Sim, draw));

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });

/** The first of each kind is answered wrongly. */
function responseTo({ type, choices, answer }: Part, number: number): string[] {
  if (number >= KINDS.length) return answer;
  if (type === 'number') return ['99'];
  return [choices.find((choice) => `${answer}` !== choice) ?? ''];
}

async function shoot(page: Page, name: string): Promise<void> {
  const fits = await page.locator('.practice').evaluate((it) => it.scrollWidth <= it.clientWidth);
  expect(fits, name).toBe(true);
  const folder = process.env.E2E_SHOTS;
  if (folder)
    await page.screenshot({ path: `${folder}/${page.viewportSize()?.width}-${name}.png` });
}

test('a set of twenty is done by keyboard alone, and resumes after a reload', async ({ page }) => {
  await page.goto(`/?practice=${setName(SET)}`);
  for (const [number, { parts, scenario }] of QUESTIONS.entries()) {
    if (number === 15) await page.reload();
    await expect(shownText(page, `Question ${number + 1} of 20`)).toBeVisible();
    await expect(heading(page, scenario.title ?? '')).toBeFocused();
    if (number >= KINDS.length) await shoot(page, `question-${number}`);
    for (const part of parts) {
      await page.keyboard.press('Tab');
      const response = responseTo(part, number);
      if (part.type !== 'one') await page.keyboard.type(response.join(' ').replaceAll('−', '-'));
      else {
        await page.keyboard.press('Space');
        const steps = part.choices.indexOf(response[0] ?? '');
        for (let i = 0; i < steps; i++) await page.keyboard.press('ArrowDown');
      }
    }
    await page.keyboard.press('Enter');
    await expect(heading(page, number < KINDS.length ? 'Not correct' : 'Correct')).toBeVisible();
    if (number < KINDS.length) await shoot(page, `marked-${number}`);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
  }
  await expect(heading(page, '10 of 20 correct')).toBeFocused();
  await shoot(page, 'results');
  await page.getByRole('button', { name: /^1\. / }).click();
  await expect(heading(page, 'Not correct')).toBeVisible();
});

test('a set of twenty is done by clicks on a phone, and passes axe', async ({ page }) => {
  test.slow();
  await page.setViewportSize(PHONE);
  await page.goto(`/?practice=${setName(SET)}`);
  await button(page, 'Check').click();
  await expect(page.getByRole('alert').first()).toHaveText(/Give an answer|Enter a number/);
  for (const [number, { parts }] of QUESTIONS.entries()) {
    await expect(shownText(page, `Question ${number + 1} of 20`)).toBeVisible();
    for (const part of parts) {
      const group = page.getByRole('group', { name: part.label });
      for (const name of responseTo(part, number)) {
        const role = part.type === 'one' ? 'radio' : 'button';
        if (part.type === 'number') await group.getByRole('textbox').fill(name);
        else await group.getByRole(role, { name, exact: true }).click();
      }
    }
    if (number < KINDS.length) expect(await violations(page)).toEqual([]);
    else await shoot(page, `question-${number}`);
    await button(page, 'Check').click();
    await expect(heading(page, number < KINDS.length ? 'Not correct' : 'Correct')).toBeVisible();
    if (number < KINDS.length) await shoot(page, `marked-${number}`);
    await button(page, number < 19 ? 'Next question' : 'Show the results').click();
  }
  await expect(heading(page, '10 of 20 correct')).toBeVisible();
});

async function answerCorrectly(page: Page, { parts }: Question): Promise<void> {
  for (const { label, type, answer } of parts) {
    const group = page.getByRole('group', { name: label });
    if (type === 'one') await group.getByRole('radio', { name: answer[0], exact: true }).check();
    else await group.getByRole('textbox').fill(answer.join(' '));
  }
  await button(page, 'Check').click();
}

/** Presses Watch it, checks the last frame of each step, and returns to the question. */
async function watch(page: Page, { scenario }: Question, name: string): Promise<void> {
  await button(page, 'Watch it').click();
  const run = page.locator('.watched');
  const onward = run.getByRole('button', { name: /^(Next|Done)$/ });
  for (const [step, { say }] of (scenario.guide ?? []).entries()) {
    await expect(run.getByText(say.slice(-30)).first()).toBeVisible();
    await expect(onward).toBeEnabled({ timeout: 60_000 });
    await expectLegibleOnBoth(page, `${name}-${step + 1}`, '.watched');
    await shoot(page, `${name}-${step + 1}`);
    await expect(run.getByText(/key-\d/)).toHaveCount(0);
    await onward.click();
  }
  await expect(button(page, 'Watch it')).toBeFocused();
}

for (const { id } of KINDS) {
  test(`Watch it runs the explanation of ${id}, and returns to the question`, async ({ page }) => {
    const set = { seed: 'watch', count: 1, kinds: [id] };
    const [draw = { kind: '', seed: '' }] = drawsOf(set);
    const question = makeQuestion(Sim, draw);
    await animations(page, 'skip');
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`/?practice=${setName(set)}`);
    await answerCorrectly(page, question);
    await watch(page, question, `watch-${id}`);
  });
}

test('a kill in Watch it is a detour, so the explanation stays true', async ({ page }) => {
  const set = { seed: 'watch', count: 1, kinds: ['replicas'] };
  await animations(page, 'skip');
  await page.goto(`/?practice=${setName(set)}`);
  for (const draw of drawsOf(set)) await answerCorrectly(page, makeQuestion(Sim, draw));
  await button(page, 'Watch it').click();
  const run = page.locator('.watched');
  const node = run.getByRole('button', { name: /^Node A,/ });
  await node.click();
  await run.getByRole('button', { name: 'Kill A', exact: true }).click();
  await run.getByRole('button', { name: 'Back to step 1' }).click();
  await expect(node).toHaveAccessibleName(/^Node A, up/);
});

test('Watch it draws crossing arrows, a long arrow and close nodes truthfully', async ({
  page,
}) => {
  const set = { ...SET, seed: 'week7', count: 30 };
  await animations(page, 'skip');
  await page.goto(`/?practice=${setName(set)}`);
  for (const [i, draw] of drawsOf(set).slice(0, 15).entries()) {
    const question = makeQuestion(Sim, draw);
    await expect(shownText(page, `Question ${i + 1} of 30`)).toBeVisible();
    await answerCorrectly(page, question);
    if ([1, 9, 15].includes(i + 1)) await watch(page, question, `week7-${i + 1}`);
    await button(page, 'Next question').click();
  }
});

test('practice loads on demand, has an address, and explains a bad link', async ({ page }) => {
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(request.url()));
  await page.goto('/?course');
  await unfoldTools(page);
  const entry = page.getByRole('button', { name: /^Questions/ });
  await expect(entry).toBeVisible();
  expect(scripts.filter((url) => url.includes('practice'))).toEqual([]);
  await entry.click();
  await expect(page).toHaveURL(/\?practice&question=/);
  await page.getByRole('combobox', { name: 'Topic' }).selectOption('merkle');
  await expect(heading(page, 'A Merkle tree descent')).toBeVisible();
  await button(page, 'My progress').click();
  await expect(page).toHaveURL(/\?practice=progress$/);
  await page.goBack();
  await expect(heading(page, 'A Merkle tree descent')).toBeVisible();
  await page.goto('/?practice=a.5.other');
  await expect(shownText(page, '“other” is not a kind of question')).toBeVisible();
});

test('a question keeps its place through a reload, Back and a link', async ({ page, context }) => {
  const main = page.locator('.practice main');
  await page.goto('/?course');
  await page.goto('/?practice');
  await expect(page).toHaveURL(/\?practice&question=[\w-]+\.\w+$/);
  await page.getByRole('combobox', { name: 'Topic' }).selectOption('merkle');
  await expect(heading(page, 'A Merkle tree descent')).toBeVisible();
  await main.getByRole('textbox').fill('99 pairs');
  const leaves = await main.getByRole('table').innerText();
  await page.reload();
  await expect(main.getByRole('textbox')).toHaveValue('99 pairs');
  await button(page, 'Check').click();
  const address = page.url();
  await button(page, 'Watch it').click();
  await expect(page).toHaveURL(`${address}&watch`);
  await page.goBack();
  await expect(shownText(page, 'You answered 99 pairs')).toBeVisible();
  await button(page, 'Next question').click();
  await expect(button(page, 'Check')).toBeVisible();
  await page.goBack();
  await expect(shownText(page, 'You answered 99 pairs')).toBeVisible();
  const other = await context.newPage();
  await other.goto(address);
  expect(await other.locator('.practice').getByRole('table').innerText()).toBe(leaves);
  await other.goto('/?practice=a.5.merkle&question=6');
  await expect(shownText(other, 'question: found 6, allowed 1 to 5')).toBeVisible();
});

test('a second tab shows the first answer and its score', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await tab.goto('/?practice=tabs.2.merkle');
  await other.locator('.practice').getByRole('textbox').fill('7');
  await page.locator('.practice').getByRole('textbox').fill('99');
  await button(page, 'Check').click();
  await expect(other.getByText('This was answered in another tab').first()).toBeVisible();
  for (const tab of [page, other]) {
    await expect(tab.getByText('You answered 99')).toBeVisible();
    await expect(tab.getByText('0 of 1 correct')).toBeVisible();
  }
});

test('the sheet has the questions without answers, and the key has the answers', async ({
  page,
}) => {
  await page.goto('/?practice=set');
  await page.getByRole('textbox', { name: 'Number of questions' }).fill('0');
  await expect(page.getByRole('alert')).toContainText('1 to 100');
  await page.getByRole('textbox', { name: 'Number of questions' }).fill('20');
  await page.getByRole('textbox', { name: 'Seed' }).fill(SET.seed);
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(
    new RegExp(`=${setName(SET)}$`),
  );
  await shoot(page, 'set');
  // A print dialog would block the browser.
  await page.evaluate(() => {
    const open = window.open.bind(window);
    window.open = () => Object.assign(open() as Window, { print: () => {} });
  });
  const { text = '', explanation = [] } = QUESTIONS[0] ?? {};
  for (const name of ['Print the questions', 'Print the answer key']) {
    const [tab] = await Promise.all([page.waitForEvent('popup'), button(page, name).click()]);
    const isKey = name.endsWith('key');
    await expect(tab.locator('.questions > li')).toHaveCount(20);
    await expect(tab.locator('h1')).toContainText(`set ${setCode(SET)}`);
    await expect(tab.getByText(explanation.join(' '))).toHaveCount(Number(isKey));
    await expect(tab.locator('.questions > li').first().getByText(text)).toHaveCount(
      Number(!isKey),
    );
    const folder = process.env.E2E_SHOTS;
    if (folder) await tab.screenshot({ path: `${folder}/${name}.png`, fullPage: true });
    await tab.close();
  }
});

test('a progress file is merged, and a damaged one changes nothing', async ({ page }) => {
  const sample = file('../../fixtures/released/browser/progress-1.json');
  const stored = () => page.evaluate(() => JSON.stringify(Object.entries(localStorage).sort()));
  const drop = (text: string) =>
    page.locator('.practice').evaluate((target, content) => {
      const dataTransfer = { files: [new File([content], 'p.json')] };
      const event = new Event('drop', { bubbles: true, composed: true });
      target.dispatchEvent(Object.assign(event, { dataTransfer }));
    }, text);
  await page.goto('/?practice=progress');
  await page.evaluate(() => localStorage.setItem('dynamo-playground.lab.cart', 'my draft'));
  await expect(heading(page, 'My progress')).toBeVisible();
  const before = await stored();
  await drop(String(sample).slice(0, 300));
  await expect(page.getByRole('alert')).toContainText('p.json was not opened: it is damaged');
  expect(await stored()).toBe(before);
  await drop(String(sample));
  await button(page, 'Merge').click();
  await expect(page.getByText('with 2 new answers').first()).toBeVisible();
  await expect(page.getByRole('row', { name: /^Lessons/ })).toContainText('1 of 16 done');
  await expect(button(page, 'Save the other draft')).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await shoot(page, 'progress');
  const saved = await savedBy(page, () => button(page, 'Save file').click());
  expect(saved.name).toBe('dynamo-progress-ann.json');
  expect(JSON.parse(String(saved.bytes))).toEqual({
    laterSteps: {},
    ...JSON.parse(String(sample)),
    answers: {},
    lab: 'my draft',
  });
});

test.describe('on a shared computer', () => {
  const sample = file('../../fixtures/released/browser/progress-1.json');
  const progress = async (page: Page, label = 'Save file') =>
    JSON.parse(String((await savedBy(page, () => button(page, label).click())).bytes));

  /** Bob answers a lesson's question, and leaves that lesson open behind My progress. */
  test.beforeEach(async ({ page }) => {
    await animations(page, 'skip');
    await page.goto('/?lesson=2&step=2');
    await page.locator('.choice').first().click();
    await expect
      .poll(() => page.evaluate(() => localStorage.getItem('dynamo-playground.answers')))
      .toContain('2.2');
    await page.goto('/?practice=progress');
    await page.getByLabel('Your name').fill('Bob');
  });

  test('another student’s file changes nothing until she replaces the progress', async ({
    page,
  }) => {
    const open = async () => {
      const chooser = page.waitForEvent('filechooser');
      await button(page, 'Open file').click();
      await (await chooser).setFiles({ name: 'ann.json', mimeType: 'text/plain', buffer: sample });
      await expect(page.getByRole('group', { name: /“Ann”, but .* “Bob”/ })).toBeFocused();
    };
    const bobs = await progress(page);
    await open();
    expect(await violations(page)).toEqual([]);
    await shoot(page, 'whose-progress');
    await button(page, 'Cancel').click();
    await open();
    expect(await progress(page, 'Save a copy first')).toEqual(bobs);
    await button(page, 'Replace').click();
    await expect(page.getByLabel('Your name')).toHaveValue('Ann');
    await page.reload();
    expect(await progress(page)).toEqual({
      laterSteps: {},
      answers: {},
      ...JSON.parse(String(sample)),
    });
  });

  test('clearing leaves the next student no mark and no answered step', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await button(page, 'Clear progress…').click();
    await shoot(page, 'clear-progress');
    expect(await progress(page, 'Save a copy first')).toMatchObject({ name: 'Bob' });
    await button(page, 'Clear').click();
    await expect(page.getByLabel('Your name')).toHaveValue('');
    const { name, lessons, laterSteps, answers } = await progress(page);
    expect([name, lessons, laterSteps, answers]).toEqual(['', {}, {}, {}]);
    await page.goBack();
    await expect(page.locator('.guide')).toBeVisible();
    await expect(page.locator('.choice[aria-pressed=true]')).toHaveCount(0);
  });
});
