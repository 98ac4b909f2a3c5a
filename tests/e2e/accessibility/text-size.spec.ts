/** Text follows the browser's default font size, and ignores a host page's root font size. */

import { expect, type Locator, test } from '@playwright/test';
import { expectLegible, LAPTOP, PHONE } from '../support/drawing';
import { animations, setDefaultFontSize } from '../support/page';
import { outOfReach } from '../support/reach';

const sizeOf = (text: Locator): Promise<number> =>
  text.first().evaluate((it) => Number.parseFloat(getComputedStyle(it).fontSize));

for (const query of ['layout=learn', 'lesson=7&screen=2', 'scenario=story&layout=explore']) {
  test(`at 24 px, ?${query} has larger text and stays usable @emulated`, async ({ page }) => {
    await page.setViewportSize(LAPTOP);
    await animations(page, 'skip');
    await page.goto(`/?${query}`);
    const texts = [page.getByRole('button', { name: /^Course/ }), page.locator('.stored .role')];
    await page.evaluate(() => document.querySelector('dynamo-playground')?.playground.ready);
    await expectLegible(page, `usual-${query}`);
    const before = await Promise.all(texts.map(sizeOf));
    await setDefaultFontSize(page, 24);
    for (const [i, text] of texts.entries()) {
      await expect.poll(() => sizeOf(text)).toBeGreaterThan(before[i] ?? Infinity);
    }
    for (const size of [LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      await expectLegible(page, `large-${query}`);
      // On a phone, a lesson scrolls beneath its buttons.
      await page.locator('.app').evaluate((app) => app.scrollIntoView({ block: 'end' }));
      expect.soft(await outOfReach(page)).toEqual([]);
    }
  });
}

for (const query of ['layout=learn', 'live=shop']) {
  test(`on a phone, the parts of the header of ?${query} do not overlap`, async ({ page }) => {
    await page.setViewportSize(PHONE);
    await page.goto(`/?${query}`);
    const bounds = async (part: string) => {
      const box = await page.locator(`.masthead > ${part}`).boundingBox();
      return { top: box?.y ?? NaN, bottom: (box?.y ?? NaN) + (box?.height ?? NaN) };
    };
    const subtitle = await bounds(':is(p, .bar)');
    for (const above of ['h1', '.links']) {
      expect((await bounds(above)).bottom).toBeLessThanOrEqual(subtitle.top);
    }
  });
}

test('an embedded element ignores the root font size of its host @emulated', async ({ page }) => {
  const body = `<!doctype html><style>html { font-size: 62.5% }</style>
    <script type="module" src="/dynamo-playground.js"></script>
    <dynamo-playground layout="explore" scenario="story" view="versions"></dynamo-playground>`;
  await page.route('**/host', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/host');
  await expect(page.locator('.app')).toHaveAttribute('aria-busy', 'false');
  expect(await sizeOf(page.locator('.app'))).toBe(14);
  await setDefaultFontSize(page, 24);
  await expect.poll(() => sizeOf(page.locator('.app'))).toBe(21);
});
