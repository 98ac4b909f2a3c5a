/** Outside the course, a reader's fault is part of the run, unless the scenario asks for detours. */

import { expect, test, vi } from 'vitest';
import { unknownTerms } from '../features/editor/unknown-terms';
import { openLesson } from '../features/lessons/lesson.test-support';
import { verdictOf } from '../state/content/format';
import { LESSONS } from '../state/content/lessons';
import { startOfGuide, writeRun } from '../state/share';
import { openApp } from '../state/test-engine';
import { face } from './face';
import { openTab } from './navigation/tab.test-support';

vi.stubGlobal('dynamoAnimations', 'hold');

const KILL_C = { crash: { node: 'C' } };
/** Its second step relies on the reader's kill in the first. */
const LESSON = {
  version: 1,
  title: 'Hints: who takes the write?',
  seed: 'teal-15941',
  config: { nodes: 6, partitioning: { strategy: 1, tokens_per_node: 1 } },
  until_ms: 120_000,
  script: [{ at_ms: 70_000, put: { key: 'cart:ann', value: 'eggs', via: 'A' } }],
  guide: [
    { say: 'Kill C.', from_ms: 0, until: { counter: { name: 'crashes', at_least: 1 } } },
    {
      say: 'C is down, and Ann adds eggs.',
      from_ms: 69_990,
      at_ms: 70_500,
      ask: {
        question: 'Does a fallback node store a hint?',
        choices: [
          { text: 'Yes.', when: { hints: { for: 'C', count: 1 } } },
          { text: 'No.', when: { hints: { count: 0 } } },
        ],
        right: 'Right.',
        wrong: 'Wrong.',
      },
    },
  ],
};

async function killedIn(scenario: object) {
  const app = await openApp();
  await face(() => app).load(scenario);
  await app.guide.start();
  await app.actions.act(KILL_C);
  return app;
}

test('the next step of an author’s lesson builds on the reader’s kill', async () => {
  const { guide } = await killedIn(LESSON);
  await guide.toEnd();
  await guide.next();
  await guide.choose(0);
  await guide.toEnd();
  expect([guide.at, guide.trace?.truth]).toEqual([1, 0]);
});

test('with `detours`, the kill is undone', async () => {
  const { guide, run } = await killedIn({ ...LESSON, detours: true });
  await guide.detour?.end();
  expect(run.snap?.state.nodes.C?.state).toBe('up');
});

test('in an example, a script sees the reader’s kill, and runs on with it', async () => {
  const { app, go } = await openTab();
  await go({ subject: { kind: 'scenario', id: 'slow-node' } });
  await app.guide.start();
  expect(app.guide.isLesson).toBe(true);
  await app.actions.act(KILL_C);
  const playground = face(() => app);
  expect(JSON.parse(await playground.scenario()).script.at(-1)).toMatchObject(KILL_C);
  await playground.run();
  expect((await playground.state()).nodes.C?.state).toBe('crashed');
});

test('an embedded lesson of the course keeps its detours', async () => {
  const { ui, guide, actions } = await openLesson(1, 2);
  Object.assign(ui, { isWhole: false });
  await actions.act(KILL_C);
  expect(guide.detour).not.toBeNull();
});

const QUIZ = {
  question: 'Which nodes take a write?',
  choices: [
    { text: 'Dead ones', why: 'They cannot answer.' },
    { text: 'Healthy ones', why: 'They answer.', right: true },
  ],
};
const TASK = {
  say: 'Break something.',
  until: { counter: { name: 'crashes', at_least: 1 } },
  do: { task: 'Kill C.', hint: 'Click it.' },
};

async function untimed(guide: object[]) {
  const app = await openApp();
  await face(() => app).load({ ...LESSON, guide });
  await app.guide.start();
  return app;
}

test.each([
  ['only quizzes', [1, 2].map((part) => ({ say: `Part ${part}.`, quiz: QUIZ }))],
  ['a quiz and a task', [{ say: 'First think.', quiz: QUIZ }, TASK]],
  ['a prediction', [{ say: 'Guess.', until: { hints: { count: 0 } }, ask: LESSON.guide[1]?.ask }]],
])('a guide without times that has %s asks its question', async (_, steps) => {
  const { guide } = await untimed(steps);
  expect([guide.isLesson, guide.phase]).toEqual([true, 'asked']);
  await guide.choose(1);
  await guide.toEnd();
  expect([guide.phase, guide.trace?.bet]).toEqual(['over', 1]);
  await guide.next();
  expect(guide.at).toBe(steps.length - 1);
});

test('a guide that has only tasks stays a list', async () => {
  const { guide } = await untimed([TASK, TASK]);
  expect([guide.isList, guide.isLesson, guide.phase]).toEqual([true, false, 'task']);
});

/** Its question names the request `ann-eggs`. */
function lessonWithRequest(name: string) {
  const succeeds = { outcome: { op: 'ann-eggs', is: 'ok' } };
  const choices = [
    { text: 'It fails.', when: { not: succeeds } },
    { text: 'It succeeds.', when: succeeds },
  ];
  const ask = { question: 'What happens?', choices, right: 'Right.', wrong: 'Wrong.' };
  return {
    ...LESSON,
    script: [{ at_ms: 100, put: { as: name, key: 'cart:ann', value: 'eggs' } }],
    guide: [{ say: 'Ann adds eggs.', before: [{ say: 'Welcome.' }], at_ms: 500, ask }],
  };
}

test.each([
  ['ann-eggs', 1, /^Right/],
  ['renamed', -1, /^This lesson has an error/],
])('a link to a lesson whose request is %s opens it at its start', async (name, truth, verdict) => {
  const { app, go } = await openTab();
  const link = await writeRun(startOfGuide(lessonWithRequest(name)));
  await go({ subject: { kind: 'scenario', id: link } });
  const { guide } = app;
  expect([guide.shown?.say, guide.phase, app.ui.notice]).toEqual(['Welcome.', 'asked', '']);
  await guide.next();
  await guide.choose(1);
  await guide.toEnd();
  expect(guide.trace?.truth).toBe(truth);
  expect(verdictOf(guide.step, guide.trace)).toMatch(verdict);
});

test('each unknown request, node and term is found at its place in the text', async () => {
  const { session } = await openApp();
  const lesson = lessonWithRequest('renamed');
  Object.assign(lesson.guide[0], { say: '🛒 [[replica]], [[quorom|x]].', look: { node: 'Q' } });
  const text = JSON.stringify(lesson, null, 2);
  const { unknown } = await session.ask('check', { text });
  const places = [...unknown, ...unknownTerms(lesson, text)].map(({ place }) => place);
  expect(places.map(([from, to]) => text.slice(from, to)).sort()).toEqual([
    '"Q"',
    '"ann-eggs"',
    '"ann-eggs"',
    '[[quorom|x]]',
  ]);
});

test('the course names nothing unknown', async () => {
  const { session } = await openApp();
  for (const { scenario } of LESSONS) {
    const text = JSON.stringify(scenario);
    const { unknown } = await session.ask('check', { text });
    expect([...unknown, ...unknownTerms(scenario, text)]).toEqual([]);
  }
});
