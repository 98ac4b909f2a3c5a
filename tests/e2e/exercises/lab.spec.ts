/** The shopping-cart lab, under the documented Content-Security-Policy. */

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { STARTER } from '../../../www/shared/lab/source';
import { violations } from '../support/accessible';
import { unfoldTools } from '../support/page';
import { shownText } from '../support/text';

const POLICY = "script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";
/** A check may take long on a busy machine. */
const CHECK = { timeout: 120_000 };

const solution = (name: string) =>
  readFileSync(new URL(`../../fixtures/lab/${name}.js`, import.meta.url), 'utf8');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const editor = (page: Page) => page.getByRole('textbox', { name: 'Your code' });
const summary = (page: Page) => page.getByTestId('lab-summary');

async function open(page: Page, address = '/?lab=cart'): Promise<void> {
  await page.context().route('**/*', async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers(), 'content-security-policy': POLICY };
    await route.fulfill({ response, headers });
  });
  // The watchdog's interval only runs where a test asks for it, so a slow machine cannot trip it.
  await page.addInitScript(`{
    const every = setInterval;
    globalThis.setInterval = (tick, ms) => every(() => globalThis.hasWatchdog && tick(), ms);
  }`);
  await page.goto(address);
}

// A download may still be under way when a test ends.
test.afterEach(({ context }) => context.unrouteAll({ behavior: 'ignoreErrors' }));

async function check(page: Page, source: string): Promise<void> {
  await editor(page).focus();
  await page.keyboard.press('ControlOrMeta+a');
  await editor(page).evaluate((element, text) => {
    const clipboardData = { getData: (type: string) => (type === 'text/plain' ? text : '') };
    element.dispatchEvent(Object.assign(new Event('paste', { bubbles: true }), { clipboardData }));
  }, source);
  await page.keyboard.press('ControlOrMeta+Enter');
}

test('the four solutions get their grades, and a failed run can be watched', async ({ page }) => {
  await open(page);
  const tests = page.getByRole('list', { name: 'Tests' }).getByRole('heading');
  for (const [source, points, expected] of [
    [solution('first-sibling'), 4, 'failed failed passed passed failed'],
    [solution('two-sets'), 7, 'passed passed failed failed failed'],
    [solution('tagged-adds'), 15, 'passed passed passed passed passed'],
    [STARTER, 6, 'passed failed passed passed failed'],
  ] as const) {
    await check(page, source);
    await expect(summary(page)).toContainText(`: ${points} of 15 points.`, CHECK);
    const states = (await tests.allTextContents()).map((text) => text.split(', ').at(-1));
    expect(states.slice(0, 5).join(' ')).toBe(expected);
  }
  await button(page, 'Watch it').first().press('Enter');
  const failure = page.getByRole('main', { name: 'Removed stays removed' });
  await expect(failure).toContainText(/contains eggs, although Ann removed that item in step\s3/);
  await expect(failure.getByRole('listitem')).toHaveText([
    /Ann adds eggs.*eggs/s,
    /Network partition/,
    /Ann removes eggs.*empty/s,
    /Bob adds jam.*eggs, jam/s,
    /Network heals/,
    /Ann merges 2 siblings.*eggs, jam\s*Expected: jam/s,
  ]);
  await expect(failure).not.toContainText(/["[{]/);
  await expect(button(page, 'Back to the code')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(button(page, 'Watch it').first()).toBeFocused();
});

test('errors are shown as text under their line, and the draft is kept', async ({ page }) => {
  await open(page);
  const inMerge = (code: string) => STARTER.replace('(siblings) {', `(siblings) {\n${code}`);
  for (const [code, message] of [
    ['const = 1;', 'Syntax error'],
    ['throw new Error("<b>bold</b>");', 'merge() threw Error: <b>bold</b>.'],
    ['while (true) {}', 'merge() did not finish'],
    ['for (;;) siblings.push(new Array(1e5).fill(0));', 'merge() ran out of memory'],
  ] as const) {
    await check(page, inMerge(code));
    await expect(editor(page)).toContainText(code + message, CHECK);
    await expect(page.getByText(`Line 6: ${message}`).first()).toBeVisible();
  }
  await page.evaluate('globalThis.hasWatchdog = true');
  const slow = 'const big = new Array(1e5).fill(1); for (;;) big.join();';
  await check(page, inMerge(slow));
  await button(page, 'Show hint 1 of 5').click();
  await expect(summary(page)).toContainText('was stopped after 5 s', CHECK);
  await page.reload();
  await expect(editor(page)).toContainText(slow);
  await button(page, 'Start over').click();
  await expect(editor(page)).not.toContainText(slow);
  await button(page, 'Undo').click();
  await expect(editor(page)).toContainText(slow);
});

test('the menu opens a saved draft, accessibly on a phone @emulated', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const draft = JSON.stringify(solution('two-sets'));
  await page.addInitScript(`localStorage.setItem('dynamo-playground.lab.cart', ${draft})`);
  await open(page, '/');
  await page.getByRole('button', { name: /^Course/ }).click();
  await unfoldTools(page);
  await page.getByRole('button', { name: /^Lab: the shopping cart/ }).click();
  await button(page, 'Check').click();
  await expect(summary(page)).toContainText('7 of 15', CHECK);
  await page.getByText('Steps and carts').first().click();
  for (const theme of ['dark', 'light', 'projector']) {
    await page
      .locator('dynamo-playground')
      .evaluate((it, to) => it.setAttribute('theme', to), theme);
    expect(await violations(page)).toEqual([]);
  }
  await button(page, 'Watch it').last().click();
  await expect(page.getByRole('main', { name: /^Random histories/ })).toBeVisible();
  await expect(page.locator('.lab-wrong')).toBeInViewport({ ratio: 1 });
  await expect(shownText(page, /^After your/)).toBeInViewport({ ratio: 1 });
  expect(await violations(page)).toEqual([]);
  await button(page, 'Close the lab').click();
  await expect(page.getByRole('button', { name: /^Course/ })).toBeFocused();
  expect(page.url()).not.toContain('lab=');
});

test('the lab follows another tab’s edits, and its clearing of progress', async ({
  page,
  context,
}) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await tab.goto('/?lab=cart');
  await editor(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText('// first tab\n');
  await expect(editor(other)).toContainText('// first tab');
  await editor(other).press('ControlOrMeta+Home');
  await other.keyboard.insertText('// second tab\n');
  await expect(editor(page)).toContainText(/second tab.*first tab/);
  await other.goto('/?practice=progress');
  await button(other, 'Clear progress…').click();
  await button(other, 'Clear').click();
  await expect(editor(page)).not.toContainText('first tab');
});
