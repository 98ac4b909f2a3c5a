import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { Subject } from '../../state/content/subject';
import { type Destination, toLesson } from '../../state/place';
import { SCENARIO } from '../../state/test-engine';
import { clickOn } from '../../state/ways';
import { destinationAt } from './arrival';
import { paramsOf, titleOf } from './parameters';
import { applyProperties } from './properties';
import { openTab } from './tab.test-support';

vi.stubGlobal('dynamoAnimations', 'skip');

const SHOP: Subject = { kind: 'shop' };
const SUBJECTS: Subject[] = [
  SHOP,
  { kind: 'first-minute' },
  { kind: 'six-nodes' },
  { kind: 'lesson', id: '2' },
  { kind: 'lesson', id: '6' },
  { kind: 'scenario', id: 'lww-slow-clock' },
  { kind: 'figure', id: 'overlap' },
  { kind: 'puzzle', id: 'two-sides' },
  { kind: 'puzzles' },
];

test('a place opens as in a new tab, and later as it was left, whatever came between', async () => {
  const atFirst = new Map();
  for (const subject of SUBJECTS) {
    const tab = await openTab();
    await tab.go({ subject });
    atFirst.set(subject, tab.shown());
  }
  const move = fc.record({
    subject: fc.constantFrom(...SUBJECTS),
    acts: fc.boolean(),
    reloads: fc.boolean(),
  });
  const property = fc.property(fc.array(move, { minLength: 8, maxLength: 10 }), async (moves) => {
    let tab = await openTab();
    const left = new Map(atFirst);
    for (const [i, { subject, acts, reloads }] of moves.entries()) {
      await tab.go({ subject, layout: subject.kind === 'six-nodes' ? 'explore' : undefined });
      expect(tab.shown()).toEqual(left.get(subject));
      const { guide, actions, ui } = tab.app;
      if (acts) {
        ui.asked.note = i;
        if (guide.isLesson) await (guide.at < 1 && clickOn(tab.app));
        else await actions.command({ put: { key: 'k', value: `v${i}`, via: 'A' } });
        if (subject === SHOP) ui.showView('merkle');
      }
      left.set(subject, tab.shown());
      if (reloads) tab = await tab.reload();
      expect(tab.shown()).toEqual(left.get(subject));
    }
  });
  await fc.assert(property, { numRuns: 8, seed: 93 });
}, 120_000);

test('each subject has a title of its own', async () => {
  const { app, go } = await openTab();
  const titles = [];
  for (const subject of SUBJECTS) {
    await go({ subject });
    titles.push(titleOf(app.ui.place, app.run.source.title ?? '', app.guide.views).join());
  }
  expect(new Set(titles).size).toBe(SUBJECTS.length);
  expect(titles).toContain('Lesson 6: Vector clocks');
});

test('a reload during a replay resumes the present, paused as it was', async () => {
  const { app, go, reload } = await openTab();
  await go({ subject: SHOP });
  await app.playback.pause();
  await app.playback.seek(3500);
  await app.excursions.begin({ kind: 'replay', close() {} });
  await app.playback.goTo(1000);
  app.playback.play();
  expect((await reload()).shown()).toMatchObject({ now: 3500, isPlaying: false });
});

test('time stands behind a page, and runs on only if it ran before', async () => {
  const { app, go } = await openTab();
  const playsAfter = async (to: Destination) => go(to).then(() => app.playback.player.playing);
  const course: Destination = { page: { kind: 'course' } };
  expect([
    await playsAfter({ subject: SHOP }),
    await playsAfter(course),
    await playsAfter({}),
  ]).toEqual([true, false, true]);
  await go(course);
  expect([
    await playsAfter({ subject: { kind: 'first-minute' } }),
    await playsAfter({ subject: SHOP }),
  ]).toEqual([false, true]);
  await app.playback.pause();
  expect([await playsAfter(course), await playsAfter({})]).toEqual([false, false]);
});

test.each([
  [toLesson(99), 'lesson: found 99'],
  [{ subject: { kind: 'scenario', id: '{"version":1,"nodes":' } }, /line 1/],
  [{ subject: { kind: 'scenario', id: '#run=1.abc' } }, 'damaged'],
] as const)('an invalid destination leaves the place as it was: %j', async (to, error) => {
  const { go, shown } = await openTab();
  await go(toLesson(6));
  const before = shown();
  await expect(go(to)).rejects.toThrow(error);
  expect(shown()).toEqual(before);
});

test('Back returns to the run and the view of its entry, although a newer run exists', async () => {
  const { app, router, go, shown } = await openTab();
  await go({ subject: SHOP });
  await app.actions.command({ crash: { node: 'A' } });
  const [before, entry] = [shown(), { subject: SHOP, view: '', run: app.past.id }];
  await go({ view: 'compare', draft: '' });
  await go({ subject: SHOP, isFresh: true });
  expect(shown().script).not.toBe(before.script);
  await go(toLesson(6));
  await go(destinationAt(app, router.visits, { explore: '' }, entry));
  expect(shown()).toEqual(before);
});

test('Back from a tool returns to a lesson’s layout and view, but not to an earlier step’s', async () => {
  const { app, router, go, shown } = await openTab();
  await go(toLesson(1));
  const before = shown();
  const { subject, layout, view, step } = before;
  const entry = { subject, layout, view, step, run: app.past.id };
  const back = () => go(destinationAt(app, router.visits, { lesson: '1' }, entry));
  await go({ layout: 'explore', view: 'futures' });
  await back();
  expect(shown()).toEqual(before);
  await app.guide.jump(1);
  await back();
  expect(shown()).toMatchObject({ step: 1, view: 'hashing' });
});

test('choosing a lesson brings it back from the whiteboard, unless its editor is open', async () => {
  const { go, shown } = await openTab();
  await go(toLesson(2));
  await go({ draft: '' });
  await go(toLesson(2));
  expect(shown()).toMatchObject({ layout: 'explore', draft: 'new' });
  await go({ draft: null });
  await go(toLesson(2));
  expect(shown().layout).toBe('learn');
});

test('a script that loads a run leaves the lesson and its figure, and the lesson resumes', async () => {
  const { app, go, shown } = await openTab();
  await go(toLesson(6));
  await app.guide.jump(1);
  const before = shown();
  expect(before.view).toBe('clocks');
  await app.actions.load(SCENARIO);
  expect(shown()).toMatchObject({ subject: { kind: 'own' }, view: '' });
  await go(toLesson(6));
  expect(shown()).toEqual(before);
});

test('a lecture continues into the next lesson, and a finished lesson starts again', async () => {
  const { app, go } = await openTab();
  await go({ ...toLesson(2), isPresented: true });
  while (app.ui.place.subject.id === '2') await clickOn(app);
  expect([app.ui.place.subject.id, app.guide.isPresented]).toEqual(['3', true]);
  await go({ subject: SHOP });
  await go(toLesson(2));
  expect([app.guide.at, app.guide.isPresented]).toEqual([0, false]);
});

test('a lesson that was opened earlier keeps the short lecture short', async () => {
  const { app, go } = await openTab();
  await go(toLesson(2));
  await clickOn(app);
  await go({ ...toLesson(1), isFresh: true, isPresented: true, isShortLecture: true });
  await go(toLesson(2));
  expect(app.ui.teaching.isShortLecture).toBe(true);
});

test('a scenario file resumes only while it is unchanged', async () => {
  const { app, go } = await openTab();
  vi.stubGlobal('document', { baseURI: 'http://127.0.0.1/' });
  const visit = async (seed: string) => {
    vi.stubGlobal('fetch', async () => Response.json({ ...SCENARIO, seed }));
    await go(toLesson(2));
    await go({ subject: { kind: 'scenario', id: 'mine.json' } });
    return app.run.kept.includes('mine');
  };
  await visit('first');
  await app.actions.command({ put: { key: 'mine', value: 'v', via: 'A' } });
  expect([await visit('first'), await visit('second')]).toEqual([true, false]);
});

test.each([
  [{ scenario: 'slow-node', view: 'sequence' }, { scenario: 'slow-node' }],
  [{ explore: '', view: 'merkle', editor: '' }, { explore: '' }],
  [{ lesson: '2', layout: 'explore' }, { lesson: '2' }],
  [{ view: 'merkle' }, {}],
])('after %j, the address %j opens as in a new tab', async (first, second) => {
  const used = await (await openTab()).enter(first);
  await used.app.actions.command({ crash: { node: 'A' } });
  const unused = await (await openTab()).enter(second);
  expect((await used.enter(second)).shown()).toEqual(unused.shown());
});

test('the address names the view of a lesson, unless the step has chosen it', async () => {
  const { app, go } = await openTab();
  const named = () => paramsOf(app.ui.place, app.guide.views).view;
  await go({ ...toLesson(6), view: 'merkle' });
  expect(named()).toBe('merkle');
  await app.guide.jump(1);
  expect([app.ui.view, named()]).toEqual(['clocks', undefined]);
  app.ui.showView('');
  expect(named()).toBe('ring');
});

test('setting one property leaves the others in effect', async () => {
  const { app, shown } = await openTab();
  const all = {};
  const set = (changed: object) => applyProperties(app, changed, Object.assign(all, changed));
  await Promise.all([set({ lab: 'cart' }), set({ view: 'merkle' }), set({ layout: 'explore' })]);
  expect(shown().page?.kind).toBe('lab');
  await set({ lab: null });
  expect(shown().page).toBeNull();
  await set({ lesson: '6' });
  await app.guide.next();
  await set({ scenario: JSON.stringify(SCENARIO) });
  expect(shown()).toMatchObject({ step: -1, view: 'merkle', layout: 'explore' });
});
