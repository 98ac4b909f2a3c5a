/**
 * Every lesson from its first step to its last, with its task done by hand. Each screen must show its
 * text, and its labels must be legible on a laptop, a phone and a projector. In the core, no screen
 * may scroll on the phone or the projector.
 */

import { expect } from '@playwright/test';
import { plain, type Step } from '../../../www/src/state/content/format';
import { violations } from '../support/accessible';
import { ACTS, showMe } from '../support/acts';
import { LAPTOP, LOW_PHONE, PROJECTOR } from '../support/drawing';
import { test } from '../support/light';
import { Playground } from '../support/page';
import { answersOf, LESSONS, type Lesson, Reader } from '../support/reader';
import { sweep, type Tools } from '../support/sweep';

const SIZES = { PHONE: LOW_PHONE, LAPTOP, PROJECTOR };

const CORE_LESSONS = 7;

// Touch makes the controls as large as on a real phone.
test.use({ viewport: LAPTOP, hasTouch: true });

/** One state of a lesson: the button that leads to it, and the texts that it must show. */
interface State {
  name: string;
  kind: 'question' | 'task' | 'over';
  button?: string;
  texts: string[];
  /** A recap, an exam question or a table has no drawing to present. */
  isPresented: boolean;
}

function statesOf({ file, guide }: Lesson): State[] {
  const states = guide.flatMap((step, i) => {
    const name = `${file.slice(0, 2)}-${i + 1}`;
    const others = (side: 'before' | 'after') =>
      (step[side] ?? []).map(
        ({ say, look, table }, at): State => ({
          name: `${name}-${side}-${at + 1}`,
          kind: 'over',
          button: '^Next$',
          texts: [`Step ${i + 1} of`, plain(say)],
          isPresented: Boolean(look) && !table,
        }),
      );
    return [...others('before'), ...ownStatesOf(file, step, i), ...others('after')];
  });
  return states.map((state, at) => (at === 0 ? { ...state, button: undefined } : state));
}

function ownStatesOf(file: string, { say, ask, quiz, do: task, look }: Step, i: number): State[] {
  const name = `${file.slice(0, 2)}-${i + 1}`;
  const entry = { button: '^Next$', texts: [`Step ${i + 1} of`, plain(say)] };
  const over = { name, kind: 'over', isPresented: Boolean(look) } as const;
  const opening = (kind: State['kind'], text: string): State => {
    const texts = [...entry.texts, text];
    return { ...entry, name: `${name}-${kind}`, kind, texts, isPresented: kind === 'task' };
  };
  if (task) return [opening('task', task.task), { ...over, texts: [] }];
  if (ask) {
    const answer = { button: `^${answersOf(file)[i + 1]}`, texts: [plain(ask.right)] };
    return [opening('question', ask.question), { ...over, ...answer }];
  }
  if (!quiz) return [{ ...over, ...entry }];
  const right = quiz.choices.findIndex((choice) => choice.right);
  const verdict = `Correct. ${plain(quiz.choices[right]?.why ?? '')}`;
  const answer = { button: `^${right + 1}`, texts: [verdict] };
  return [opening('question', quiz.question), { ...over, ...answer }];
}

interface Walk {
  states: State[];
  sizes: typeof SIZES;
  mustFit: boolean;
}

async function walk(tools: Tools, { states, sizes, mustFit }: Walk) {
  const { find, gone, has, press, resize, checkDrawing, checkFit, checkPhone } = tools;
  const READY = {
    question: ['.lesson .choice[aria-disabled=false]', ''],
    task: ['.lesson .skip', ''],
    over: [
      '.lesson .ways .go[aria-disabled=false]',
      /^(Next|Next lesson|All lessons|What to revise)$/,
    ],
  } as const;
  for (const { name, kind, button, texts, isPresented } of states) {
    if (button) await press(RegExp(button), '.lesson :is(.choice, .ways .go)');
    for (const text of texts) await find('.lesson', text);
    await find(READY[kind][0], READY[kind][1]);
    await checkPhone(name, sizes.PHONE);
    if (mustFit) await checkFit(name, sizes.PHONE);
    if (!has('.lesson.text-only')) await checkDrawing(name, [sizes.PHONE, sizes.LAPTOP]);
    if (!isPresented) continue;
    resize(sizes.PROJECTOR);
    await press(/^Present$/);
    await find('.learn .wall');
    // The time that the answer quotes is on the ring.
    if (name === '10-5') await find('.centre', /after (8\.[5-9]|9\.[0-4]) s/);
    if (kind === 'task') await gone('.key-form');
    await checkDrawing(name, [sizes.PROJECTOR]);
    if (mustFit) await checkFit(name, sizes.PROJECTOR);
    resize(sizes.LAPTOP);
    await press(/^End presenting$/);
    await find('.lesson button', /^Present$/);
    await gone('.guide .task-controls');
  }
  resize(sizes.PROJECTOR);
}

for (const [i, lesson] of LESSONS.entries()) {
  test(`lesson ${lesson.file} is legible at every step`, async ({ page }) => {
    await page.goto(`/?lesson=${i + 1}`);
    const reader = new Reader(new Playground(page));
    const number = lesson.file.slice(0, 2);
    const all = statesOf(lesson);
    // An audit takes a second, and a lesson's questions all have the same markup.
    const audited = all.find(({ kind }) => kind === 'question');
    expect(audited).toBeDefined();

    let states: State[] = [];
    for (const state of all) {
      states.push(state);
      if (state !== audited && state.kind !== 'task' && state !== all.at(-1)) continue;
      await sweep(page, { states, sizes: SIZES, mustFit: i < CORE_LESSONS }, walk);
      states = [];
      if (state === audited) expect(await violations(page)).toEqual([]);
      if (state.kind !== 'task') continue;
      await (ACTS[number] ?? showMe)(reader);
      await reader.told(/Done\.|That is one solution\./);
    }

    const onward = lesson === LESSONS.at(-1) ? 'All lessons' : 'Next lesson';
    await expect(reader.ring.button(number === '07' ? 'What to revise' : onward)).toBeVisible();
    if (number === '07') {
      await page.getByRole('button', { name: /^Stress test/ }).click();
      await expect(reader.ring.button('Run with last write wins')).toBeVisible();
    }
    if (number === '09') {
      await reader.ring.button('Shop: add nodes in a holiday rush').click();
      await expect(page.getByTestId('status')).toHaveText('Overloaded');
    }
    if (number !== '06') return;
    await reader.ring.button('Open the lab').click();
    await expect(reader.ring.button('Check')).toBeVisible();
  });
}
