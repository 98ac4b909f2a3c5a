/** The picture of gossip, on a simulated or a real ring. */

import { expect, type Page } from '@playwright/test';
import { wordsOnScreen } from './words';

export class Gossip {
  constructor(private readonly page: Page) {}

  press(name: string): Promise<void> {
    return this.page.getByRole('button', { name, exact: true }).click();
  }

  says(text: RegExp): Promise<void> {
    return expect(this.page.getByTestId('sentence')).toHaveText(text, { timeout: 60_000 });
  }

  /** Steps on until the sentence matches. */
  async stepTo(text: RegExp): Promise<void> {
    const sentence = this.page.getByTestId('sentence');
    const shown = () => this.page.locator('.app').innerText();
    for (
      let before = await shown();
      !text.test(await sentence.innerText());
      before = await shown()
    ) {
      await this.press('Next step');
      await expect.poll(shown, { intervals: [50], timeout: 30_000 }).not.toBe(before);
    }
  }

  /** Expects few words, in large type on a laptop, and cards that are in sight and apart. */
  async expectLegible(): Promise<void> {
    const { width = 0, height = 0 } = this.page.viewportSize() ?? {};
    const { count, small } = await this.page.locator('.app').evaluate(wordsOnScreen);
    expect(count).toBeLessThanOrEqual(80);
    if (width > 1200) expect(small).toEqual([]);
    const boxes = await this.page
      .locator('.beat-card, .spread-count, .story-next')
      .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON() as DOMRect));
    const isMisplaced = (a: DOMRect) =>
      a.left < 0 ||
      a.top < 0 ||
      a.right > width ||
      a.bottom > height ||
      boxes.some(
        (b) =>
          a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
      );
    expect(boxes.filter(isMisplaced)).toEqual([]);
  }
}
