/** Whatever the window's size, each control can be pressed where it is drawn. */

import { expect, type Page, test } from '@playwright/test';
import { Playground } from '../support/page';
import { outOfReach } from '../support/reach';

const LOWEST = 568;
const HEIGHTS = [LOWEST, 600, 720, 800, 1080];
/** Where the layout changes, on either side, and what screens are wide. */
const WIDTHS = [
  ...[320, 360, 361, 375, 390, 412, 480, 540, 600, 667, 719, 720, 768, 820, 859, 860, 899, 900],
  ...[960, 1024, 1112, 1199, 1200, 1240, 1280, 1366, 1440, 1536, 1680, 1920, 2200, 2560],
];

/** Goes through all sizes with one page, as somebody does who pulls at the window's corner. */
async function everywhere(page: Page, browser: string): Promise<void> {
  const found: Record<string, string[]> = {};
  // There a size takes five times as long.
  const heights = browser === 'firefox' ? [LOWEST, 900] : HEIGHTS;
  for (const width of WIDTHS) {
    for (const height of heights) {
      await page.setViewportSize({ width, height });
      const others = height === LOWEST ? ['Guide', 'Inspect', 'Checks'] : [];
      for (const tab of width < 720 ? [...others, 'Actions'] : ['']) {
        if (tab) await page.getByRole('tab', { name: tab, exact: true }).click();
        const wrong = await outOfReach(page);
        if (wrong.length) found[`${width} by ${height} ${tab}`] = wrong;
      }
    }
  }
  expect(found).toEqual({});
}

test('every control can be pressed at every size, on opening', async ({ page, browserName }) => {
  await Playground.open(page);
  await everywhere(page, browserName);
});

test('every control can be pressed at every size, in the middle of a story', async ({
  page,
  browserName,
}) => {
  const ring = await Playground.open(page);
  await ring.hurry();
  await ring.put('milk', 'B');
  await ring.accepted(/p1.*accepted/s);
  const name = await ring.replica(1);
  await ring.node(name).click();
  await ring.button(`Kill ${name}`).click();
  await ring.put('milk, eggs', '');
  await expect(
    page.getByRole('button', { name: /^Node [A-F], up, .*[1-9]\d* hints?/ }),
  ).toBeVisible();
  await ring.get('');
  await ring.accepted(/g1.*version/s);
  await ring.button('Pause').click();
  await everywhere(page, browserName);
});
