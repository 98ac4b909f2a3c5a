/** The two rings of a partition, and the recovery after it. Their figures have unit tests. */

import { expect, type Page, test } from '@playwright/test';
import SHOP from '../../../www/content/shop.json' with { type: 'json' };
import { violations } from '../support/accessible';
import { face, Playground } from '../support/page';

test.use({ viewport: { width: 1366, height: 768 } });

const side = (page: Page, name: string) => page.getByRole('group', { name: `seen from ${name}` });

async function cutOffEast(page: Page, nodes?: number): Promise<Playground> {
  await page.goto('/?explore');
  const ring = new Playground(page);
  await ring.button('Pause').click();
  if (nodes) {
    const members = Array.from({ length: nodes }, (_, i) => ({
      name: `${'ABCDEFGHIJKL'[i % 12]}${Math.floor(i / 12) || ''}`,
      zone: ['West', 'Central', 'East'][i % 3],
    }));
    const scenario = { ...SHOP, config: { ...SHOP.config, hash_space: undefined, nodes: members } };
    await ring.at(scenario, 0);
  }
  await face(page, (it) => it.seek(4000));
  await ring.unfold('East');
  await ring.button('Cut off East').click();
  await expect(side(page, 'East')).toBeVisible();
  await ring.advance(12_000);
  return ring;
}

async function reconnect(ring: Playground): Promise<void> {
  await ring.button('Reconnect East').click();
}

test('the rings merge before the hints fly, and a screen reader hears the beginning and the end', async ({
  page,
}) => {
  const ring = await cutOffEast(page);
  expect(await violations(page)).toEqual([]);
  await ring.button('Play').click();
  const seen = await page.locator('.view').evaluateHandle((view) => {
    const found = { pictures: new Set<string>(), spoken: '' };
    const root = view.getRootNode() as ShadowRoot;
    new MutationObserver(() => {
      found.pictures.add(['.dividing', '.flight'].filter((it) => view.querySelector(it)).join());
      const textContent = root.querySelector('[data-testid=live]')?.textContent ?? '';
      if (!found.spoken.endsWith(textContent)) found.spoken += textContent;
    }).observe(root, { subtree: true, childList: true, characterData: true });
    return found;
  });
  await reconnect(ring);
  await expect(page.locator('.playback-note')).toHaveText(/^Slow motion/);
  await expect
    .poll(() => seen.evaluate((it) => it.spoken), { timeout: 40_000 })
    .toMatch(/Slow motion.*Recovered/);
  expect(await seen.evaluate((it) => [...it.pictures].filter(Boolean))).toEqual([
    '.dividing',
    '.flight',
  ]);
  await ring.button('Watch it again').click();
  await expect(page.locator('.playback-note')).toHaveText(/^Replay/);
  await expect(ring.button('Skip to the end')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(ring.button('Watch it again')).toBeVisible();
});

test('with reduced motion, the holders keep their counts and nothing flies', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const ring = await cutOffEast(page);
  await reconnect(ring);
  await expect(side(page, 'East')).toBeHidden();
  await ring.advance(600);
  await expect(page.locator('.flights .arrow').first()).toBeVisible();
  await expect(page.locator('.flight')).toHaveCount(0);
  const counts = await page.locator('.hints text').allTextContents();
  await expect(page.locator('[data-entry=hint] b')).toHaveText(
    `${counts.reduce((sum, it) => sum + Number.parseInt(it, 10), 0)}`,
  );
});

for (const nodes of [undefined, 12, 48]) {
  test(`a count and a node take clicks on two rings of ${nodes ?? 'the usual'} nodes`, async ({
    page,
  }) => {
    const ring = await cutOffEast(page, nodes);
    await side(page, 'East')
      .getByRole('button', { name: /stale read/ })
      .click();
    await expect(page.locator('.story-side h2')).toContainText('read');
    await ring.button('Back to the shop').click();
    await expect(page.locator('.shop-caption:focus, .health:focus')).toBeVisible();
    for (const node of 'FD') {
      await ring.act(node, `Kill ${node}`);
      await expect(page.getByRole('button', { name: `Node ${node}, crashed` })).toBeVisible();
    }
    await ring.button('Follow gossip').click();
    await expect(page.locator('.spread .orbit')).toHaveCount(2);
  });
}
