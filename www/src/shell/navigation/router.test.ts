import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { type Destination, type Subject, toLesson } from '../../state/place';
import { openApp, SCENARIO } from '../../state/test-engine';
import { Visits } from '../../state/visits';
import { clickOn } from '../../state/ways';
import { arrive, destinationAt } from './arrival';
import { paramsOf, titleOf } from './parameters';
import { Router } from './router';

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

async function openTab(stored = new Map<string, string>()) {
  const app = await openApp();
  const { ui, run, guide } = app;
  ui.chosenLayout = 'learn';
  const store = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  };
  const surface = {
    closePanels() {},
    closeView() {},
    loadPage: async (page) => () => ui.adjust({ page }),
    closePage: () => ui.adjust({ page: null }),
    openEditor: async (draft) => draft || 'new',
    closeEditor: () => ui.adjust({ draft: null }),
    loadStories: () => Promise.reject(new Error('no stories')),
  } satisfies ConstructorParameters<typeof Router>[1];
  const router = new Router(app, surface, new Visits(store));
  const shown = () => ({
    ...ui.place,
    script: run.kept,
    now: run.frame.now,
    step: guide.isLesson ? guide.at : -1,
    asked: JSON.stringify(ui.asked),
    isPlaying: app.playback.player.playing,
  });
  const reload = async () => {
    router.save();
    const tab = await openTab(stored);
    await arrive(tab.app, tab.router, paramsOf(ui.place, guide.isLesson));
    return tab;
  };
  return { app, router, go: router.go, shown, reload };
}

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
  const property = fc.asyncProperty(
    fc.array(move, { minLength: 8, maxLength: 10 }),
    async (moves) => {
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
    },
  );
  await fc.assert(property, { numRuns: 8, seed: 93 });
}, 120_000);

test('each subject has a title of its own', async () => {
  const { app, go } = await openTab();
  const titles = [];
  for (const subject of SUBJECTS) {
    await go({ subject });
    titles.push(titleOf(app.ui.place, app.run.source.title ?? '', app.guide.isLesson).join());
  }
  expect(new Set(titles).size).toBe(SUBJECTS.length);
  expect(titles).toContain('Lesson 6: Vector clocks');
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
  await app.guide.next();
  await back();
  expect(shown()).toMatchObject({ step: 1, view: 'hashing' });
});

test('a script that loads a run leaves the lesson and its figure, and the lesson resumes', async () => {
  const { app, go, shown } = await openTab();
  await go(toLesson(6));
  await app.guide.next();
  const before = shown();
  expect(before.view).toBe('clocks');
  await app.actions.load(SCENARIO);
  await expect.poll(shown).toMatchObject({ subject: { kind: 'own' }, view: '' });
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
