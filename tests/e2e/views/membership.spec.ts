/** Membership: who is wrong about a node that has just crashed, and why. */

import { expect } from '@playwright/test';
import { test } from '../support/light';
import { Playground, showView } from '../support/page';

const CRASH = {
  version: 1,
  seed: 'mallard-42',
  until_ms: 60_000,
  config: { nodes: 4 },
  script: [{ at_ms: 2000, crash: { node: 'C' } }],
};

test('a crash is unknown to all at first, then to nobody', async ({ page }) => {
  const ring = await Playground.open(page);
  await ring.at(CRASH, 3000);
  await showView(page, 'Membership');
  const view = page.getByRole('region', { name: 'Membership' });
  await expect(view).toContainText('3 nodes are wrong about C.');
  const wrong = view.getByRole('button', { name: /believes C up, wrong/ });
  await expect(wrong).toHaveCount(3);
  await ring.at(CRASH, 30_000);
  await expect(view).toContainText('Every node’s view is up to date.');
  await view.getByRole('button', { name: /^A believes C suspect/ }).press('Enter');
  await expect(page.getByRole('list', { name: 'Why' })).toContainText('C crashed');
});
