/** The lecture with a clicker, on the real router and simulator. */

import { beforeEach, expect, test, vi } from 'vitest';
import { teachingOf } from '../features/course/teaching';
import type { App } from '../state/app';
import { slideOfLecture } from '../state/lecture-place';
import { toLesson } from '../state/place';
import { clickBack, clickOn } from '../state/ways';
import { openTab } from './navigation/tab.test-support';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void vi.stubGlobal('dynamoAnimations', 'skip'));

const screenOf = (app: App): string =>
  slideOfLecture(app) ?? `${app.guide.lesson}.${app.guide.at + 1} ${app.guide.phase}`;

async function present(name: string) {
  const tab = await openTab();
  teachingOf(tab.app.ui)
    .entries.find((one) => one.name === name)
    ?.open(new Event('click'));
  await tab.go({ view: '' });
  return tab;
}

test('it leads from the outline to the summary, and Page Up passes the same screens back', async () => {
  const tab = await present('Present a lecture');
  const { app } = await tab.reload();
  // This is the sample of the stored format.
  expect(app.ui.teaching).toEqual({ isShortLecture: true, slide: { name: 'outline', step: 0 } });
  const screens = [screenOf(app)];
  while (screens.at(-1) !== 'summary' && screens.length < 100) {
    await clickOn(app);
    screens.push(screenOf(app));
  }
  expect(screens.join()).toMatch(/^outline,1.1 .*1.10 over,2.1 .*2.7 over,3.1 asked,3.1 over,4.1 /);
  expect(screens.join()).toMatch(/4.3 over,5.1 .*5.9 over,6.1 .*6.9 over,summary$/);
  await clickOn(app);
  for (const screen of screens.reverse()) {
    expect(screenOf(app)).toBe(screen);
    await clickBack(app);
  }
  expect([screenOf(app), app.guide.isPresented]).toEqual(['outline', true]);
});

test.each([
  [1, 11, '2.1 over'],
  [2, 8, '3.1 asked'],
  [6, 11, 'summary'],
])('one that was stored at the exam question %i.%i goes on to %s', async (lesson, step, next) => {
  const tab = await openTab();
  await tab.go({ ...toLesson(lesson), step: step - 1, isPresented: true, isShortLecture: true });
  const { app } = await tab.reload();
  expect(screenOf(app)).toBe(`${lesson}.${step} asked`);
  for (const _ of '12') await clickOn(app);
  expect(screenOf(app)).toBe(next);
});

test('in a class, Page Up asks no question again', async () => {
  const { app, go } = await openTab();
  await go({ ...toLesson(2), step: 1, isPresented: true });
  await clickOn(app);
  Object.assign(app.ui, { room: {} });
  await clickBack(app);
  expect(screenOf(app)).toBe('2.1 over');
});

test('the whole core keeps its exam questions, also after a reload', async () => {
  const { app } = await (await present('Present the whole core')).reload();
  await app.guide.jump(9);
  await clickOn(app);
  expect(screenOf(app)).toBe('1.11 asked');
});
