/** The demonstration on the real router and simulator. A browser test adds the table and the notes. */

import { beforeEach, expect, test, vi } from 'vitest';
import { slideOf } from '../features/classroom/slide';
import { compareWith, isAnswerTable } from '../features/compare/against';
import { teachingOf } from '../features/course/teaching';
import { timedOut, toldOf } from '../features/gossip/drawing';
import { QUESTIONS } from '../features/shop/questions';
import { growth } from '../features/shop/scaling';
import { summaryOf } from '../features/shop/summary';
import { openedShop } from '../features/shop/test-support';
import { Storyteller } from '../features/stories/stories';
import { simulatedPort } from '../ports/simulated/port';
import { plainText } from '../state/node-marks';
import { TO_SHOP } from '../state/place';
import { SHOP } from '../state/shop/scenario';
import { kill } from '../state/shop.test-support';
import { openShop, replay } from '../state/shop-runs';
import { type QuestionId, toDemonstration } from '../state/teaching';
import { FollowedRequest } from '../ui/ring/followed-request';
import { shopPicture } from '../ui/ring/shop-picture';
import { openTab } from './navigation/tab.test-support';
import { simulatedGossip } from './simulated-gossip';
import { simulatedShop } from './simulated-shop';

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

test('going forward and then back passes the same screens, at the same times', async () => {
  const { demonstration, ui, run, label, back, gossip } = await opened();
  ui.outcomesOfDesign = () => 'The table is tested in a browser.';
  const screen = async () => {
    await vi.waitUntil(() => !gossip.topic || gossip.player.frame, 60_000);
    const { id, phase } = ui.teaching.question;
    const [now, still] = [Math.round(run.frame.now), gossip.player.frame?.at_ms];
    return [id, phase, now, still && Math.round(still), ui.view, demonstration.reason, label()];
  };
  const settled = async (step: number) => {
    await vi.waitUntil(() => !demonstration.hasPicture || ui.stories.player.at === step, 60_000);
    return screen();
  };
  const screens = [await screen()];
  while (label()) {
    const isMerge = label() === 'Merge them';
    await demonstration.clicker().next();
    if (label() === 'Skip to the end') await demonstration.clicker().next();
    screens.push(await (isMerge ? settled(1) : screen()));
  }
  expect(screens).toHaveLength(18);
  expect(screens.at(-1).slice(0, 3)).toEqual(['conflict', 'ended', 134_000]);
  expect(run.snap.health.health.status).toBe('healthy');
  for (const expected of screens.reverse().slice(1)) {
    await back();
    expect(await (expected.at(-1) === 'Merge them' ? settled(0) : screen())).toEqual(expected);
  }
  expect(ui.notice).toBe('');
});

test('the picture of detection shows what its sentence counts, and a timeout', async () => {
  const { press, gossip, demonstration, ui, state } = await opened('detection');
  await press('Who noticed?');
  const frame = await vi.waitUntil(() => gossip.player.frame, 60_000);
  const late = frame.audience.filter(({ suspicion }) => !suspicion);
  expect(demonstration.reason).toMatch(
    RegExp(`at ${frame.audience.length - late.length} nodes. At the other ${late.length},`),
  );
  expect([late.length > 0, timedOut(frame).length > 0, toldOf(frame)]).toEqual([true, true, []]);
  await demonstration.details.act();
  expect([demonstration.hasPicture, ui.stories.isOpen]).toEqual([false, true]);
  await gossip.clicker().next();
  await press('Next question');
  expect(state()).toBe('recovery asked 38 EF');
});

test('the ring hides the hints until their question is answered, and then names the data centres', async () => {
  const { app, run, press, state } = await opened('recovery');
  const picture = () =>
    shopPicture(run, run.snap.health, {
      ...{ spotlight: null, hasCards: false, hasDots: false, isBrief: false, isCompared: false },
      ...{ follower: new FollowedRequest(), speed: 1, framing: slideOf(app).framing },
    });
  expect(run.snap.health.hints).not.toEqual([]);
  expect(picture().hints).toEqual([]);
  await press('Restart E and F', 'Skip to the end');
  expect(state()).toMatch(/^recovery answered/);
  const counted = picture().key.filter(({ count }) => count !== undefined);
  expect(counted.map(({ marks }) => marks)).toEqual([['hint']]);
  await press('Next question');
  expect(picture().key.map(({ text }) => text)).toContain('are the data centres');
});

test('the last answer has an ancestor, a version from a replica on each side, and their merge', async () => {
  const { app, press, run, ui, playback, session, state, demonstration } = await opened('conflict');
  await press('Heal the partition');
  // The picture opens by itself once the run has ended.
  const end_ms = playback.limit;
  while (run.frame.now < end_ms) await playback.advance(end_ms);
  await session.pull();
  await vi.waitUntil(() => state().startsWith('conflict answered'), 60_000);
  const [[, ...siblings], merge] = ui.stories.story.steps.map(({ comparison }) => comparison.rows);
  // During the partition, only a coordinator on a write's own side could advance its clock.
  const east = simulatedPort(app)
    .situation()
    .zones.find(({ name }) => name === 'East').nodes;
  const sides = siblings.map(({ value, entries }) => {
    const ahead = entries.filter(({ isAhead }) => isAhead).map(({ text }) => text.split(':')[0]);
    return [value.startsWith('From East'), ...new Set(ahead.map((node) => east.includes(node)))];
  });
  expect(sides.sort()).toEqual([
    [false, false],
    [true, true],
  ]);
  const [ancestor, one, other, merged] = merge.map(({ value, entries }) => ({
    items: /“(.*)”/.exec(value)?.[1].split(', '),
    clock: Object.fromEntries(entries.map(({ text }) => text.split(':'))),
  }));
  const descends = (a: typeof one, b: typeof one) =>
    Object.keys(b.clock).every((node) => Number(a.clock[node] ?? 0) >= Number(b.clock[node]));
  expect([descends(one, other), descends(other, one)]).toEqual([false, false]);
  expect([descends(one, ancestor), descends(other, ancestor)]).toEqual([true, true]);
  const replicas = ui.spotlight.cast.map((node) => run.nodeName(node));
  expect(replicas).toHaveLength(3);
  expect(replicas).toEqual(expect.arrayContaining(Object.keys(merged.clock)));
  expect([descends(merged, one), descends(merged, other)]).toEqual([true, true]);
  expect(merged.items).toEqual(expect.arrayContaining([...one.items, ...other.items]));
  expect(demonstration.asked.ballot.step).toBe(9);
  await ui.stories.leave();
  // This is the sample of the stored format.
  await ui.stories.reopen({ query: { is: 'merge' }, at_ms: 134_000, step: 1 });
  expect(ui.stories.player.step.comparison.rows).toEqual(merge);
});

test('the table is offered until it has loaded, and a stored ending after it leads on', async () => {
  const { press, state, ui, label } = await opened('majority');
  await press('Compare with Majority');
  expect(label()).toBe('Compare with Majority');
  ui.outcomesOfDesign = () => undefined;
  expect([state(), label()]).toEqual(['majority running 124', undefined]);
  ui.showView('');
  ui.teaching = { question: { id: 'majority', phase: 'ended' } };
  ui.changed();
  expect([state(), label()]).toEqual(['conflict asked 124', 'Heal the partition']);
});

test('a design of the teacher’s brings the whole table, also one that has a row there', async () => {
  const { app, press, run, ui } = await opened('majority');
  await press('Compare with Majority');
  expect(isAnswerTable(app)).toBe(true);
  compareWith(app, run.source.config, { ...run.source.config, r: 1, w: 1 });
  expect([ui.view, isAnswerTable(app)]).toEqual(['compare', false]);
});

test('the rush is step 8, with the shop’s own joins and a conclusion of its own', async () => {
  const tab = await (await openTab()).enter({ demonstration: '', step: '8' });
  const { press, app, label, demonstration, actions, back, state } = teacher(tab);
  expect(QUESTIONS.at(-1).commands).toEqual(growth(simulatedPort(app).situation()).commands);
  await press('Grow the ring', 'Skip to the end', 'Summary');
  expect(summaryOf('join', simulatedPort(app).situation()).text).toMatch(
    /^Requests served: 7\d% by 12 nodes, 8\d% by 15 nodes. The 3 joins moved \d\d of 360 /,
  );
  expect([label(), demonstration.rush]).toEqual([undefined, undefined]);
  await actions.act(kill('A'));
  await press('Back to the summary');
  for (const _ of '123') await back();
  expect([state(), label()]).toEqual(['conflict ended 134', undefined]);
  await demonstration.rush.act();
  expect(state()).toBe('join asked 144');
});

test('a class that resumes at the summary sees the healed ring, and the rush returns there', async () => {
  const { ui, run, demonstration, state, back } = await opened('conflict');
  ui.teaching = { question: { id: 'conflict', phase: 'ended', isResumed: true } };
  ui.changed();
  await vi.waitFor(() => expect(demonstration.isBusy).toBe(false), 60_000);
  const summary = state();
  expect([summary, run.snap.ring.cuts, demonstration.isOnDetour]).toEqual([
    expect.stringMatching(/^conflict ended/),
    [],
    false,
  ]);
  await demonstration.rush.act();
  await back();
  expect(state()).toBe(summary);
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
  expect(plainText(ui.stories.story.title)).toBe('What if H is down?');
  await ui.stories.player.move(1);
  expect([state(), label(), run.kept, ui.teaching.question.answer]).toEqual([
    `write answered ${Math.round(now / 1000)} EF`,
    'Next question',
    kept,
    answer,
  ]);
});

test('a fault during a question is a what-if for the class, until the teacher returns', async () => {
  const { app, press, actions, go } = await opened('neighbour');
  expect(slideOf(app).isWhatIf).toBeUndefined();
  await actions.act(kill('A'));
  expect(slideOf(app).isWhatIf).toBe(true);
  await press('Back to question 2');
  expect(slideOf(app).isWhatIf).toBeUndefined();
  await go({ subject: { kind: 'six-nodes' } });
  expect(slideOf(app).isWhatIf).toBeUndefined();
});

test('Page Up returns from a run or a detour to the question, and from there to the previous answer', async () => {
  const { press, back, state, actions, ui } = await opened('neighbour');
  for (const leave of [() => press('Kill F too'), () => actions.act(kill('A'))]) {
    await leave();
    await back();
    expect(state()).toBe('neighbour asked 13 E');
  }
  // This is the sample of the stored format.
  expect(ui.teaching.question).toEqual({ id: 'neighbour', phase: 'asked', isRevisited: true });
  await back();
  expect(state()).toBe('kill answered 13 E');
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
  simulatedPort(next.app).startOver();
  await next.go({ view: '' });
  expect(next.state()).toBe('kill asked 3');
  expect((await next.enter({ demonstration: '', step: '10' })).app.ui.notice).toBe(
    'step: found 10, allowed 1 to 9',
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
