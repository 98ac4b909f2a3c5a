/** Whatever the window's size, each control can be pressed where it is drawn. */

import { expect, test } from '@playwright/test';
import { Playground } from '../support/page';
import { sweep, type Tools } from '../support/sweep';

const HEIGHTS = [568, 600, 720, 800, 1080];
/** Where the layout changes, on either side, and what screens are wide. */
const WIDTHS = [
  ...[320, 360, 361, 375, 390, 412, 480, 540, 600, 667, 719, 720, 768, 820, 859, 860, 899, 900],
  ...[960, 1024, 1112, 1199, 1200, 1240, 1280, 1366, 1440, 1536, 1680, 1920, 2200, 2560],
];
const GRID = { widths: WIDTHS, heights: HEIGHTS };

test.use({ viewport: { width: Math.max(...WIDTHS), height: Math.max(...HEIGHTS) } });

/** Goes through all sizes with one page, as somebody does who pulls at the window's corner. */
async function everywhere({ resize, press, checkControls }: Tools, grid: typeof GRID) {
  for (const width of grid.widths) {
    for (const [i, height] of grid.heights.entries()) {
      resize({ width, height });
      const others = i === 0 ? ['Guide', 'Bob', 'Stores', 'Ring'] : [];
      for (const tab of width < 720 ? [...others, 'Ann'] : ['']) {
        if (tab) await press(RegExp(`^${tab}$`), '[role=tab]');
        await checkControls(`${width} by ${height} ${tab}`);
      }
    }
  }
}

test('every control can be pressed at every size, on opening', async ({ page }) => {
  await Playground.open(page);
  await sweep(page, GRID, everywhere);
});

test('every control can be pressed at every size, in the middle of a story', async ({ page }) => {
  const ring = await Playground.openRunning(page);
  await ring.hurry();
  await ring.put('milk', 'B');
  await ring.responded('Saved');
  const name = await ring.replica(1);
  await ring.node(name).click();
  await ring.button(`Kill ${name}`).click();
  const via = name === 'B' ? 'C' : 'B';
  await ring.put('milk, eggs', via);
  await expect(
    page.getByRole('button', { name: /^Node [A-F], up, .*[1-9]\d* hints?/ }),
  ).toBeVisible();
  await ring.get(via);
  await ring.responded('Read: ');
  await ring.button('Pause').click();
  await sweep(page, GRID, everywhere);
});
