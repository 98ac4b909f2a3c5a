/** The theme of the page, the live ring, the manual and embeds. */

import { expect, type Page, test } from '@playwright/test';
import { violations } from '../support/accessible';

/** The sample of the stored format. */
const [KEY, SAMPLE] = ['dynamo-playground.theme', 'dark'];
const [DARK, WHITE] = ['rgb(12, 18, 30)', 'rgb(255, 255, 255)'];
const ARTICLE = '/manual/how-dynamo-works.html';

test.use({ colorScheme: 'light' });

const stored = (page: Page) => page.evaluate((key) => localStorage.getItem(key), KEY);
const store = (page: Page, value: string) =>
  page.addInitScript(`localStorage.setItem('${KEY}', '${value}')`);

async function choose(page: Page, name: string): Promise<void> {
  await page.getByTitle('Theme').click();
  await page.getByRole('button', { name, exact: true }).click();
}

async function expectTheme(page: Page, theme: string): Promise<void> {
  await expect(page.locator('dynamo-playground').first()).toHaveAttribute('data-theme', theme);
  await expect(page.locator('body')).toHaveCSS('background-color', theme === 'dark' ? DARK : WHITE);
}

/** Returns a link to another document of the page. */
async function realNodes(page: Page) {
  await page.getByRole('button', { name: 'Shop', exact: true }).click();
  return page.getByRole('link', { name: 'Real nodes' });
}

test('the site follows the system until a choice, which the article shares', async ({
  page,
  context,
}) => {
  await page.goto('/');
  await expectTheme(page, 'light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await expectTheme(page, 'dark');
  expect(await stored(page)).toBeNull();
  await choose(page, 'Projector');
  await expect(await realNodes(page)).toHaveAttribute('href', '?live=shop');
  const article = await context.newPage();
  await article.goto(ARTICLE);
  await expectTheme(article, 'projector');
  await choose(article, 'Dark');
  for (const tab of [article, page]) await expectTheme(tab, 'dark');
  expect(await stored(page)).toBe(SAMPLE);
  await choose(page, 'System');
  await expectTheme(article, 'light');
  expect(await stored(page)).toBeNull();
});

test('a theme in the address wins without being stored, until the next choice', async ({
  page,
}) => {
  await page.goto('/?theme=dark');
  await expectTheme(page, 'dark');
  await expect(await realNodes(page)).toHaveAttribute('href', /theme=dark/);
  expect(await stored(page)).toBeNull();
  await page.goto('/?live&theme=dark');
  await choose(page, 'Projector');
  await expect(page).toHaveURL('/?live');
  await page.reload();
  await expectTheme(page, 'projector');
  await page.goto(`${ARTICLE}?theme=dark`);
  await expectTheme(page, 'dark');
  expect(await stored(page)).toBe('projector');
});

test('a stored theme applies before there is a body to paint', async ({ page }) => {
  await store(page, SAMPLE);
  await page.addInitScript(`new MutationObserver(() => {
    if (document.body) self.firstTheme ??= String(document.documentElement.dataset.theme);
  }).observe(document, { childList: true, subtree: true })`);
  for (const address of ['/', '/manual/']) {
    await page.goto(address);
    expect(await page.evaluate('firstTheme'), address).toBe('dark');
  }
});

test('unknown themes are ignored, and a choice works without storage', async ({ page }) => {
  await store(page, 'sepia');
  await page.goto('/?theme=green');
  await expectTheme(page, 'light');
  await page.evaluate(`void (Storage.prototype.setItem = () => { throw new Error('full'); })`);
  await choose(page, 'Dark');
  await expectTheme(page, 'dark');
  await expect(await realNodes(page)).toHaveAttribute('href', /theme=dark/);
});

test('an element and a frame stay dark, and store no choice', async ({ page }) => {
  await store(page, 'light');
  await page.goto('/manual/');
  await page.evaluate(`document.body.innerHTML =
    '<dynamo-playground></dynamo-playground><iframe src="/" width="900" height="600"></iframe>';
    void import('/dynamo-playground.js')`);
  for (const embed of [page, page.frameLocator('iframe')]) {
    const element = embed.locator('dynamo-playground');
    await expect(element).toHaveAttribute('data-theme', 'dark');
    await embed.getByTitle('Theme').click();
    await expect(embed.locator('.theme-menu button')).toHaveText(['Light', 'Dark', 'Projector']);
    await embed.getByRole('button', { name: 'Projector' }).click();
    await expect(element).toHaveAttribute('data-theme', 'projector');
  }
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  expect(await stored(page)).toBe('light');
});

for (const address of ['/', '/manual/']) {
  test(`the menu of ${address} fits a phone, and works by keyboard`, async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 664 });
    await page.goto(address);
    await page.getByTitle('Theme').press('ArrowDown');
    await expect(page.locator('.theme-menu [aria-current=true]')).toHaveText('System');
    await expect(page.locator('.theme-menu > div')).toBeInViewport({ ratio: 1 });
    expect(await violations(page)).toEqual([]);
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect(page.locator('body')).toHaveCSS('background-color', DARK);
    await expect(page.getByTitle('Theme')).toBeFocused();
  });
}
