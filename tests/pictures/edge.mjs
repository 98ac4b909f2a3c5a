// The README's animation of the edge: eight Durable Objects and four workers survive a kill.

import { withCleanup } from '../bench/against.mjs';
import { healthy, startEdgeRing } from '../bench/shop-page.mjs';
import { film, press } from './film.mjs';
import { saveGif } from './save.mjs';

const OUTAGE_MS = 9_000;

export const pictures = {
  'real-nodes': { query: '', record: (page) => withCleanup((t) => record(t, page)), width: 1280 },
};

async function openShop(t, page) {
  const flags = ['--nodes', '8', '--zones', 'West,Central'];
  await page.goto(await startEdgeRing(t, flags));
  await page.getByRole('button', { name: 'Add East in this tab' }).click();
  await page.getByTestId('sentence').getByText('East holds every cart.').waitFor();
  await healthy(page);
  await page.locator('.task-menu summary').click();
  await page.getByRole('button', { name: 'Kill a node' }).click();
}

async function record(t, page) {
  await openShop(t, page);
  const end = await film(page);
  await page.waitForTimeout(1_000);
  await press(page.getByRole('button', { name: /^Node E,/ }));
  const menu = page.getByRole('group', { name: 'Actions for E' });
  await press(menu.getByRole('button', { name: 'Kill E' }));
  await page.mouse.move(0, 0);
  await page.waitForTimeout(OUTAGE_MS);
  await press(page.getByRole('button', { name: 'Restart E' }).first());
  await page.mouse.move(0, 0);
  await page.getByRole('button', { name: 'Watch it again' }).waitFor();
  await page.waitForTimeout(500);
  await saveGif(end(3_000), 'real-nodes');
}
