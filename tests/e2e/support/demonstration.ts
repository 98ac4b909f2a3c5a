/** The demonstration as a teacher uses it: with a clicker, and the notes in the manual. */

import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { SLOW } from './live';

const MANUAL = new URL('../../../docs/getting-started/demonstration.md', import.meta.url);

export const NOTES = [
  ...readFileSync(MANUAL, 'utf8').matchAll(/^\d\. \*(.+)\*\s+Answer: ([^.]+)\./gm),
].map(([, question = '', answer = '']) => ({ question, answer }));

export class Teacher {
  presses = 0;
  readonly panel;
  readonly main;

  constructor(readonly page: Page) {
    this.panel = page.getByRole('region', { name: 'Demonstration' });
    this.main = page.locator('.shop-action');
  }

  async choose(): Promise<void> {
    await this.page.getByRole('button', { name: /^Course:/ }).click();
    await this.page.getByRole('button', { name: /^Run the demonstration \d+ min/ }).click();
    await expect(this.page).toHaveURL(/\?demonstration$/, SLOW);
    this.presses = 0;
  }

  async press(): Promise<void> {
    this.presses += 1;
    await this.page.keyboard.press('PageDown');
    await expect(this.page.locator('.demonstration[aria-busy=true]')).toHaveCount(0, SLOW);
  }

  async expectAsked(question = ''): Promise<void> {
    await expect(this.panel.getByRole('heading')).toHaveText(question, SLOW);
    await expect(this.panel.locator('.true')).toHaveCount(0);
  }

  /** Acts, and waits for the answer. With `skips`, one more press saves the wait. */
  async findOut(answer: string, skips: boolean): Promise<void> {
    await this.press();
    if (skips) {
      // In one task, so that the answer cannot come between the look and the press.
      await this.main.evaluate((main) => {
        const key = new KeyboardEvent('keydown', {
          key: 'PageDown',
          bubbles: true,
          composed: true,
        });
        if (main.textContent?.includes('Skip')) main.dispatchEvent(key);
      });
    }
    await expect(this.panel.locator('.true')).toContainText(answer, { timeout: 180_000 });
    await expect(this.panel).toHaveAttribute('aria-busy', 'false', SLOW);
  }
}
