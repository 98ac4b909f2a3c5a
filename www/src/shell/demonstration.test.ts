/** The demonstration on the real router and simulator. A browser test adds the table and the notes. */

import { beforeEach, expect, test, vi } from 'vitest';
import { slideOf } from '../features/classroom/slide';
import { teachingOf } from '../features/course/teaching';
import { QUESTIONS } from '../features/shop/questions';
import { growth } from '../features/shop/scaling';
import { sceneAfter } from '../features/shop/scenes';
import { openedShop } from '../features/shop/test-support';
import { Storyteller } from '../features/stories/stories';
import { TO_SHOP } from '../state/place';
import { REAL_TIME, SHOP } from '../state/shop/scenario';
import { kill } from '../state/shop.test-support';
import { openShop, replay } from '../state/shop-runs';
import { type QuestionId, toDemonstration } from '../state/teaching';
import { openTab } from './navigation/tab.test-support';
import { simulatedGossip } from './simulated-gossip';
import { simulatedRing, simulatedShop } from './simulated-shop';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void vi.stubGlobal('dynamoAnimations', 'skip'));

function teacher(tab: Awaited<ReturnType<typeof openTab>>) {
  const { app } = tab;
  const { ui, run, playback } = app;
  const gossip = simulatedGossip(app, () => ui.stories.leave());
  ui.stories = new Storyteller(app, { find: async () => null, gossip });
  const panels = simulatedShop(app, {}, () => {});
  const { demonstration } = ui;
  const label = () => panels().prompt().offer?.label;
  const press = async (...labels: string[]) => {
    for (const one of labels) {
      expect(label()).toBe(one);
      await demonstration.clicker().next();
    }
    expect(ui.notice).toBe('');
  };
  /** The question, its phase, the second, the nodes that are down, and whether time runs. */
  const state = () => {
    const { id, phase } = ui.teaching.question;
    const down = run.snap.health.health.outstanding.down.join('');
    return [id, phase, Math.round(run.frame.now / 1000), down, playback.player.playing && 'playing']
      .filter(Boolean)
      .join(' ');
  };
  const back = () => demonstration.clicker().back();
  return { ...tab, ...app, demonstration, panels, gossip, label, press, back, state };
}

async function opened(id?: QuestionId) {
  const tab = await openTab();
  await tab.go(toDemonstration(id));
  return teacher(tab);
}

test('it asks, acts, and pauses when the answer is due', async () => {
  const { press, state, playback, session, demonstration, panels } = await opened();
  expect([state(), playback.goal]).toEqual(['kill asked 3', null]);
  expect(demonstration.asked.ballot).toMatchObject({ lesson: 'Demonstration', step: 1 });
  expect(panels().question()).not.toBeNull();
  // The second press comes while the first is being carried out.
  await Promise.all([press('Kill E'), demonstration.clicker().next()]);
  const { limit } = playback;
  await playback.advance(4000);
  await playback.seek(limit - 1);
  expect(state()).toBe('kill running 13 E playing');
  await playback.advance(limit);
  await session.pull();
  expect([state(), playback.goal]).toEqual(['kill answered 13 E', null]);
  await press('Next question', 'Kill F too', 'Skip to the end');
  expect(state()).toBe('neighbour answered 28 EF');
});

test('a hasty press does not hide an answer, and neither does the form for a key', async () => {
  vi.stubGlobal('dynamoAnimations', 'play');
  const { press, state, demonstration, panels } = await opened();
  panels().merge({ key: 'k', versions: [] });
  await press('Kill E', 'Skip to the end', 'Next question');
  expect([state(), panels().keyPanel()]).toEqual(['kill answered 13 E', null]);
  await vi.waitUntil(() => !demonstration.isBusy, 60_000);
  await press('Next question');
  expect(state()).toBe('neighbour asked 13 E');
});

test('the pictures answer their questions, and leave the same run paused', async () => {
  const { press, state, ui, run, gossip, label } = await opened('write');
  const { source } = run;
  await press('Watch a sloppy write');
  await ui.stories.leave();
  expect(state()).toMatch(/^write answered \d+ EF$/);
  await press('Next question', 'Who noticed?');
  expect(gossip.topic.about).toBe('F');
  await gossip.clicker().next();
  expect([state(), gossip.topic]).toEqual(['detection answered 38 EF', null]);
  await press('Next question', 'Restart E and F', 'Skip to the end', 'Next question');
  expect(state()).toBe('partition asked 53');
  await press('Cut East off', 'Skip to the end', 'Next question', 'Compare with Majority');
  expect(label(), 'until the table has loaded').toBe('Compare with Majority');
  ui.outcomesOfDesign = () => undefined;
  expect([state(), label(), run.incidents.length]).toEqual(['majority running 73', undefined, 2]);
  expect(run.source).toBe(source);
  ui.showView('');
  expect(label()).toBe('Compare with Majority');
});

test('it ends after the table, and the rush is an ending with the shop’s own joins', async () => {
  const { press, app, ui, label, demonstration, actions, panels } = await opened('majority');
  ui.outcomesOfDesign = () => 'Cancelled.';
  await press('Compare with Majority', 'Finish');
  expect(demonstration.asked).toBeUndefined();
  await press('Serve a holiday rush');
  expect(ui.view).toBe('');
  expect(QUESTIONS.at(-1).commands).toEqual(growth(simulatedRing(app).situation()).commands);
  await press('Grow the ring', 'Skip to the end');
  expect(demonstration.asked.answer.reason).toMatch(/7\d% by 12 nodes, 8\d% by 15/);
  await press('Finish');
  await actions.act(kill('A'));
  expect([label(), panels().question()]).toEqual([undefined, expect.anything()]);
});

test('even with its skipped time, slow motion, pictures and rush, it plays within four minutes', () => {
  // Slow motion ends after 10 s, a fault's gossip after 22 frames, and a story's step glides for 0.6 s.
  const pictures_s = 10 + 22 + 12 * 0.6;
  expect(sceneAfter(QUESTIONS.at(-1)).at_ms / REAL_TIME + pictures_s).toBeLessThanOrEqual(240);
});

test('the announced action counts by hand too, from its own time', async () => {
  const { press, state, playback, actions } = await opened();
  await playback.seek(20_000);
  await actions.act(kill('E'));
  expect(state()).toBe('kill running 20 E playing');
  await press('Skip to the end', 'Next question');
  expect(state()).toBe('neighbour asked 30 E');
});

test.each([
  [8000, 8],
  [8001, 3],
])('a run that has gone on to %i ms acts at %i s', async (ms, second) => {
  const { press, state, playback } = await opened();
  await playback.seek(ms);
  await press('Kill E');
  expect(state()).toBe(`kill running ${second} E playing`);
});

test.each([
  ['another kill', (app) => app.actions.act(kill('A'))],
  [
    'other settings',
    (app) => replay(app, { ...SHOP.config, w: 3 }).then(() => app.playback.seek(14_000)),
  ],
  [
    'another seed',
    (app) =>
      replay(app, SHOP.config, { ...JSON.parse(app.run.kept), seed: 'other' }).then(() =>
        app.playback.seek(14_000),
      ),
  ],
  ['a rewind', (app) => app.playback.seek(2000)],
])('after %s, one press returns to the path', async (_, stray) => {
  const { app, press, state, panels, run, playback } = await opened('neighbour');
  const { kept } = run;
  for (const before of [[], ['Kill F too']]) {
    await press(...before);
    await stray(app);
    expect([panels().question(), playback.goal]).toEqual([null, null]);
    await press('Back to question 2');
    expect([state(), run.kept]).toEqual(['neighbour asked 13 E', kept]);
  }
});

test('a what-if in question 3 is kept from the class, and returns to question 3', async () => {
  const { app, press, state, label, actions, ui, run } = await opened('write');
  await press('Watch a sloppy write');
  await ui.stories.player.approach(3);
  const [{ kept }, { answer }, { now }] = [run, ui.teaching.question, run.frame];
  await actions.act(kill('H'));
  expect(slideOf(app)).toMatchObject({ story: undefined, unshared: expect.any(String) });
  await ui.stories.player.approach(ui.stories.story.steps.length - 1);
  expect(ui.stories.story.title).toBe('What if H is down?');
  await ui.stories.player.move(1);
  expect([state(), label(), run.kept, ui.teaching.question.answer]).toEqual([
    `write answered ${Math.round(now / 1000)} EF`,
    'Next question',
    kept,
    answer,
  ]);
});

test('Page Up repeats a question, and from its start goes to the previous one', async () => {
  const { press, back, state, actions } = await opened('neighbour');
  for (const leave of [() => press('Kill F too'), () => actions.act(kill('A'))]) {
    await leave();
    await back();
    expect(state()).toBe('neighbour asked 13 E');
  }
  for (const _ of '12') await back();
  expect(state()).toBe('kill asked 3');
});

test('an open vote takes one press, except on a detour', async () => {
  const { ui, press, state, actions } = await opened();
  ui.room = { closeVote: () => Object.assign(ui, { room: {} }) };
  await actions.act(kill('A'));
  await press('Back to question 1', 'Close vote');
  expect(state()).toBe('kill asked 3');
  await press('Kill E');
});

test('it starts afresh beside the visitor’s run, and Back and a reload resume it', async () => {
  const { app, go, run, past, actions, playback, press, state, panels, demonstration, reload } =
    teacher(await openTab());
  await go(TO_SHOP);
  await replay(app, { ...SHOP.config, w: 1 });
  await actions.act(kill('A'));
  const own = run.kept;
  await go(toDemonstration());
  expect(run.settings.w).toBe(2);
  await press('Kill E', 'Skip to the end', 'Next question', 'Kill F too');
  const entry = { subject: run.subject, run: past.id };
  await go(TO_SHOP);
  expect([run.kept, playback.goal, demonstration.clicker(), panels().things.results.size]).toEqual([
    own,
    null,
    null,
    0,
  ]);
  await go(entry);
  expect(state()).toBe('neighbour running 13 EF playing');
  const next = teacher(await reload());
  // This is the sample of the stored format.
  expect(next.ui.teaching).toEqual({ question: { id: 'neighbour', phase: 'running' } });
  simulatedRing(next.app).startOver();
  await next.go({ view: '' });
  expect(next.state()).toBe('kill asked 3');
  expect((await next.enter({ demonstration: '', step: '9' })).app.ui.notice).toBe(
    'step: found 9, allowed 1 to 8',
  );
});

test('after a rehearsal, a new shop begins with the first task, and keeps its tick', async () => {
  const { app, press, prompt, done } = await openedShop();
  await press('Kill E', 5000);
  await openShop(app);
  expect([prompt().offer?.label, done()]).toEqual(['Kill E', ['Kill a node']]);
});

test.each([
  ['first-minute', 'demonstration'],
  ['six-nodes', 'six-nodes'],
])('a class that the map opens over %s shows %s', async (kind, shown) => {
  const {
    app: { ui },
    go,
  } = await openTab();
  const offer = () => teachingOf(ui).entries.find(({ name }) => name === 'Open a class');
  await go({ subject: { kind } });
  expect(offer()).toBeUndefined();
  Object.assign(ui, { isWhole: true });
  offer().open();
  await new Promise((resolve) => ui.on('class', resolve));
  ui.room = {};
  expect([ui.place.subject.kind, offer()]).toEqual([shown, undefined]);
});
