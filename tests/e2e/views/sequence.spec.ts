/** The sequence: what became of a put, message by message, for the eye and by keyboard. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { test } from '../support/light';
import { Playground, showView } from '../support/page';

const STORY: object = JSON.parse(
  readFileSync(
    fileURLToPath(new URL('../../../www/content/scenarios/story.json', import.meta.url)),
    'utf8',
  ),
);

const drawing = (page: Page) => page.getByRole('group', { name: /^p\d, put of cart:ann/ });

test('a put around a crashed node stands message by message, and follows time and choice', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  await ring.at(STORY, 3000);
  await showView(page, 'Sequence');
  await expect(drawing(page)).toHaveAccessibleName(/p2.*2 lost; accepted/);
  await expect(drawing(page)).toContainText('2 of W = 2');
  await expect(drawing(page)).toContainText('hint for C');
  await expect(ring.node('C')).toHaveAccessibleName(/crashed/);

  // One Tab stop; arrows go on from the nodes to the messages, and Enter chooses.
  await ring.node('A').focus();
  await page.keyboard.press('End');
  const last = drawing(page).getByRole('button', { name: /F sends B .*: arrived/ });
  await expect(last).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(last).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('list', { name: 'Selected event' })).toContainText('F sends B');

  // Another operation is chosen beside it, and the past is drawn as it was.
  await page.getByRole('tab', { name: 'Request' }).click();
  await page.getByRole('combobox', { name: 'request' }).selectOption('p1');
  await expect(drawing(page)).toHaveAccessibleName(/^p1.*0 lost; accepted/);
  await expect(ring.node('C')).toHaveAccessibleName('Node C, up during this operation');
});

test('a held message is marked, and has no arrowhead', async ({ page }) => {
  const script = [
    { at_ms: 100, put: { key: 'cart:ann', value: 'milk', via: 'C' } },
    { at_ms: 110, message: { from: 'C', to: 'A', kind: 'put', do: 'hold' } },
  ];
  await (await Playground.open(page)).at({ ...STORY, script, guide: undefined }, 2500);
  await showView(page, 'Sequence');
  await expect(drawing(page)).toContainText('held');
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect(drawing(page)).toContainText('held on its way to A');
  const held = drawing(page).getByRole('button', { name: /: held$/ });
  await expect(held.locator('.padlock')).toBeVisible();
  await expect(held.locator('.tip')).toHaveCount(0);
});
