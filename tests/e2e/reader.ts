/** Somebody who takes a lesson: reads, bets, watches, and does what is asked. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { animations, Playground } from './page';

interface Asked {
  question: string;
  choices: { text: string }[];
  right: string;
}

export interface Lesson {
  file: string;
  title: string;
  guide: { say: string; ask?: Asked; do?: { task: string }; at_ms?: number; until?: object }[];
}

const json = (path: string) => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));

/** All lessons, in their order. */
export const LESSONS: readonly Lesson[] = readdirSync(
  new URL('../../www/content/lessons/', import.meta.url),
)
  .filter((name) => /^(?!00).*\.json$/.test(name))
  .sort()
  .map((name) => ({
    file: name.replace('.json', ''),
    ...json(`../../www/content/lessons/${name}`),
  }));

/** A lesson's right answers and task solutions, by step. The Rust tests verify them. */
export const solutionOf = (
  file: string,
): { answers?: Record<string, number>; tasks?: Record<string, { at_ms: number }[]> } =>
  json(`../solutions/${file}.json`);

export class Reader {
  readonly page: Page;
  readonly ring: Playground;
  readonly panel: Locator;
  /** By keyboard, as a clicker and a speaker do, or with a pointer; or by turns. */
  hands: 'keys' | 'pointer' | 'both' = 'both';
  #isTyping = false;
  /** Looks at the page wherever there is something new to see. */
  look: (what: string) => Promise<void> = async () => {};

  constructor(ring: Playground) {
    this.ring = ring;
    this.page = ring.page;
    this.panel = this.page.getByRole('region', { name: 'Lesson' });
  }

  /** Opens a lesson from the guide. Its steps are held, so none ends just before a key press. */
  static async open(page: Page, title: string, address = '/'): Promise<Reader> {
    const reader = new Reader(await Playground.open(page, address));
    await animations(page, 'hold');
    await reader.choose(title);
    return reader;
  }

  async choose(title: string): Promise<void> {
    const { page, ring } = this;
    const tab = page.getByRole('tab', { name: 'Guide' });
    if (await tab.isVisible()) await tab.click();
    if (!(await ring.button('All lessons').isVisible())) await ring.button('Guide').click();
    await ring.button('All lessons').click();
    await page.getByRole('dialog').getByRole('button', { name: title }).click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(this.panel).toContainText('Step 1 of');
  }

  step(number: number): Promise<void> {
    return expect(this.panel).toContainText(`Step ${number} of`);
  }

  get nextButton(): Locator {
    return this.panel.getByRole('button', { name: 'Next', exact: true });
  }

  async next(): Promise<void> {
    await this.over();
    const [, number] = /Step (\d+) of/.exec((await this.panel.textContent()) ?? '') ?? [];
    if (this.#isTyping) await this.page.keyboard.press('PageDown');
    else await this.nextButton.click();
    await this.step(Number(number) + 1);
  }

  /** The lesson waits for its reader. */
  async waits(): Promise<void> {
    await expect(this.nextButton).toHaveAttribute('aria-disabled', 'true');
  }

  /** What plays is brought to its end. */
  async over(): Promise<void> {
    const end = this.ring.button('To the end');
    if (await end.isVisible()) await this.page.keyboard.press('PageDown');
    await expect(end).toBeHidden({ timeout: 30_000 });
  }

  /** Bets, and sees the run decide. */
  async answer(text: string, verdict: string | RegExp): Promise<void> {
    await this.waits();
    await this.panel.getByRole('button', { name: new RegExp(`^\\d ${text}`) }).click();
    await this.ring.button('To the end').click();
    await expect(this.panel).toContainText(verdict, { timeout: 30_000 });
  }

  told(text: string | RegExp): Promise<void> {
    return expect(this.panel).toContainText(text, { timeout: 30_000 });
  }

  /** From the first step to the last, with the right answers, and `act` for each task. */
  async take({ file, guide }: Lesson, act: (reader: Reader) => Promise<void>): Promise<void> {
    for (const [i, { say, ask, do: task, ...ends }] of guide.entries()) {
      await this.step(i + 1);
      await this.told(say);
      this.#isTyping = this.hands === 'both' ? i % 2 > 0 : this.hands === 'keys';
      if (ask) await this.#bet(ask, solutionOf(file).answers?.[i + 1] ?? 0);
      else if (task) await this.#work(task.task, act);
      else if (ends.at_ms || ends.until) await this.finish();
      await this.look(`${i + 1}`);
      if (i + 1 < guide.length) await this.#on();
    }
  }

  /** What plays now goes to its end; a wall has a key for that, and no button. */
  async finish(): Promise<void> {
    if (!this.#isTyping) return this.over();
    await this.page.keyboard.press('PageDown');
    await expect(this.ring.button('To the end')).toBeHidden({ timeout: 30_000 });
  }

  async #bet({ question, right }: Asked, number: number): Promise<void> {
    await this.told(question);
    const choice = this.panel.getByRole('button', { name: new RegExp(`^${number} `) });
    await expect(choice).toHaveAttribute('aria-disabled', 'false');
    await this.look('question');
    if (this.#isTyping) await this.page.keyboard.press(`${number}`);
    else await choice.click();
    await expect(this.ring.button('To the end')).toBeVisible();
    await this.finish();
    await this.told(right);
  }

  async #work(task: string, act: (reader: Reader) => Promise<void>): Promise<void> {
    await this.told(task);
    await this.look('task');
    await act(this);
    await this.told('Done.');
  }

  /** On; a task that is done once is enough. */
  async #on(): Promise<void> {
    const onward = this.ring.button('Go on');
    if (await onward.isVisible()) await onward.click();
    else if (this.#isTyping) await this.page.keyboard.press('PageDown');
    else await this.next();
  }
}
