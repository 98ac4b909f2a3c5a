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
