/** A list of tasks by Next and the pointer alone: on a laptop, on a wall, on a phone. */

import { expect, type Page, test } from '@playwright/test';
import { animations, face, Playground } from '../support/page';

class Reader {
  readonly ring: Playground;
  #page: Page;
  #isPhone: boolean;

  constructor(ring: Playground) {
    this.ring = ring;
    this.#page = ring.page;
    this.#isPhone = (ring.page.viewportSize()?.width ?? 0) < 720;
  }

  /** On a phone what is not the ring is a tab away. */
  async #to(tab: string): Promise<void> {
    if (this.#isPhone) await this.#page.getByRole('tab', { name: tab, exact: true }).click();
  }

  /** Presses Next until the sentence says this. */
  async next(words: RegExp, most = 12): Promise<void> {
    const next = this.ring.button('Next');
    for (let i = 0; i < most; i++) {
      await next.click();
      await expect(next).toHaveAttribute('aria-busy', 'false', { timeout: 20_000 });
      if (words.test(await this.ring.sentence.innerText())) return;
    }
    throw new Error(`${most} beats, and none said ${words}`);
  }

  async act(node: string, act: string): Promise<void> {
    await this.ring.node(node).click();
    await this.ring.button(act).click();
  }

  async put(value: string, via = 'A'): Promise<void> {
    await this.#to('Actions');
    await this.ring.put(value, via);
  }

  async get(): Promise<void> {
    await this.#to('Actions');
    await this.ring.get('A');
  }

  async press(name: string | RegExp, tab = 'Actions'): Promise<void> {
    await this.#to(tab);
    await this.ring.button(name).click();
  }

  async cut(): Promise<void> {
    const [a, d] = await Promise.all(['A', 'D'].map((name) => this.ring.node(name).boundingBox()));
    if (!a || !d) throw new Error('the ring is not drawn');
    const x = a.x + a.width / 2;
    const [top, bottom] = [a.y + a.height / 2, d.y + d.height / 2];
    const aside = (bottom - top) * 0.2;
    const { mouse } = this.#page;
    await mouse.move(x - aside, top + aside * 0.6);
    await mouse.down();
    await mouse.move(x, (top + bottom) / 2, { steps: 4 });
    await mouse.move(x + aside, bottom - aside * 0.6, { steps: 4 });
    await mouse.up();
  }

  async done(tasks: number): Promise<void> {
    await this.#to('Guide');
    await expect(this.ring.tasks.filter({ hasText: ', done' })).toHaveCount(tasks);
  }
}

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const) {
  test(`at ${width} by ${height} the guided story needs Next and the pointer`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const reader = new Reader(await Playground.openTasks(page));
    await animations(page, 'skip');
    await reader.act('C', 'Kill C');
    await reader.put('milk');
    await reader.next(/hinted replica|falls back|fallback node/);
    await reader.next(/more nodes suspect C|suspects? C/, 16);
    await reader.next(/nodes? suspects? C/, 16);
    await reader.done(3);
    await reader.act('C', 'Restart C');
    await reader.next(/handed cart:ann off/, 16);
    await reader.done(4);
    await reader.cut();
    await reader.put('milk, jam', 'A');
    await reader.next(/succeeded/);
    await reader.put('milk, tea', 'D');
    await reader.next(/stores a hinted replica of cart:ann/);
    await reader.done(5);
    await reader.press('Heal all', 'Ring');
    await reader.next(/handed cart:ann off/, 20);
    await reader.get();
    await reader.next(/2 concurrent versions/, 20);
    await reader.press(/^Merge into/);
    await reader.next(/succeeded/);
    await reader.done(7);
  });
}

for (const width of [900, 390]) {
  test(`at ${width} pixels what to do next is in sight`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    const reader = new Reader(await Playground.openTasks(page));
    const { ring } = reader;
    await face(page, (it) => it.run());
    const first = page
      .getByRole('region', { name: 'Caption' })
      .getByText('Click node C and kill it. Can Ann still fill her cart?')
      .filter({ visible: true });
    await expect(first).toBeVisible();
    await reader.act('C', 'Kill C');
    await expect(first).toBeHidden();
    await expect(page.getByText('C is down. Now press Put to write the cart.')).toBeVisible();
    await reader.put('milk');
    await ring.advance(3000);
    await expect(page.getByRole('button', { name: /^Node \w+, up, .*1 hint/ })).toHaveCount(1);
    await ring.show('Guide');
    await expect(ring.tasks.first()).toContainText('done');
  });
}
