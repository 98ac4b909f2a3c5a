/** Compare: two runs with one time, from the first difference to what it has led to. */

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { face, Playground, viewButton } from '../support/page';

const FILE = new URL('../../../www/content/scenarios/two-of-three-down.json', import.meta.url);
/** Without its guide, which would lead from moment to moment. */
const { guide: _, ...DOWN } = JSON.parse(readFileSync(FILE, 'utf8'));

const side = (page: Page, name: string): Locator =>
  page.getByRole('region', { name: 'Compare' }).getByRole('region', { name, exact: true });
const told = (page: Page): Locator =>
  page.getByRole('region', { name: 'Compare' }).locator('[data-announce]');

async function compare(page: Page, scenario: object, ms: number): Promise<Playground> {
  const ring = await Playground.open(page);
  await ring.at(scenario, ms);
  await page.getByRole('button', { name: /^Scenario: / }).press('Enter');
  await page.getByRole('button', { name: /^Compare/ }).press('Enter');
  await expect(side(page, 'strict')).toBeVisible();
  return ring;
}

test('sloppy beside strict: they part at one event, and one of two clients gets no answer', async ({
  page,
}) => {
  await compare(page, DOWN, 8500);
  await expect(told(page)).toHaveText(
    /^The runs diverge at 4\.3\d\d s\. .*succeeded: fallback node/,
    {
      timeout: 60_000,
    },
  );
  await expect(page.getByRole('timer')).toHaveText(/^4\.3/);
  await expect(side(page, 'sloppy')).toContainText("Ann's write succeeded");
  await expect(side(page, 'strict').getByLabel('W = 2: 1 of 2')).toBeVisible();
  const ends = page.getByRole('complementary', { name: 'Stores' });
  await expect(ends.getByRole('row', { name: /^p3 put/ })).toHaveText(/3\d\d ms\s*timed out/);
  await expect(ends).toContainText('Both store cart:ann: milk, eggs, tea');
  // On to what the client of the other side is told.
  await side(page, 'strict')
    .getByRole('button', { name: /^Node A/ })
    .focus();
  await page.keyboard.press('Shift+D');
  await expect(page.getByRole('timer')).not.toHaveText(/^4\.3/);
  await page.keyboard.press('d');
  await expect(page.getByRole('timer')).toHaveText(/^4\.3/);
  await page.keyboard.press('Escape');
  await expect(viewButton(page)).toHaveText('View: Ring');
});

test('an act is done to both, and the other run can take this one’s place', async ({ page }) => {
  const ring = await compare(page, { ...DOWN, script: [] }, 1000);
  await expect(told(page)).toContainText('are identical', { timeout: 60_000 });
  await side(page, 'strict')
    .getByRole('button', { name: /^Node B/ })
    .click();
  await ring.button('Kill B').click();
  for (const name of ['sloppy', 'strict']) {
    const node = side(page, name).getByRole('button', { name: /^Node B/ });
    await expect(node).toHaveAccessibleName(/crashed/, { timeout: 20_000 });
  }
  await ring.button('Switch to the other run').click();
  await expect(viewButton(page)).toHaveText('View: Ring');
  const scenario = JSON.parse(await face(page, (playground) => playground.scenario()));
  expect(scenario.config.quorum).toBe('strict');
  expect(scenario.script).toHaveLength(1);
});

test('the comparison follows actions while time runs, and survives a reload', async ({ page }) => {
  const ring = await compare(page, { ...DOWN, script: [], until_ms: 600_000 }, 1000);
  await expect(told(page)).toContainText('are identical', { timeout: 60_000 });
  await ring.button('Play').click();
  await face(page, async (it) => {
    for (const node of ['B', 'C']) await it.command({ crash: { node } });
  });
  await ring.put('tea', 'A');
  await expect(told(page)).toContainText('The runs diverge', { timeout: 60_000 });
  // The other ring's labels follow too.
  await expect(side(page, 'strict').locator('.holdings [data-of="A"]')).toContainText('tea');
  await expect(ring.button('Pause')).toBeVisible();
  await page.reload();
  await expect(told(page)).toContainText('The runs diverge', { timeout: 60_000 });
});
