/** Somebody who takes a lesson: reads, bets, watches, and does what is asked. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import {
  FIGURES,
  plain,
  type Quiz,
  type Screen,
  type Step,
} from '../../../www/src/state/content/format';
import { animations, Playground } from './page';

export interface Lesson {
  file: string;
  title: string;
  guide: Step[];
}

const json = (path: string) => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));

/** All lessons, in their order. */
export const LESSONS: readonly Lesson[] = readdirSync(
  new URL('../../../www/content/lessons/', import.meta.url),
)
  .filter((name) => /^(?!00).*\.json$/.test(name))
  .sort()
  .map((name) => ({
    file: name.replace('.json', ''),
    ...json(`../../../www/content/lessons/${name}`),
  }));

/** The lesson with this number, counted from 1. */
export function lessonNumber(number: number): Lesson {
  const lesson = LESSONS[number - 1];
  if (!lesson) throw new Error(`there is no lesson ${number}`);
  return lesson;
}

/** The prediction in a step, which is counted from 1, with its texts as the page shows them. */
export function questionOf({ file, guide }: Lesson, step: number) {
  const ask = guide[step - 1]?.ask;
  if (!ask) throw new Error(`step ${step} of ${file} has no prediction`);
  const choices = ask.choices.map(({ text }) => text);
  return { question: ask.question, choices, right: plain(ask.right), wrong: plain(ask.wrong) };
}

/** The numbers of a lesson's right predictions, by step. The Rust tests verify them. */
export const answersOf = (file: string): Record<string, number> =>
  json(`../../fixtures/solutions/${file}.json`).answers;

/** In such a step Page Down first goes through the figure's examples, as `clicker.spec.ts` tests. */
const hasFigure = (step?: Step): boolean => FIGURES.includes(step?.look?.view);

/** The course names a lesson by its number and the part of its title before the colon. */
export const topicOf = (title: string): RegExp => RegExp(`^\\d+\\. ${title.split(': ')[0]}`);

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

  /** Opens a lesson on the whiteboard. Its steps are held, so none ends just before a key press. */
  static async open(page: Page, title: string, address = '/?layout=explore'): Promise<Reader> {
    const reader = new Reader(await Playground.open(page, address));
    await animations(page, 'hold');
    await reader.choose(title);
    return reader;
  }

  async choose(title: string): Promise<void> {
    const { page, ring } = this;
    await ring.button(/^Course/).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: topicOf(title) })
      .click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(this.panel).toContainText('Step 1 of');
  }

  step(number: number): Promise<void> {
    return expect(this.panel).toContainText(`Step ${number} of`);
  }

  get nextButton(): Locator {
    return this.panel.getByRole('button', { name: 'Next', exact: true });
  }

  /** Reads these screens, which come before or after a step's own, and leaves each with Next. */
  async read(screens: readonly Screen[] = []): Promise<void> {
    for (const { say } of screens) {
      await this.told(plain(say));
      await this.nextButton.press('Enter');
      await expect(this.panel).not.toContainText(plain(say));
    }
  }

  /** Goes from a step's last screen to the next step. */
  async next(): Promise<void> {
    await this.over();
    const [, number] = /Step (\d+) of/.exec((await this.panel.textContent()) ?? '') ?? [];
    if (this.#isTyping) await this.page.keyboard.press('PageDown');
    else await this.nextButton.click();
    await this.step(Number(number) + 1);
  }

  /**
   * Presses Page Down exactly as often as the steps from `from` to just before `to` need it: once
   * for a question's answer, and once to go on. It ends on the own screen of `to`. Animations must be
   * skipped.
   */
  async pageDown({ guide }: Lesson, to: number, from = 1): Promise<void> {
    for (let number = from; number < to; number++) {
      await this.step(number);
      await this.read(guide[number - 1]?.before);
      if (guide[number - 1]?.ask ?? guide[number - 1]?.quiz) {
        const notSure = this.panel.getByRole('button', { name: /Not sure/ });
        await expect(notSure).toHaveAttribute('aria-disabled', 'false');
        await this.page.keyboard.press('PageDown');
      }
      await expect(this.nextButton).toHaveAttribute('aria-disabled', 'false');
      if (hasFigure(guide[number - 1])) await this.nextButton.press('Enter');
      else await this.page.keyboard.press('PageDown');
      await this.read(guide[number - 1]?.after);
    }
    await this.step(to);
    await this.read(guide[to - 1]?.before);
  }

  /** Goes to the lesson's task, where animations are held again. */
  async toTask(lesson: Lesson, from = 1): Promise<void> {
    await animations(this.page, 'skip');
    await this.pageDown(lesson, lesson.guide.findIndex((step) => step.do) + 1, from);
    await expect(this.ring.button('Skip')).toBeVisible();
    await animations(this.page, 'hold');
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
    for (const [i, { before, say, ask, quiz, do: task, after, ...ends }] of guide.entries()) {
      await this.step(i + 1);
      await this.read(before);
      await this.told(plain(say));
      this.#isTyping = this.hands === 'both' ? i % 2 > 0 : this.hands === 'keys';
      if (ask) await this.#bet(ask, answersOf(file)[i + 1] ?? 0);
      else if (quiz) await this.#quiz(quiz);
      else if (task) await this.#work(task.task, act);
      else if (ends.at_ms || ends.until) await this.finish();
      await this.look(`${i + 1}`);
      if (hasFigure(guide[i]) || after) await this.nextButton.press('Enter');
      else if (i + 1 < guide.length) await this.#on();
      await this.read(after);
    }
  }

  /** What plays now goes to its end; a wall has a key for that, and no button. */
  async finish(): Promise<void> {
    if (!this.#isTyping) return this.over();
    await this.page.keyboard.press('PageDown');
    await expect(this.ring.button('To the end')).toBeHidden({ timeout: 30_000 });
  }

  async #pick(question: string, number: number): Promise<void> {
    await this.told(question);
    const choice = this.panel.getByRole('button', { name: new RegExp(`^${number} `) });
    await expect(choice).toHaveAttribute('aria-disabled', 'false');
    await this.look('question');
    if (this.#isTyping) await this.page.keyboard.press(`${number}`);
    else await choice.click();
  }

  async #quiz({ question, choices }: Quiz): Promise<void> {
    const right = choices.findIndex((choice) => choice.right);
    await this.#pick(question, right + 1);
    await this.told(`Correct. ${plain(choices[right]?.why ?? '')}`);
  }

  async #bet({ question, right }: NonNullable<Step['ask']>, number: number): Promise<void> {
    await this.#pick(question, number);
    await expect(this.ring.button('To the end')).toBeVisible();
    await this.finish();
    await this.told(plain(right));
  }

  async #work(task: string, act: (reader: Reader) => Promise<void>): Promise<void> {
    await this.told(task);
    await this.look('task');
    await act(this);
    await this.told(/Done\.|That is one solution\./);
  }

  async #on(): Promise<void> {
    if (this.#isTyping) await this.page.keyboard.press('PageDown');
    else await this.next();
  }
}
