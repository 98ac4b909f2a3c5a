/** By finger: the ring on top, the rest a tab away, what is touched comes up, nothing is small. */

import { expect, type Page, test } from '@playwright/test';
import { Playground, speedSlider } from '../support/page';

/** What can be hit, as what is really hit: a label stands for its box, a circle for its sign. */
async function smallerThan(page: Page, least: number): Promise<string[]> {
  return page.evaluate((px) => {
    const root = document.querySelector('dynamo-playground')?.shadowRoot;
    const selector = 'button, select, input, summary, textarea, .node .hit, .key .hit';
    const targets = [...(root?.querySelectorAll<HTMLElement>(selector) ?? [])];
    return targets
      .map((target) => ({ target, hit: target.closest('label.check, label.f') ?? target }))
      .map(({ target, hit }) => ({ target, box: hit.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0 && Math.min(box.width, box.height) < px - 0.5)
      .map(({ target, box }) => {
        const size = `${box.width.toFixed(0)}×${box.height.toFixed(0)}`;
        return `${target.className} ${target.outerHTML.slice(0, 60)} ${size}`;
      });
  }, least);
}

async function everywhere(page: Page, least: number): Promise<void> {
  const ring = await Playground.openRunning(page);
  await expect(ring.card).toBeVisible();
  expect(await smallerThan(page, least), 'on opening').toEqual([]);
  await ring.put('milk', 'A');
  await ring.hurry();
  await ring.responded('Saved');
  expect(await smallerThan(page, least), 'with an answer').toEqual([]);
  await ring.node('C').click();
  await expect(page.getByRole('heading', { name: 'Node C' })).toBeVisible();
  expect(await smallerThan(page, least), 'with a node').toEqual([]);
  await page.getByTitle('Theme').click();
  expect(await smallerThan(page, least), 'with the themes').toEqual([]);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await smallerThan(page, least), 'with the keys').toEqual([]);
  await page.keyboard.press('Escape');
  await ring.show('Ring');
  await ring.button('Partition…').click();
  expect(await smallerThan(page, least), 'with the cut').toEqual([]);
  await ring.button('Cancel').click();
  await ring.show('Stores');
  await page.getByText('More faults').click();
  expect(await smallerThan(page, least), 'with the rarer faults').toEqual([]);
  await page.getByRole('button', { name: /^Scenario: / }).click();
  await expect(page.getByRole('heading', { name: 'Deletes' })).toBeVisible();
  expect(await smallerThan(page, least), 'with the menu').toEqual([]);
  await page.keyboard.press('Escape');
  const sheet = page.getByRole('tablist', { name: 'Details' });
  if ((await sheet.count()) === 0) return;
  for (const tab of ['Guide', 'Ann', 'Bob', 'Stores', 'Ring']) {
    await sheet.getByRole('tab', { name: tab }).click();
    expect(await smallerThan(page, least), tab).toEqual([]);
  }
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a node is tapped, killed on its card, and a put is taken all the same', async ({
    page,
  }) => {
    const ring = await Playground.openRunning(page);
    await ring.node('C').tap();
    await ring.button('Kill C').tap();
    await expect(ring.node('C')).toHaveAccessibleName(/crashed/);
    await page.getByRole('tab', { name: 'Ann' }).tap();
    await (await speedSlider(page)).fill('800');
    await ring.card.getByRole('button', { name: 'Put' }).tap();
    await ring.responded('Saved');
  });

  test('what has no room in the bars stands in a tab', async ({ page }) => {
    const ring = await Playground.openRunning(page);
    await page.getByRole('tab', { name: 'Ring', exact: true }).tap();
    await expect(ring.button(/^Settings/)).toBeVisible();
    await speedSlider(page);
    await ring.button('round').tap();
    await expect(ring.button('round')).toHaveAttribute('aria-pressed', 'true');
  });
});

for (const width of [390, 900, 1440]) {
  test.describe(`${width} pixels wide`, () => {
    test.describe('by finger', () => {
      test.use({ viewport: { width, height: 900 }, hasTouch: true });
      test(`nothing is smaller than a finger at ${width}`, async ({ page }) => {
        await everywhere(page, 44);
      });
    });
    test.describe('by mouse', () => {
      test.use({ viewport: { width, height: 900 } });
      test(`nothing is smaller than 24 pixels at ${width}`, async ({ page }) => {
        await everywhere(page, 24);
      });
    });
  });
}
