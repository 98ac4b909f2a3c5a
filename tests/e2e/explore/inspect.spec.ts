/** What the inspector tells beyond values and clocks. */

import { expect } from '@playwright/test';
import { test } from '../support/light';
import { Playground, showView, speedSlider } from '../support/page';

test('a delete is sent from a card, and its tombstone is seen at every replica', async ({
  page,
}) => {
  const ring = await Playground.openRunning(page);
  await (await speedSlider(page)).fill('800');
  await ring.put('milk', 'A');
  await ring.responded('Saved');
  await ring.card.getByRole('button', { name: 'More' }).click();
  await ring.send('Delete');
  await ring.responded('The delete of cart:ann succeeded');
  const panel = page.getByRole('tabpanel', { name: 'Key' });
  await expect(panel.locator('.rr').filter({ hasText: 'deleted' })).toHaveCount(3);
  await expect(panel).toContainText('A delete writes a tombstone');
  await ring.get('B');
  await ring.responded('cart:ann was not found');
});

test('in a ring that suspects by phi, a node tells its phi of each other', async ({ page }) => {
  const ring = await Playground.openRunning(page);
  await page.getByRole('button', { name: /^Settings/ }).click();
  const form = page.getByRole('dialog', { name: 'Ring settings' });
  await form.getByLabel('detector').selectOption({ label: 'gossip: phi accrual' });
  await form.getByLabel('phi threshold').fill('8');
  await ring.button('Apply and restart').click();
  await ring.hurry();
  await ring.node('A').click();
  const panel = page.getByRole('tabpanel', { name: 'Node' });
  for (const name of ['B', 'C', 'D', 'E', 'F']) {
    await expect(panel).toContainText(new RegExp(`${name} \\d+\\.\\d\\d`));
  }
});

test('a lost disk is rebuilt by anti-entropy: roots are equal again, the cost is told', async ({
  page,
}) => {
  const ring = await Playground.open(page);
  const scenario = {
    version: 1,
    title: 'A disk is lost',
    seed: 'heron-7',
    config: { nodes: 3, n: 3, r: 2, w: 2, read_repair: false, anti_entropy_interval_ms: 2000 },
    script: [
      { at_ms: 100, put: { as: 'p1', key: 'cart:ann', value: 'milk', via: 'A' } },
      { at_ms: 900, crash: { node: 'C', disk: 'lose' } },
      { at_ms: 1000, restart: { node: 'C' } },
    ],
    until_ms: 60_000,
  };
  await ring.at(scenario, 1100);
  const panel = page.getByRole('tabpanel', { name: 'Node' });
  const root = panel.locator('.rr').filter({ hasText: 'Merkle root' }).locator('code');
  await ring.node('C').click();
  await expect(panel).toContainText('Stores 0 keys');
  await expect(root).toHaveCount(0);
  await ring.at(scenario, 12_000);
  await ring.node('C').click();
  await expect(panel).toContainText('Stores 1 key');
  const mended = (await root.textContent()) ?? '';
  expect(mended).toMatch(/^[0-9a-f]{16}$/);
  await ring.node('A').click();
  await expect(panel).toContainText('Node A');
  await expect(root).toHaveText(mended);
  await page.getByRole('tab', { name: 'This ring' }).click();
  const told = page.getByRole('tabpanel', { name: 'This ring' });
  await expect(told).toContainText('Anti-entropy so far');
  await expect(told.locator('.rr').filter({ hasText: 'of which new' })).toContainText('1 record');
});

/** Runs in the browser. History's chart is a drawing made of HTML. */
function textBelow14px(app: Element): string[] {
  return [...app.querySelectorAll('*')]
    .filter((it) => it.checkVisibility() && !it.closest('svg, .history-chart, .unseen'))
    .filter((it) => Number.parseFloat(getComputedStyle(it).fontSize) < 14)
    .flatMap((it) => [...it.childNodes])
    .flatMap((node) => (node instanceof Text && node.data.trim()) || []);
}

test('no text outside the drawings is below 14 px, on a laptop or a phone', async ({ page }) => {
  const ring = await Playground.open(page);
  const script = [
    { at_ms: 0, crash: { node: 'C' } },
    { at_ms: 10, put: { key: 'cart:ann', value: 'milk', via: 'A' } },
    { at_ms: 1500, get: { key: 'cart:ann', via: 'B' } },
  ];
  await ring.at({ version: 1, config: { nodes: 6 }, script, until_ms: 9000 }, 3000);
  const check = async (where: string) => {
    await expect(page.locator('.app')).toHaveAttribute('aria-busy', 'false');
    await page.locator('details:not(header *)').evaluateAll((all) => {
      for (const fold of all) fold.setAttribute('open', '');
    });
    expect.soft(await page.locator('.app').evaluate(textBelow14px), where).toEqual([]);
  };
  await ring.node('A').click();
  for (const name of ['This ring', 'Node', 'Request', 'Key']) {
    await page.getByRole('tab', { name }).click();
    await check(name);
  }
  await page.setViewportSize({ width: 390, height: 664 });
  for (const view of ['Sequence', 'Membership', 'Merkle', 'Versions', 'History', 'Tables']) {
    await showView(page, view);
    await check(view);
  }
});
