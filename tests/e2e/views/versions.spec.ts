/** Where the versions of a key come from: on a phone too the newest is in sight, whole. */

import { expect } from '@playwright/test';
import { expectLegibleOnBoth } from '../support/drawing';
import { test } from '../support/light';
import { Playground, showView } from '../support/page';

const PUTS = Array.from({ length: 6 }, (_, i) => ({
  at_ms: 100 * (i + 1),
  put: {
    as: `p${i + 1}`,
    key: 'cart:ann',
    value: `cart ${i + 1}`,
    via: 'A',
    ...(i > 0 && { context: `p${i}` }),
  },
}));

test('a phone shows the newest version whole, and says that there are older ones', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const ring = await Playground.open(page);
  await showView(page, 'Versions');
  await ring.at({ version: 1, config: { nodes: 6 }, script: PUTS, until_ms: 60_000 }, 2000);
  const versions = page.getByRole('region', { name: 'Versions of cart:ann' });
  const card = (value: string) => versions.getByRole('button', { name: value });
  await expect(card('cart 6')).toBeInViewport({ ratio: 1 });
  await expect(card('cart 1')).not.toBeInViewport();
  const older = ring.button('‹ older');
  const screens = await card('cart 1').evaluate((first) => {
    let box: Element = first;
    while (box.scrollLeft === 0 && box.parentElement) box = box.parentElement;
    return Math.ceil(box.scrollLeft / box.clientWidth);
  });
  for (let i = 0; i < screens; i++) await older.click();
  await expect(card('cart 1')).toBeInViewport({ ratio: 1 });
  await expect(older).toBeHidden();
});

test('an arrow that skips a column goes around the card in that column', async ({ page }) => {
  const ring = await Playground.open(page);
  await showView(page, 'Versions');
  // One branch has a version more than the other, and the last write merges them.
  const writes = [['A'], ['A', 'p1'], ['A', 'p2'], ['B', 'p1'], ['A', 'g']];
  const puts = writes.map(([via, context], i) => ({
    at_ms: 200 * (i + 1),
    put: { as: `p${i + 1}`, key: 'cart:ann', value: `cart ${i + 1}`, via, context },
  }));
  const script = [...puts, { at_ms: 900, get: { as: 'g', key: 'cart:ann', via: 'A' } }];
  script.sort((a, b) => a.at_ms - b.at_ms);
  await ring.at({ version: 1, config: { nodes: 3 }, script, until_ms: 60_000 }, 2000);
  await expect(page.locator('.graph > svg path')).toHaveCount(5);
  await expectLegibleOnBoth(page, 'long-arrow');
});

test('on a phone, a cart wraps between its items, and keeps its text', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const ring = await Playground.open(page);
  await showView(page, 'Versions');
  const value = 'milk,eggs,olives,bread,tea,figs,soap';
  const script = [{ at_ms: 100, put: { key: 'cart:ann', value, via: 'A' } }];
  await ring.at({ version: 1, config: { nodes: 3 }, script, until_ms: 60_000 }, 2000);
  const shown = page.locator('.graph .val');
  await expect(shown).toHaveText(value);
  const lines = await shown.evaluate((element) => {
    const byTop = new Map<number, string>();
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      for (const [i, letter] of [...(text.textContent ?? '')].entries()) {
        const range = new Range();
        range.setStart(text, i);
        range.setEnd(text, i + 1);
        const { top } = range.getBoundingClientRect();
        byTop.set(top, (byTop.get(top) ?? '') + letter);
      }
    }
    return [...byTop.values()];
  });
  expect(lines.length).toBeGreaterThan(1);
  expect(lines.slice(0, -1).filter((line) => !line.endsWith(','))).toEqual([]);
});
