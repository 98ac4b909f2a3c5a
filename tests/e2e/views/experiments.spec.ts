/** Experiments: played aside, in engines of their own, while the ring stands as it is. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { type Face, Playground, stallExperiments } from '../support/page';
import { savedBy } from '../support/saved';

const opener = (page: Page): Locator => page.getByRole('button', { name: /^Scenario: / });

async function experiment(page: Page, name: string): Promise<Locator> {
  await opener(page).press('Enter');
  await page.keyboard.type(name);
  await expect(page.locator('.offer:not(.passages *)')).toHaveCount(1);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  const panel = page.getByRole('dialog', { name });
  await expect(panel).toBeFocused();
  return panel;
}

const growth = (page: Page): Promise<Locator> => experiment(page, 'Throughput against machines');
const seeds = (page: Page): Promise<Locator> => experiment(page, 'Try 100 seeds');

test('three to thirty machines serve nearly in proportion, in a table and a chart', async ({
  page,
}) => {
  await Playground.open(page);
  const panel = await growth(page);
  await expect(panel.locator('[data-announce]')).toHaveText('10 of 10 rings done', {
    timeout: 280_000,
  });
  const rows = panel.getByRole('table', { name: 'Throughput by ring size' }).locator('tbody tr');
  await expect(rows).toHaveCount(10);
  const figures = await rows.evaluateAll((all) =>
    all.map((row) =>
      [...row.children].map((cell) => Number.parseFloat(cell.textContent?.replace(',', '') ?? '')),
    ),
  );
  expect(figures.map(([machines]) => machines)).toEqual([3, 6, 9, 12, 15, 18, 21, 24, 27, 30]);
  const [three, twelve, thirty] = [figures[0], figures[3], figures[9]];
  const served = (row: number[] | undefined) => row?.[1] ?? 0;
  expect(served(thirty)).toBeGreaterThan(6 * served(three));
  expect(served(thirty)).toBeGreaterThan(2.25 * served(twelve));
  // The chart has a point for each row, higher for more, and the line says what it is.
  const heights = await panel
    .locator('.chart circle')
    .evaluateAll((points) => points.map((point) => -Number(point.getAttribute('cy'))));
  expect(heights).toHaveLength(10);
  expect(heights).toEqual([...heights].sort((a, b) => a - b));
  await expect(panel.locator('.chart')).toContainText(/nearly linear: \d{3} per machine/);
  await expect(panel).toContainText('most requests pay that price');
});

test('an experiment can be cancelled and gone on with, and the ring plays meanwhile', async ({
  page,
}) => {
  await stallExperiments(page);
  const ring = await Playground.openRunning(page);
  const panel = await growth(page);
  await expect(panel.locator('[data-announce]')).toHaveText(/^[1-9] of 10 rings done$/, {
    timeout: 30_000,
  });
  await panel.getByRole('button', { name: 'Cancel' }).press('Enter');
  await expect(panel.locator('[data-announce]')).toHaveText(/^\d of 10 rings done, stopped$/);
  await expect(panel.getByRole('alert')).toHaveCount(0);
  const before = await page.getByRole('timer').textContent();
  await expect(page.getByRole('timer')).not.toHaveText(before ?? '');
  await expect(ring.node('A')).toHaveAccessibleName(/, up/);
  await panel.getByRole('button', { name: 'Continue' }).press('Enter');
  await expect(panel.getByRole('button', { name: 'Cancel' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(panel).toHaveCount(0);
  await expect(opener(page)).toBeFocused();
});

test('gets are stale as often as the model says, on one scale, and one opens on the ring', async ({
  page,
}) => {
  await Playground.open(page);
  const panel = await experiment(page, 'How stale are reads?');
  const plots = panel.getByRole('group', { name: /^Stale reads/ });
  await expect(panel.locator('.progress')).toContainText('24 of 24 runs', { timeout: 180_000 });
  await plots.focus();
  await page.keyboard.press('1');
  const told = panel.locator('.told');
  await expect(told).toContainText('R 1, W 1, 2 ms after the write: ');
  const words = ((await told.textContent()) ?? '').replace(/\s+/g, ' ');
  const figures = /([\d.]+)% \(.*: ([\d.]+) to ([\d.]+)%\)\. The model predicts ([\d.]+)%/;
  const [share = 0, low = 0, high = 0, model = 0] = figures.exec(words)?.slice(1).map(Number) ?? [];
  expect(low).toBeLessThan(share);
  expect(share).toBeLessThan(high);
  expect(Math.abs(share - model)).toBeLessThan(4);
  await page.keyboard.press('3');
  await expect(told).toContainText('R 2, W 2, 2 ms after the write: 0 of 4,000 reads were stale');
  await expect(panel.locator('.large h3')).toContainText('both wait for two: this ring');
  await page.keyboard.press('1');
  const save = panel.getByRole('button', { name: 'Save as SVG' });
  const { name, bytes } = await savedBy(page, () => save.click());
  expect([name, bytes.toString().slice(0, 4)]).toEqual(['staleness.svg', '<svg']);
  await plots.focus();
  await page.keyboard.press('Enter');
  await expect(panel).toHaveCount(0, { timeout: 30_000 });
  await expect(page.getByRole('tabpanel', { name: 'Request' })).toContainText('stale');
});

/** Two of three are often down: then a majority is not to be had. */
const THREE = {
  version: 1,
  title: 'Three nodes',
  seed: 'mallard-42',
  config: { nodes: 3, quorum: 'strict', anti_entropy_interval_ms: 2000 },
  script: [],
  until_ms: 60_000,
};

test('a hundred hostile runs of the ring are played, and one opens where it refused', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await ring.at(THREE, 0);
  const panel = await seeds(page);
  await panel.getByLabel('first seed').fill('500');
  await panel.getByRole('button', { name: 'Try 100 seeds' }).press('Enter');
  const status = panel.locator('[data-announce]');
  await expect(status).toContainText('100 of 100 runs done:', { timeout: 280_000 });
  await expect(status).toContainText('none violated an invariant');
  const first = panel.locator('tbody tr').first();
  await expect(first).toContainText(/\d+ refused|\d+ timed out/);
  const seed = Number(await first.getByRole('rowheader').textContent());
  expect(seed).toBeGreaterThanOrEqual(500);
  expect(seed).toBeLessThan(600);
  const at = await first.getByRole('cell').nth(1).textContent();
  await first.getByRole('button', { name: `Open seed ${seed}` }).press('Enter');
  await expect(panel).toHaveCount(0);
  await expect(page.getByRole('timer')).toHaveText(`${at} s`);
  await expect(page.getByRole('tabpanel', { name: 'Request' })).toContainText(/refused|timed out/);
  const scenario = await page.evaluate(() => {
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: Face;
    };
    return playground.scenario();
  });
  expect(JSON.parse(scenario)).toMatchObject({ seed, config: THREE.config });
});

test('hostile runs can be given up, and what cannot be played says why', async ({ page }) => {
  await stallExperiments(page);
  const ring = await Playground.open(page);
  const panel = await seeds(page);
  await panel.getByLabel('first seed').fill('-1');
  await page.keyboard.press('Enter');
  await expect(panel.getByRole('alert')).toContainText('allowed a whole number from 0 to 1000000');
  await panel.getByLabel('first seed').fill('3');
  await page.keyboard.press('Enter');
  await expect(panel.locator('[data-announce]')).toContainText(/^[1-9]\d* of 100 runs done: /, {
    timeout: 30_000,
  });
  await panel.getByRole('button', { name: 'Cancel' }).press('Enter');
  await expect(panel.locator('[data-announce]')).toContainText(/runs done, stopped: /);
  await expect(panel.getByRole('alert')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await ring.at({ ...THREE, config: { nodes: 61 } }, 0);
  const again = await seeds(page);
  await again.getByRole('button', { name: 'Try 100 seeds' }).press('Enter');
  await expect(again.getByRole('alert')).toContainText('found 61, allowed at most 60');
});
