/** The whiteboard on a phone with its browser's bars. */

import { expect } from '@playwright/test';
import { expectLegible, LOW_PHONE } from '../support/drawing';
import { test } from '../support/light';
import { face } from '../support/page';
import { Whiteboard } from '../support/whiteboard';

test.use({ viewport: LOW_PHONE, hasTouch: true });

/** Returns the marks of suspicion that lie on a node's letter. */
function marksOnLetters(ring: Element): (string | null)[] {
  const letters = [...ring.querySelectorAll('.node .nl')].map((one) => one.getBoundingClientRect());
  const covers = (mark: Element): boolean => {
    const { left, right, top, bottom } = mark.getBoundingClientRect();
    return letters.some(({ x, y, width, height }) => {
      const isAcross = left < x + width && x < right;
      return isAcross && top < y + height * 0.75 && y + height * 0.25 < bottom;
    });
  };
  return [...ring.querySelectorAll('.suspicion')].filter(covers).map((mark) => mark.ariaLabel);
}

test('the switch, W, a node’s whole menu and the letters of nine nodes are in sight', async ({
  page,
}) => {
  const board = await Whiteboard.open(page);
  await board.show('Ring');
  await expect(page.getByRole('group', { name: 'Engine' })).toBeInViewport({ ratio: 1 });
  await expect(board.button('W = 3')).toBeInViewport({ ratio: 1 });
  await board.node('C').click();
  await expect(page.locator('.node-menu button').last()).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');

  await board.startOver(9);
  await board.press('Partition…');
  const form = page.getByRole('form', { name: 'Partition' });
  for (const name of 'ABCD') await board.button(name, form).click();
  await board.press('Partition');
  await expect(board.caption).toContainText('separates');
  await face(page, async (it) => it.seek((await it.state()).now_ms + 20_000));
  await expect(page.locator('.suspicion')).toHaveCount(9);
  expect(await page.locator('svg.ring').evaluate(marksOnLetters)).toEqual([]);
  await expectLegible(page, 'nine-suspicions');
});
