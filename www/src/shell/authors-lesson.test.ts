/** Outside the course, a reader's fault is part of the run, unless the scenario asks for detours. */

import { expect, test, vi } from 'vitest';
import { openLesson } from '../features/lessons/lesson.test-support';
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
