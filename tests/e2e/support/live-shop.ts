/** The shop's screen on real nodes. */

import { expect, type Locator, type Page } from '@playwright/test';
import { Live, SLOW } from './live';
import { wordsOnScreen } from './words';

export class LiveShop extends Live {
  override readonly caption = this.page.getByTestId('sentence');
  override readonly main = this.page.locator('.shop-action');
  readonly status = this.page.getByTestId('status');

  static override async open(page: Page, address = '/?live=shop'): Promise<LiveShop> {
    await page.goto(address);
    const shop = new LiveShop(page);
    await expect(shop.main).toHaveAttribute('aria-disabled', 'false', SLOW);
    return shop;
  }

  card(name: string): Locator {
    return this.page.locator('.zone-card', { hasText: name });
  }

  /** Chooses from a card's menu. */
  async chooseFor(name: string, action: string): Promise<void> {
    await this.card(name).locator('summary').click();
    await this.card(name).getByRole('button', { name: action }).click();
  }

  /** Returns the data centre's window as soon as it exists. */
  async moveToWindow(name: string): Promise<Page> {
    const opened = this.page.context().waitForEvent('page');
    await this.chooseFor(name, 'Move to its own window');
    return opened;
  }

  /** Returns how many cart changes have been acknowledged during the latest incident. */
  async acknowledged(): Promise<number> {
    const counts = await this.page.locator('.outcome-counts').textContent();
    return Number(/([\d,]+) acknowledged/.exec(counts ?? '')?.[1]?.replaceAll(',', ''));
  }

  rate(transport: 'channel' | 'socket'): Locator {
    return this.page.locator(`[data-transport=${transport}] dd`);
  }

  async expectWords(limit: number): Promise<void> {
    const { count, small } = await this.page.locator('.app').evaluate(wordsOnScreen);
    expect(small).toEqual([]);
    expect(count).toBeLessThanOrEqual(limit);
  }
}
