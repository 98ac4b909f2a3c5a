/** What every row of the whiteboard's tests has in common: its screens, and its last checks. */

import { expect, test } from '@playwright/test';
import { expectLegible, LOW_PHONE, PROJECTOR } from './drawing';
import type { Whiteboard } from './whiteboard';

export const SETTINGS = [
  { name: 'on a projector', use: { viewport: PROJECTOR } },
  {
    name: 'on a phone with reduced motion',
    use: { viewport: LOW_PHONE, hasTouch: true, contextOptions: { reducedMotion: 'reduce' } },
  },
] as const;

/** Returns what needs scrolling, and the text below 16 px outside the ring. */
function projectorFaults(app: Element): string[] {
  const { host } = app.getRootNode() as ShadowRoot;
  const faults = [host, ...app.querySelectorAll('aside, .board-scroll')]
    .filter((box) => box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth)
    .map((box) => `${box.className || 'the page'} scrolls`);
  for (const box of app.querySelectorAll(':not(svg *, .unseen)')) {
    const hasText = [...box.childNodes].some((one) => one instanceof Text && one.data.trim());
    const isSmall = Number.parseFloat(getComputedStyle(box).fontSize) < 16;
    if (hasText && isSmall && box.checkVisibility()) faults.push(`“${box.textContent}” is small`);
  }
  return faults;
}

/** Ends a row: checks its clicks, and that the class can read the picture. */
export async function expectShown(
  board: Whiteboard,
  row: number | string,
  clicksMax: number,
): Promise<void> {
  const { page } = board;
  const clicks = board.takeClicks();
  test.info().annotations.push({ type: `clicks of row ${row}`, description: String(clicks) });
  expect(clicks, `the clicks of row ${row}`).toBeLessThanOrEqual(clicksMax);
  await expectLegible(page, `row-${row}`);
  if (page.viewportSize()?.width === PROJECTOR.width)
    expect(await page.locator('.app').evaluate(projectorFaults)).toEqual([]);
  else await expect(board.button('Undo').or(board.button('Pause')).last()).toBeInViewport();
}
