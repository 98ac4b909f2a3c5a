/** The picture keeps its size with a larger font, on a larger screen, and on paper. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { LAPTOP } from '../support/drawing';
import { animations, face, Playground, setDefaultFontSize } from '../support/page';

const boxOf = (part: Locator) => part.first().evaluate((it) => it.getBoundingClientRect().toJSON());
const discOf = (page: Page) => boxOf(page.locator('.view [data-node] .disc'));

async function openPartition(page: Page): Promise<void> {
  await animations(page, 'skip');
  await page.goto('/?explore');
  const east = page.locator('.zone-card', { hasText: 'East' });
  await east.locator('summary').click();
  await east.getByRole('button', { name: /Cut off/ }).click();
  await expect(page.locator('.ring-sides.counts-inside')).toBeVisible();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
}

/** The key must lie between the ring and the sentence. */
async function expectStacked(page: Page): Promise<void> {
  const [view, first, last, sentence] = await Promise.all([
    boxOf(page.locator('.view')),
    boxOf(page.locator('.mark-key li')),
    boxOf(page.locator('.mark-key li').last()),
    boxOf(page.getByTestId('sentence')),
  ]);
  expect(first.top).toBeGreaterThanOrEqual(view.bottom - 2);
  expect(last.bottom).toBeLessThanOrEqual(sentence.top + 2);
}

test.use({ viewport: LAPTOP });

test('a larger font moves the causes below a partition’s rings @emulated', async ({ page }) => {
  // A laptop's window, without the browser's bars.
  await page.setViewportSize({ width: 1366, height: 650 });
  await openPartition(page);
  const usual = await boxOf(page.locator('.view'));
  const disc = await discOf(page);
  for (const size of [20, 24, 32]) {
    await setDefaultFontSize(page, size);
    await expect(page.locator('.causes')).toHaveCSS('font-size', `${size}px`);
    await expect.poll(async () => (await discOf(page)).width).toBeGreaterThanOrEqual(disc.width);
    const view = await boxOf(page.locator('.view'));
    expect(view.width).toBeGreaterThanOrEqual(usual.width);
    expect(view.height).toBeGreaterThan(0.99 * usual.height);
    expect((await boxOf(page.locator('.causes'))).top).toBeGreaterThan(view.bottom);
    await expectStacked(page);
  }
});

test('a story’s key has room for a second line @emulated', async ({ page }) => {
  await animations(page, 'skip');
  const ring = await Playground.open(page, '/?explore');
  await setDefaultFontSize(page, 24);
  await face(page, (it) => it.seek(4000));
  await face(page, (it) => it.command({ crash: { node: 'E' } }));
  await ring.advance(7000);
  await ring.button('Follow one write').click();
  const entries = page.locator('.mark-key li');
  const hasSecondLine: boolean[] = [];
  for (const step of [1, 2, 3, 4]) {
    await expect(page.locator('.story-count')).toHaveText(RegExp(`^\\s*${step}\\b`));
    await expectStacked(page);
    hasSecondLine.push((await boxOf(entries.last())).top >= (await boxOf(entries)).bottom - 2);
    await page.keyboard.press('PageDown');
  }
  expect(hasSecondLine).toContain(true);
});

test('upright paper has the rings, their key and the sentence', async ({ page }) => {
  await openPartition(page);
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize({ width: 718, height: 980 });
  const view = await boxOf(page.locator('.view'));
  expect([view.left >= 0, view.width > 600, view.right <= 720]).toEqual([true, true, true]);
  await expectStacked(page);
  expect((await boxOf(page.getByTestId('sentence'))).bottom).toBeLessThan(980);
});

test('a presented lesson takes the same share of 4K as of full HD', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await animations(page, 'skip');
  await page.goto('/?lesson=3&step=2');
  await page.getByRole('button', { name: 'Present' }).click();
  const question = page.locator('.wall .question');
  const usual = await boxOf(question);
  await page.setViewportSize({ width: 3840, height: 2160 });
  for (const side of ['top', 'bottom', 'right']) {
    await expect.poll(async () => (await boxOf(question))[side] / 2).toBeCloseTo(usual[side], -1);
  }
  await page.keyboard.press('Escape');
  await expect(page.locator('.app')).toHaveJSProperty('clientWidth', 3840);
});
