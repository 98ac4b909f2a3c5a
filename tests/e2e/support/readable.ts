/** Checks that a text can be read without scrolling. */

import { expect, type Locator } from '@playwright/test';

/** Two phones, each with its browser's bars. */
export const LOW_PHONES = [
  { width: 390, height: 664 },
  { width: 360, height: 640 },
];

/** Every line of the text is on the screen, and nothing lies over it. */
export async function expectReadable(text: Locator): Promise<void> {
  const hiddenLines = (element: Element): number => {
    const range = document.createRange();
    range.selectNodeContents(element);
    const root = element.getRootNode() as ShadowRoot;
    const isSeen = (x: number, y: number) => element.contains(root.elementFromPoint(x, y));
    return [...range.getClientRects()].filter(
      ({ left, top, right, bottom, width }) =>
        width > 4 && !(isSeen(left + 2, top + 3) && isSeen(right - 2, bottom - 3)),
    ).length;
  };
  await expect.poll(() => text.evaluate(hiddenLines)).toBe(0);
}
