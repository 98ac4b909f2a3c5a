/** The core course's figures with real input: by mouse, touch and keyboard, embedded and in a lecture. */

import { expect, type Page } from '@playwright/test';
import { violations } from '../support/accessible';
import { test } from '../support/light';
import { Playground, unfoldTools } from '../support/page';
import { lessonNumber, Reader } from '../support/reader';

const CLOCKS = lessonNumber(6).guide;

const finding = (page: Page) => page.locator('.finding');
const button = (page: Page, name: string | RegExp) =>
  page.locator('.step-figure').getByRole('button', { name });

/** Returns the point of the figure's ring at these degrees. */
async function onRing(page: Page, degrees: number): Promise<[number, number]> {
  const {
    x = 0,
    y = 0,
    width = 0,
    height = 0,
  } = (await page.locator('.target').boundingBox()) ?? {};
  const [radius, angle] = [Math.min(width, height) * 0.36, (degrees * Math.PI) / 180];
  return [x + width / 2 + radius * Math.sin(angle), y + height / 2 - radius * Math.cos(angle)];
}

test('a key is typed, a node is dragged onto the ring, and tokens even it out', async ({
  page,
}) => {
  await page.goto('/?view=hashing');
  await page.getByRole('textbox', { name: 'Key' }).fill('<b>a</b>');
  await expect(page.locator('.hash h2')).toHaveText('Hash of “<b>a</b>”');
  await page.getByRole('textbox', { name: 'Key' }).fill('abc');
  await expect(page.locator('.hash code')).toHaveText('900150983cd24fb0d6963f7d28e17f72');
  await expect(finding(page)).toContainText('The first node clockwise, D, owns the key');

  await button(page, 'Add a node').click();
  await page.locator('.token.new').hover();
  await page.mouse.down();
  await page.mouse.move(...(await onRing(page, 100)), { steps: 4 });
  await expect(finding(page)).toContainText('G takes keys only from C');
  await page.mouse.move(...(await onRing(page, 340)), { steps: 4 });
  await page.mouse.up();
  await expect(finding(page)).toContainText('G takes keys only from A');
  // The drag passes other positions in A's range, whose results may still be shown.
  await expect(page.locator('.scheme').first()).toContainText('13 of 120 keys move');
  await expect(page.locator('[data-mark=selected]')).toHaveAttribute('data-count', '13');
  expect(await violations(page)).toEqual([]);

  await button(page, 'Add tokens').click();
  await expect(finding(page)).toContainText('13.8 times');
  await page.getByRole('slider').press('End');
  await expect(finding(page)).toContainText('1.1 times');
});

test('in a lecture, the keyboard works the quorums, and the clicker goes on', async ({ page }) => {
  await page.goto('/?lesson=4&step=1&screen=2');
  await expect(page.locator('.lesson')).toContainText('three numbers');
  await page.getByRole('button', { name: 'Present' }).click();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lesson')).toContainText('Take W = 1');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lesson')).toContainText('The eggs have not reached C');
  await expect(page.locator('.quorums')).toContainText('Stale read: only milk');
  await page.keyboard.press('PageDown');
  await button(page, /^Read from A/).press('Enter');
  await expect(finding(page)).toContainText('Ann sees milk, eggs');
  await button(page, /^Read from C/).press('Enter');
  await expect(finding(page)).toContainText('Stale read');
  for (const name of ['W', 'R']) await page.getByRole('slider', { name }).press('ArrowRight');
  await expect(finding(page)).toContainText(/Ann sees milk, eggs.*must share a node/s);
  await expect(page.locator('.step-figure')).not.toContainText(/Goal|Show me|You have tried/);
  await expect(page.locator('.column', { hasText: 'in both' })).toContainText('Write to A');
  expect(await violations(page)).toEqual([]);

  // The lecturer has done this step by hand. The clicker demonstrates the next one.
  await page.keyboard.press('PageDown');
  await expect(page.locator('.column', { hasText: 'in both' })).toContainText('Write to B');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lesson')).toContainText('Step 3 of');
  await page.keyboard.press('PageDown');
  await expect(finding(page)).toContainText(/Stale read.*D is not one of the N replicas/s);
  await page.keyboard.press('PageUp');
  await expect(finding(page)).not.toContainText('Stale read');
  await page.keyboard.press('PageDown');
  await expect(finding(page)).toContainText('Stale read');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lesson')).toContainText('A and D acknowledged the write');
});

test('the course map opens a figure, which says when its goal is reached', async ({ page }) => {
  await page.goto('/?lesson=2');
  await page.getByText('Course', { exact: true }).click();
  await unfoldTools(page);
  await page.getByRole('button', { name: /^News spreads/ }).click();
  await button(page, 'A gossips with B').click();
  await expect(finding(page)).toContainText('A learns that D left. B learns that E joined.');
  await button(page, 'A gossips with C').click();
  await expect(page.locator('.figure-goal')).toContainText('Goal reached');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true });

  test('Figure 3 is made by touch, after a wrong move', { tag: '@emulated' }, async ({ page }) => {
    const write = (via: string, client = 'Ann') =>
      button(page, `${client} writes through ${via}`).tap();
    const reader = new Reader(new Playground(page));
    const next = page.getByRole('button', { name: 'Next', exact: true });
    await page.goto('/?lesson=6&step=1&screen=5');
    await expect(page.locator('.figure-goal')).toBeVisible();
    await write('A');
    await expect(finding(page)).toContainText('[A:2]');
    await next.tap();
    await reader.read(CLOCKS[0]?.after);
    await reader.read(CLOCKS[1]?.before);
    await expect(finding(page)).toContainText('Bob reads V2');
    await write('B');
    await expect(finding(page)).toContainText('only V3');
    await write('B', 'Bob');
    await expect(finding(page)).toContainText('V3 is lost');
    await button(page, 'Undo').tap();
    await expect(finding(page)).toContainText('only V3');
    await write('C', 'Bob');
    await expect(finding(page)).toContainText('V3 and V4 are concurrent');
    await next.tap();
    await reader.read(CLOCKS[1]?.after);
    await reader.read(CLOCKS[2]?.before);
    await expect(page.locator('.figure-goal')).toContainText('merge');
    await button(page, 'Read as Ann').tap();
    await write('A');
    await expect(finding(page)).toContainText(/\[A:3,\sB:1,\sC:1\].*only V5/s);
    expect(await violations(page)).toEqual([]);
  });

  test('a tap places the new node', { tag: '@emulated' }, async ({ page }) => {
    await page.goto('/?view=hashing');
    await button(page, 'Add a node').tap();
    await page.touchscreen.tap(...(await onRing(page, 180)));
    await expect(finding(page)).toContainText('G takes keys only from D');
  });
});
