/** A real ring on each width: no violation that axe can find, and nothing of time travel. */

import { expect, test } from '@playwright/test';
import { violations } from './accessible';
import { preferExplore } from './page';
import { Tab } from './tab';

test.skip(({ browserName }) => browserName !== 'chromium', 'axe reads the same document anywhere');

for (const width of [1440, 390]) {
  test(`axe finds nothing in a real ring at ${width} pixels`, async ({ context }) => {
    const tab = await Tab.found(context);
    const other = await Tab.open(context, await tab.invitation());
    await other.isMember();
    await tab.sees(2);
    const { page } = tab;
    await page.setViewportSize({ width, height: 900 });
    if (width < 720) await page.getByRole('tab', { name: 'Guide' }).click();
    await expect(page.getByRole('heading', { name: 'This tab is node A' })).toBeVisible();
    expect(await violations(page), 'the guide').toEqual([]);
    await page.getByRole('tab', { name: 'Tables' }).press('Enter');
    await expect(page.getByRole('row', { name: /^B .*believed up/ })).toBeVisible();
    expect(await violations(page), 'the tables').toEqual([]);
    // Another node is inspected with the keyboard.
    await page.getByRole('tab', { name: 'Ring', exact: true }).press('Enter');
    await page.getByRole('button', { name: 'Node B, believed up' }).press('Enter');
    await expect(page.getByRole('tabpanel').last()).toContainText('a channel between tabs');
    expect(await violations(page), 'another node').toEqual([]);
  });
}

test('what a real ring has not is not there', async ({ context }) => {
  const tab = await Tab.found(context);
  const { page } = tab;
  await expect(page.getByRole('region', { name: 'Time' })).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Partition…' })).toHaveCount(0);
  await expect(page.getByRole('group', { name: 'Checks' })).toHaveCount(0);
  await page.getByRole('button', { name: /^Node A, this tab/ }).press('k');
  await expect(page.getByRole('button', { name: /^Node A, this tab, up/ })).toBeVisible();
  // And it says what it cannot do alone.
  await expect(page.getByRole('complementary', { name: 'Guide' })).toContainText(
    'It is the only node',
  );
});

test('a link that is not whole is told so, and the simulation is there', async ({ page }) => {
  await preferExplore(page);
  await page.goto('/#ring=teal.123');
  await expect(page.getByRole('alert')).toContainText('This ring link is incomplete');
  await expect(page.getByRole('button', { name: /^Node A, up/ })).toBeVisible();
});

test('on a phone the scenario menu makes a tab a node, and its guide says so', async ({
  context,
}) => {
  const tab = await Tab.open(context, '/');
  const { page } = tab;
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('button', { name: /^Scenario: / }).click();
  await page.getByRole('button', { name: 'A new ring of tabs' }).click();
  await page.getByRole('tab', { name: 'Guide' }).click();
  await tab.isMember();
  // The page knows the ring again, without its link.
  await preferExplore(page);
  await page.goto('/');
  await page.getByRole('button', { name: /^Scenario: / }).click();
  await expect(page.getByRole('button', { name: /^Ring \w+-\d+/ })).toBeVisible();
});

test('a tab that is closed is suspected in time, and people may take it out', async ({
  context,
}) => {
  const tab = await Tab.found(context);
  const link = await tab.invitation();
  const others = [await Tab.open(context, link), await Tab.open(context, link)];
  for (const other of others) await other.isMember();
  await tab.sees(3);
  await others[1]?.page.close();
  const { page } = tab;
  const gone = page.getByRole('button', { name: /^Node [BC], suspected$/ });
  await expect(gone).toBeVisible({ timeout: 30_000 });
  await gone.press('Enter');
  await page.getByRole('button', { name: /^Remove [BC] from the ring$/ }).click();
  await tab.sees(2);
});
