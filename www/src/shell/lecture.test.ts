/** The lecture with a clicker, on the real router and simulator. */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { teachingOf } from '../features/course/teaching';
import { textOf } from '../features/figures/test-support';
import { lectureSlide } from '../features/lessons/lecture-slides';
import type { App } from '../state/app';
import { LECTURE_PARTS } from '../state/content/lecture';
import { adjacentStop, openPart, resumeLecture } from '../state/lecture';
import { bookmarkLecture, lectureBookmark } from '../state/lecture-bookmark';
import { slideOfLecture } from '../state/lecture-place';
import { toLesson } from '../state/place';
import { tabMemory } from '../state/tab-memory';
import { clickBack, clickOn } from '../state/ways';
import { arrive } from './navigation/arrival';
import { openTab } from './navigation/tab.test-support';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void vi.stubGlobal('dynamoAnimations', 'skip'));

/** Such as `2.2 asked`; on a screen before or after the step's own, `2.2 -1` or `2.2 +1`. */
function screenOf(app: App): string {
  const { lesson, at, screen, phase } = app.guide;
  const place = screen === 0 ? phase : `${screen > 0 ? '+' : ''}${screen}`;
  return slideOfLecture(app) ?? `${lesson}.${at + 1} ${place}`;
}

function stubLocalStorage(): void {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
}

async function present(name: string) {
  const tab = await openTab();
  teachingOf(tab.app.ui)
    .entries.find((one) => one.name === name)
    ?.open(new Event('click'));
  await tab.go({ view: '' });
  return tab;
}

test('it leads from the outline to real nodes, and Page Up passes the same screens back', async () => {
  const tab = await present('Present a lecture');
  const { app } = await tab.reload();
  // This is the sample of the stored format.
  expect(app.ui.teaching).toEqual({ isShortLecture: true, slide: { name: 'outline', step: 0 } });
  const screens = [screenOf(app)];
  while (screens.at(-1) !== 'closing' && screens.length < 200) {
    await clickOn(app);
    screens.push(screenOf(app));
  }
  const steps = LECTURE_PARTS.flatMap(({ lesson, steps }) =>
    steps.map((one) => `${lesson}.${one}`),
  );
  expect([...new Set(screens.map((one) => one.split(' ')[0]))]).toEqual([
    'outline',
    ...steps,
    'summary',
    'closing',
  ]);
  expect(screens.join()).toContain('1.3 -2,1.3 -1,1.3 asked,1.3 over,1.3 +1,1.4 over');
  await clickOn(app);
  for (const screen of screens.reverse()) {
    expect(screenOf(app)).toBe(screen);
    await clickBack(app);
  }
  expect([screenOf(app), app.guide.isPresented]).toEqual(['outline', true]);
});

test.each([
  ['Page Down', clickOn, 4, 2, '4.2 +1'],
  ['Page Up', clickBack, 8, 6, '8.3 -1'],
])('quick presses of %s show no step that it leaves out', async (_, press, lesson, step, edge) => {
  const { app, go } = await openTab();
  await go({ ...toLesson(lesson), step: step - 1, isPresented: true, isShortLecture: true });
  await app.guide.jump(step - 1);
  // The presses wait behind another command, as they do on a slow machine.
  await Promise.all([app.guide.again(), ...[...'123456'].map(() => press(app))]);
  expect(screenOf(app)).toBe(edge);
});

test.each([
  [1, 11, '2.1 -1'],
  [2, 8, '3.1 -1'],
  [6, 11, '8.3 -1'],
])('one that was stored at the exam question %i.%i goes on to %s', async (lesson, step, next) => {
  const tab = await openTab();
  await tab.go({ ...toLesson(lesson), step: step - 1, isPresented: true, isShortLecture: true });
  const { app } = await tab.reload();
  expect(screenOf(app)).toBe(`${lesson}.${step} asked`);
  for (const _ of '12') await clickOn(app);
  expect(screenOf(app)).toBe(next);
});

const RELEASED = new URL(
  '../../../tests/fixtures/released/lectures-0826de5.json.gz',
  import.meta.url,
);

test.each([
  ['recap', '2.7 over', '3.1 -1'],
  ['question', '5.3 asked', '5.3 over'],
  ['summary', 'summary', 'closing'],
])('one that 0826de50 stored at a %s opens at %s, and goes on to %s', async (name, same, next) => {
  const { address, places } = JSON.parse(String(gunzipSync(readFileSync(RELEASED))))[name];
  const tab = await openTab(new Map([['dynamo-playground.places', JSON.stringify(places)]]));
  const { app, router } = tab;
  await arrive(app, router, Object.fromEntries(new URLSearchParams(address)), true);
  expect([screenOf(app), app.guide.isPresented]).toEqual([same, true]);
  await clickOn(app);
  expect(screenOf(app)).toBe(next);
});

test.each([
  [1, 6, '1.8 -1'],
  [1, 9, '2.1 -1'],
  [4, 3, '5.1 -1'],
  [5, 6, '5.7 -1'],
  [6, 4, '6.5 -1'],
])(
  'a bookmark at %i.%i, which it now skips, opens there and goes on to %s',
  async (lesson, step, next) => {
    const { app } = await openTab();
    await resumeLecture(app, { lesson, step });
    expect([app.guide.lesson, app.guide.at + 1, app.guide.screen]).toEqual([`${lesson}`, step, 0]);
    for (let i = 0; i < 10 && screenOf(app).startsWith(`${lesson}.${step} `); i++)
      await clickOn(app);
    expect(screenOf(app)).toBe(next);
  },
);

const BOOKMARKS = new URL('../../../tests/fixtures/lecture-bookmarks.json', import.meta.url);

test.each(Object.entries(JSON.parse(readFileSync(BOOKMARKS, 'utf8'))))(
  'a stored bookmark resumes it at %s',
  async (screen, stored) => {
    const { app } = await openTab();
    const items = new Map([['dynamo-playground.lecture', JSON.stringify(stored)]]);
    tabMemory().store = { getItem: (key) => items.get(key) ?? null, setItem() {} };
    onTestFinished(() => void Object.assign(tabMemory(), { store: null }));
    // Releases up to 0.13.0 stored it only in the tab.
    stubLocalStorage();
    Object.assign(app.ui, { isWhole: true });
    await resumeLecture(app, lectureBookmark(app.ui));
    expect([screenOf(app), app.guide.isPresented]).toEqual([screen, true]);
  },
);

test('presenting one of its earlier lessons by itself does not move the lecture’s place', async () => {
  const { app, go } = await present('Present a lecture');
  for (let i = 0; i < 50 && screenOf(app) !== '2.2 over'; i++) await clickOn(app);
  bookmarkLecture(app);
  app.guide.present(false);
  await go(toLesson(1));
  app.guide.present(true);
  await clickOn(app);
  bookmarkLecture(app);
  expect(screenOf(app)).toBe('1.9 -1');
  await resumeLecture(app, lectureBookmark(app.ui));
  expect([screenOf(app), app.ui.teaching.isShortLecture]).toEqual(['2.2 over', true]);
});

test('one that was left at its summary resumes there, and Page Up leads to the last step', async () => {
  const { app, go } = await present('Present a lecture');
  await resumeLecture(app, { lesson: 10, step: 3 });
  for (let i = 0; i < 10 && screenOf(app) !== 'summary'; i++) await clickOn(app);
  bookmarkLecture(app);
  app.guide.present(false);
  await go(toLesson(1));
  const entry = teachingOf(app.ui).entries.find(({ name }) => name === 'Present a lecture');
  expect(entry?.status).toBe('left at the summary');
  await resumeLecture(app, lectureBookmark(app.ui));
  expect(screenOf(app)).toBe('summary');
  await clickBack(app);
  expect(screenOf(app)).toBe('10.3 over');
});

/** Presents the lecture, and moves its bookmark at every change, as rendering does. */
async function presentRendered() {
  const tab = await present('Present a lecture');
  const { app, go } = tab;
  app.ui.on('change', () => bookmarkLecture(app));
  const toOutline = async () => {
    app.guide.present(false);
    const { entries } = teachingOf(app.ui);
    entries.find(({ name }) => name === 'Present a lecture')?.open(new Event('click'));
    await go({ view: '' });
  };
  /** Returns what Back does to come here. */
  const historyEntry = () => {
    const entry = { subject: app.ui.place.subject, run: app.past.id, step: app.guide.at };
    return () => go(entry);
  };
  return { app, toOutline, historyEntry };
}

test.each([
  [1, 1, '1.1'],
  [1, 5, '1.5'],
  [4, 1, '4.1'],
  [8, 6, '8.6'],
])('left at %i.%i, Page Down on its outline leads to %s', async (lesson, step, screen) => {
  const { app, toOutline } = await presentRendered();
  await resumeLecture(app, { lesson, step });
  await toOutline();
  const bookmark = screen === '1.1' ? undefined : { lesson, step };
  expect([screenOf(app), lectureBookmark(app.ui)]).toEqual(['outline', bookmark]);
  await clickBack(app);
  await clickOn(app);
  expect([screenOf(app).split(' ')[0], lectureBookmark(app.ui)]).toEqual([screen, bookmark]);
});

test.each(['summary', 'closing'] as const)(
  'left at its %s, Page Down on its outline starts it anew',
  async (slide) => {
    const { app, toOutline } = await presentRendered();
    await resumeLecture(app, { lesson: 10, step: 3, slide });
    await toOutline();
    expect([screenOf(app), lectureBookmark(app.ui)?.slide]).toEqual(['outline', slide]);
    await clickOn(app);
    expect(screenOf(app).split(' ')[0]).toBe('1.1');
  },
);

test('Back keeps its place, until it moves on from where Back has led', async () => {
  const { app, historyEntry } = await presentRendered();
  const backToOutline = historyEntry();
  await openPart(app, LECTURE_PARTS[1]);
  const backToPart2 = historyEntry();
  await openPart(app, LECTURE_PARTS[3]);
  const place = { lesson: 4, step: 1, screen: -1 };
  await backToPart2();
  expect([screenOf(app), lectureBookmark(app.ui)]).toEqual(['2.1 -1', place]);
  await backToOutline();
  expect([screenOf(app), lectureBookmark(app.ui)]).toEqual(['outline', place]);
  await backToPart2();
  await clickOn(app);
  expect(lectureBookmark(app.ui)).toEqual({ lesson: 2, step: 1 });
  await clickBack(app);
  expect(lectureBookmark(app.ui)).toEqual({ lesson: 2, step: 1, screen: -1 });
});

test('a new tab offers to resume it, beside starting anew', async () => {
  stubLocalStorage();
  const [first, second] = [await presentRendered(), await presentRendered()];
  for (const { app } of [first, second]) Object.assign(app.ui, { isWhole: true });
  await resumeLecture(first.app, { lesson: 4, step: 2 });
  expect(textOf(lectureSlide(second.app, 'outline'))).toMatch(/Resume at part 4\s*Start anew$/);
  await clickOn(second.app);
  expect(screenOf(second.app)).toBe(screenOf(first.app));
});

test('Play skips the steps that it leaves out', async () => {
  const { app } = await openTab();
  const [part, next] = LECTURE_PARTS;
  await resumeLecture(app, { lesson: part.lesson, step: part.steps.at(-1) });
  while (adjacentStop(app, 1) || app.guide.phase !== 'over') await clickOn(app);
  app.going.start();
  await vi.waitUntil(() => app.guide.lesson === `${next.lesson}`, { timeout: 60_000 });
  app.going.stop();
});

test('the whole core keeps its exam questions, also after a reload', async () => {
  const { app } = await (await present('Present the whole core')).reload();
  await app.guide.jump(9);
  await clickOn(app);
  expect(screenOf(app)).toBe('1.11 asked');
});
