/** Clients that keep asking: started by hand, measured in front of everybody. */

import { expect, type Page, test } from '@playwright/test';
import { type Face, Playground } from '../support/page';
import { shownText } from '../support/text';

const RING = {
  version: 1,
  title: 'A ring under load',
  seed: 'mallard-42',
  config: { nodes: 6, n: 3, r: 2, w: 2 },
  script: [],
  until_ms: 3_600_000,
};

const seek = (page: Page, ms: number): Promise<void> =>
  page.evaluate(async (at) => {
    const { playground } = document.querySelector('dynamo-playground') as unknown as {
      playground: Face;
    };
    await playground.pause();
    await playground.seek(at);
  }, ms);

test('the inspector tells how many versions the reads of carts have seen', async ({ page }) => {
  const ring = await Playground.open(page);
  const workload = { clients: 8, keys: 1, for_ms: 20_000, cart: true };
  await ring.at({ ...RING, script: [{ at_ms: 1, workload }] }, 0);
  await page.getByRole('tab', { name: 'This ring' }).click();
  await seek(page, 5000);
  await expect(page.getByRole('table', { name: 'Load so far' })).toBeVisible();
  await expect(page.getByRole('tabpanel', { name: 'This ring' })).toContainText(
    /\d+\.\d\d% of non-empty reads saw exactly one version/,
  );
});

test('a load stands in the timeline, and what it was not served is asked about by name', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  const crash = (node: string) => ({ at_ms: 500, crash: { node } });
  const workload = { clients: 10, keys: 20, for_ms: 5000, ops_per_second: 20 };
  const script = [crash('B'), crash('C'), { at_ms: 1000, workload }];
  const config = { ...RING.config, quorum: 'primaries' };
  await ring.at({ ...RING, config, script }, 900);
  const bar = page.getByText('10 clients, 20 requests a second');
  await expect(bar).toHaveCount(0);
  await seek(page, 4000);
  await expect(bar).toBeVisible();
  await expect(shownText(page, 'B, C crashed')).toBeVisible();
  const failed = page.getByRole('list', { name: 'Failed requests' }).getByRole('listitem');
  await expect(failed).toHaveCount(5);
  await failed.first().getByRole('button', { name: /^Why/ }).press('Enter');
  const why = page.getByRole('list', { name: 'Why' }).getByRole('listitem');
  await expect(why.filter({ hasText: /B crashed|C crashed/ }).first()).toBeVisible();
  await expect(why.nth(-2)).toContainText(/^[\d.]+ The (write to|read of) key-\d+ was rejected/);
  await expect(why.last()).toContainText('The cause: the scenario killed B and C at 0.5 s.');
  const [key = 'a key'] = /key-\d+/.exec(await why.nth(-2).innerText()) ?? [];
  await failed.first().getByRole('button').first().press('Enter');
  const request = page.getByRole('tabpanel', { name: 'Request' });
  await expect(request).toContainText(RegExp(`A failed (get|put)\\s+${key}\\s`));
});

test('hints for many nodes stand in one stack that counts both', async ({ page }) => {
  const ring = await Playground.open(page);
  const down = ['B', 'C', 'D', 'E', 'F', 'G'].map((node) => ({ at_ms: 500, crash: { node } }));
  const put = (i: number) => ({
    at_ms: 1000 + 50 * i,
    put: { key: `key-${i}`, value: 'v', via: 'A' },
  });
  const script = [...down, ...Array.from({ length: 14 }, (_, i) => put(i))];
  await ring.at({ ...RING, config: { nodes: 9, n: 3, r: 1, w: 1 }, script }, 4000);
  const stack = page.locator('.stack[data-holder="0"]');
  await expect(stack).toHaveCount(1);
  await expect(stack).toContainText(/^\s*for [4-6] nodes ×\d+\s*$/);
});

test('a quorum that is strict is chosen in the settings and told by the ring', async ({ page }) => {
  const ring = await Playground.open(page);
  await page
    .getByRole('button', { name: /^Settings/ })
    .first()
    .press('Enter');
  await page.getByLabel('quorum type').selectOption('strict: only primary replicas count');
  await ring.button('Apply and restart').press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^Settings/ })).toContainText('strict');
  await expect(page.getByRole('tabpanel', { name: 'This ring' })).toContainText(
    'fallback nodes may still store hints',
  );
});

test('a disk is backed up, and comes back as old as it was then', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(RING, 1000);
  await ring.node('B').press('Enter');
  await page.getByText('More faults').press('Enter');
  await ring.button('Back up disk').press('Enter');
  await ring.button('Kill and restore backup').press('Enter');
  await expect(ring.node('B')).toHaveAccessibleName(/crashed/);
  await ring.button('Restart B').press('Enter');
  await expect(ring.node('B')).toHaveAccessibleName(/^Node B, up/);
  await page.getByText('More faults').press('Enter');
  await ring.button('Fill disk').press('Enter');
  await expect(ring.node('B')).toHaveAccessibleName(/disk full/);
  await ring.button('Heal all').press('Enter');
  await expect(ring.node('B')).not.toHaveAccessibleName(/disk full/);
});
