/** A lesson's steps: their addresses, jumps between them, and what those earn. */

import * as fc from 'fast-check';
import { beforeEach, expect, test, vi } from 'vitest';
import openSteps from '../../../../tests/fixtures/open-steps.json';
import { entryButton } from '../../features/course/entry';
import { courseOf } from '../../features/course/lessons';
import { coreSummary, revise } from '../../features/course/revision';
import { textOf } from '../../features/figures/test-support';
import { lesson as lessonPanel } from '../../features/lessons/lesson';
import { isLessonUnchanged, stepQuery } from '../../features/share/step-link';
import type { App } from '../../state/app';
import { type Step, verdictOf } from '../../state/content/format';
import { LESSONS } from '../../state/content/lessons';
import { screensOf } from '../../state/content/screens';
import { keepAnswer, keepDone, storedAnswers, storedProgress } from '../../state/guide/done';
import { toLesson, toStep } from '../../state/place';
import { clickOn } from '../../state/ways';
import { paramsIn } from './parameters';
import { openTab } from './tab.test-support';

const stored = new Map<string, string>();
vi.stubGlobal('dynamoAnimations', 'skip');
vi.stubGlobal('localStorage', {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => stored.set(key, value),
});
beforeEach(() => stored.clear());

/** Only a whole page stores progress. */
async function openPage() {
  const tab = await openTab();
  Object.assign(tab.app.ui, { isWhole: true });
  return tab;
}

async function readOn(app: App): Promise<void> {
  for (const { at } = app.guide; app.guide.at === at;) await clickOn(app);
}

const stateOf = ({ guide, run }: App) => [guide.at, guide.phase, run.frame.now, run.frame.digest];
const progress = () => Object.values(storedProgress());

test.each(LESSONS)(
  'in lesson $number, any jumps show each step as reading does',
  async ({ number, steps }) => {
    const { app, go } = await openTab();
    await go(toLesson(number));
    const read = [stateOf(app)];
    while (!app.guide.isLast) read.push(await readOn(app).then(() => stateOf(app)));
    const [first = 0, ...others] = await fc.sample(fc.noBias(fc.nat(steps - 1)), {
      seed: number,
      numRuns: 6,
    });
    await go(toStep(number, first + 1));
    for (const at of [first, ...others]) {
      await app.guide.jump(at, screensOf);
      expect(stateOf(app), `${[first, ...others]}`).toEqual(read[at]);
      expect(isLessonUnchanged(app), `step ${at + 1}`).toBe(true);
    }
  },
);

test.each(LESSONS.slice(0, 7))(
  'in lesson $number, Back and a reload show each screen as reading did',
  async ({ number }) => {
    let tab = await openTab();
    await tab.go({ ...toLesson(number), isPresented: true });
    const sight = ({ guide, run, ui }: App) =>
      `${guide.at + 1}.${guide.screen} at ${run.frame.now}: ${guide.step?.look ? ui.view : ''}`;
    const read = new Map<string, string>();
    for (const { guide } = tab.app; !guide.step?.recap; await clickOn(tab.app)) {
      read.set(`${guide.at}.${guide.screen}`, sight(tab.app));
    }
    const sights = [...read.values()].reverse();
    expect(sights).toHaveLength(
      tab.app.guide.steps.slice(0, tab.app.guide.at).flatMap(screensOf).length,
    );
    for (const [count, expected] of sights.entries()) {
      await tab.app.guide.back();
      if (count % 5 === 0) tab = await tab.reload();
      expect(sight(tab.app)).toBe(expected);
    }
  },
  60_000,
);

test.each([
  ['3', undefined, '-2 asked'],
  ['3', '3', '0 asked'],
  ['3', '4', '1 over'],
  ['9', '4', '2 over'],
])('a link to step %s and screen %s opens at %s', async (step, screen, expected) => {
  const { app } = await (await openPage()).enter({ lesson: '1', step, screen });
  expect(`${app.guide.screen} ${app.guide.phase}`).toBe(expected);
  expect([app.guide.at + 1, storedAnswers()]).toEqual([Number(step), {}]);
});

test.each(['0', 'x', '99'])('screen=%s gives an error', async (screen) => {
  const { app } = await (await openTab()).enter({ lesson: '1', step: '3', screen });
  const { length } = screensOf(app.guide.step as Step);
  expect([app.guide.at, app.ui.notice]).toEqual([
    2,
    `screen: found ${screen}, allowed 1 to ${length}`,
  ]);
});

test.each(LESSONS)(
  'in lesson $number, Back from a link passes every earlier screen, and each address opens its own',
  async ({ number, steps }) => {
    const tab = await (await openPage()).enter({ lesson: `${number}`, step: `${steps}` });
    const { guide } = tab.app;
    const all = guide.steps.flatMap((step, at) => screensOf(step).map((screen) => [at, screen]));
    const earlier = all.filter(([at]) => at < guide.at).reverse();
    for (const [count, stop] of earlier.entries()) {
      await guide.back();
      expect([guide.at, guide.screen]).toEqual(stop);
      if (count !== number % earlier.length) continue;
      const { app } = await tab.enter(tab.address());
      expect([app.guide.at, app.guide.screen]).toEqual(stop);
    }
    expect([progress(), storedAnswers()]).toEqual([[], {}]);
  },
);

test('a question that a link has passed is asked when the reader goes back to it', async () => {
  const { app } = await (await openPage()).enter({ lesson: '1', step: '3', screen: '4' });
  await app.guide.back();
  expect([app.guide.screen, app.guide.phase, app.guide.trace?.bet]).toEqual([0, 'asked', null]);
});

test('presenting earns no progress', async () => {
  const { app, go } = await openPage();
  await go({ ...toLesson(3), isPresented: true });
  while (!app.guide.isLast) await clickOn(app);
  expect([progress(), storedAnswers()]).toEqual([[], {}]);
});

test('before its own screen, a step takes no answer, and a script still moves its run', async () => {
  const { app, go } = await openTab();
  await go(toStep(2, 3));
  await app.guide.choose(0);
  expect([app.guide.screen, app.guide.trace?.bet]).toEqual([-1, null]);
  await go(toStep(2, 1));
  expect([app.guide.screen, app.run.frame.now]).toEqual([-1, 998]);
  await app.playback.seek(1010);
  await vi.waitFor(() => expect([app.guide.screen, app.run.frame.now]).toEqual([0, 1010]));
});

test('the shared address opens the step, until a command changes the lesson', async () => {
  const tab = await openTab();
  await tab.go(toStep(2, 4));
  expect(stepQuery(tab.app)).toBe('?lesson=2&step=4');
  const friend = await tab.enter(paramsIn(stepQuery(tab.app) ?? ''));
  expect([stateOf(friend.app), friend.app.ui.notice]).toEqual([stateOf(tab.app), '']);
  await tab.app.actions.command({ crash: { node: 'F' } });
  expect(isLessonUnchanged(tab.app)).toBe(false);
});

test.each([
  [1, 1, 2, '?lesson=1&screen=3'],
  [2, 1, 1, '?lesson=2&screen=2'],
  [2, 3, 0, '?lesson=2&step=3'],
  [2, 3, 1, '?lesson=2&step=3&screen=2'],
  [2, 4, 2, '?lesson=2&step=4&screen=3'],
])('at %i.%i, after %i presses, %s opens the same screen', async (lesson, step, presses, query) => {
  const { app } = await (await openTab()).enter({ lesson: `${lesson}`, step: `${step}` });
  for (let i = 0; i < presses; i++) await app.guide.next();
  expect(stepQuery(app)).toBe(query);
  const friend = await (await openTab()).enter(paramsIn(query));
  expect([stateOf(friend.app), friend.app.guide.screen]).toEqual([stateOf(app), app.guide.screen]);
});

test('leaving a screen before a step’s own does not select its key in the next run', async () => {
  const { app, go } = await openTab();
  await go(toLesson(2));
  expect([app.guide.screen, app.ui.selection.key]).toEqual([-1, 'cart:ann']);
  await go({ subject: { kind: 'shop' } });
  expect(app.ui.selection.key).toBe('');
});

test.each([
  ['0', 0],
  ['x', 0],
  ['2.5', 0],
  ['10', 8],
])('step=%s gives an error', async (step, at) => {
  const { app } = await (await openTab()).enter({ lesson: '2', step });
  expect([app.guide.at, app.ui.notice]).toEqual([at, `step: found ${step}, allowed 1 to 9`]);
});

test('jumping earns nothing, and a step that is taken counts wherever the lesson was entered', async () => {
  const { app, go } = await openPage();
  const status = () => courseOf(app).units.flatMap(({ entries }) => entries)[2]?.status;
  await go(toStep(3, 3));
  for (const at of app.guide.steps.keys()) await app.guide.jump(at);
  while (app.guide.at > 0) await app.guide.back();
  expect([progress(), storedAnswers()]).toEqual([[], {}]);

  const { length } = app.guide.steps;
  await go(toStep(3, 3));
  while (!app.guide.isLast) await readOn(app);
  if (app.guide.phase === 'asked') await clickOn(app);
  expect(status()).toBe(`${length - 2} of ${length} steps`);
  await go(toStep(3, 1));
  expect(status()).toBe(`${length - 1} of ${length} steps`);
  await readOn(app);
  expect(progress()).toEqual([length]);
});

test('a closing summary counts when the reader jumps to it from the step before', async () => {
  const { app, go } = await openPage();
  await go(toLesson(13));
  const { length } = app.guide.steps;
  while (app.guide.at < length - 2 || app.guide.phase !== 'over') await clickOn(app);
  await app.guide.jump(length - 1);
  expect(progress()).toEqual([length]);
});

test('the course map names the task at which the reader stands', async () => {
  const { app, go } = await openPage();
  await go(toLesson(3));
  while (app.guide.phase !== 'task') await readOn(app);
  lessonPanel({ ...app, speaker: {} }, '');
  expect(JSON.parse(stored.get('dynamo-playground.open-steps'))).toEqual(openSteps);
  const { at, steps } = app.guide;
  expect(courseOf(app).next?.status).toBe(`step ${at + 1} of ${steps.length}`);
});

test('a lesson that counts as done has a tick, also with a question to revise', async () => {
  const { app } = await openPage();
  const [{ title, steps, scenario }] = LESSONS;
  for (let step = 1; step <= steps; step++) keepDone(title, step);
  keepAnswer('1', scenario.guide.findIndex(({ ask }) => ask) + 1, false);
  const { summary, units } = courseOf(app);
  expect(summary).toMatch(/^1 of/);
  expect(textOf(entryButton(units[0].entries[0]))).toMatch(/1 to revise.*done$/);
});

test('a skipped task does not count', async () => {
  const { app, go } = await openPage();
  await go(toLesson(3));
  while (app.guide.phase !== 'task') await readOn(app);
  const { at } = app.guide;
  await app.guide.skip();
  expect(progress()).toEqual([at]);
});

test('a prediction without a true choice is the author’s error, unless the reader has acted', async () => {
  const { app } = await openTab();
  const choices = [1, 2].map((count) => ({ text: `${count}`, when: { hints: { count } } }));
  const ask = { question: 'How many hints?', choices, right: 'Yes.', wrong: 'No.' };
  const lesson = JSON.stringify({
    version: 1,
    until_ms: 900,
    guide: [{ say: 'Wait.', at_ms: 500, ask }],
  });
  for (const blame of ['This lesson has an error', 'Earlier changes']) {
    await app.actions.load(lesson);
    await app.guide.start();
    if (blame === 'Earlier changes') await app.actions.command({ crash: { node: 'A' } });
    await app.guide.choose(0);
    expect(verdictOf(app.guide.step as Step, app.guide.trace)).toContain(blame);
  }
});

test('the core ends with the missed questions, and a correct answer removes one', async () => {
  const { app, go } = await openPage();
  await go({ ...toStep(7, 7), isPresented: true });
  await clickOn(app);
  expect(coreSummary(storedAnswers())).toContain('recorded no answer');
  await go({ ...toStep(7, 1), isPresented: false });
  while (!app.ui.place.page) await clickOn(app);
  expect(app.ui.place.page).toEqual({ kind: 'revise' });
  const asked = app.guide.steps.filter(({ ask }) => ask).length;
  await revise(app.ui, 7, 7);
  await app.guide.choose(app.guide.step?.quiz?.choices.findIndex(({ right }) => right) ?? -1);
  await clickOn(app);
  expect(app.ui.place.page).toEqual({ kind: 'revise' });
  expect(stored.get('dynamo-playground.answers')).toContain('"7.7":true');
  expect(coreSummary(storedAnswers())).toBe(
    `Of the 31 questions in lessons 1 to 7, you answered 1 correctly, and missed ${asked - 1}. No answer is recorded for the other ${31 - asked}.`,
  );
});
