/** Tasks, quizzes and the clicker, on the real simulator. */

import { beforeEach, expect, test, vi } from 'vitest';
import { captionEvents } from './caption';
import type { Step } from './content/format';
import { LESSONS } from './content/lessons';
import { openApp } from './test-engine';
import { clickOn } from './ways';

const crashes = (at_least: number) => ({ counter: { name: 'crashes', at_least } });
const puts = (at_least: number) => ({ counter: { name: 'puts_acknowledged', at_least } });
const put = (key: string) => ({ put: { key, value: 'jam', via: 'A' } });

const TASK: Step = {
  say: 'Your turn.',
  look: { speed_ms: 100 },
  do: {
    task: 'Kill a node, then write.',
    hint: 'Click it.',
    solution: [
      { at_ms: 3000, crash: { node: 'B' } },
      { at_ms: 20_000, put: { as: 'solved', key: 'k', value: 'jam', via: 'A' } },
    ],
    progress: [
      { text: 'Kill', when: crashes(1) },
      { text: 'Write', when: puts(1) },
    ],
    feedback: [{ when: { not: crashes(1) }, say: 'No node is down.' }],
  },
  until: { all: [crashes(1), puts(1)] },
  try_again: 1,
};
const BARE: Step = { say: 'Write.', do: { task: 'Thrice.', hint: 'Send.' }, until: puts(3) };
const QUIZ: Step = {
  say: 'A question.',
  table: { columns: ['Clock'], rows: [{ cells: ['[A:1]'] }] },
  quiz: {
    question: 'Concurrent?',
    choices: [
      { text: 'No', why: 'Wrong.' },
      { text: 'Yes', why: 'Right.', right: true },
    ],
  },
};
const LAST: Step = { say: 'Recap.', recap: ['One.', 'Two.'], look: { speed_ms: 100 } };

let app: Awaited<ReturnType<typeof openApp>>;
beforeEach(async () => {
  app = await openApp();
});

const open = (guide: Step[], script = [{ at_ms: 100, ...put('first') }]) =>
  app.guide.open({ version: 1, title: 'T', seed: 's', script, until_ms: 100_000, guide });

/** Issues a command, lets a second pass, and waits for the guide to look at the result. */
async function act(command: object): Promise<void> {
  await app.actions.command(command);
  await app.playback.seek(app.run.frame.now + 1000);
  await new Promise((done) => setTimeout(done));
  await app.guide.attempt?.check();
}

const state = (name: string) => app.run.snap?.state.nodes[name]?.state;

test('an attempt ticks the checklist and gets feedback', async () => {
  await open([{ ...TASK, from_ms: 1000 }, LAST]);
  await act(put('k'));
  await vi.waitFor(() => expect(app.guide.attempt?.feedback).toBe('No node is down.'));
  expect(app.guide.trace?.ticked).toEqual([false, true]);
});

test('feedback on a mistake goes when a later command makes progress', async () => {
  const feedback = [{ when: crashes(1), say: 'No node had to die.' }];
  await open([{ ...BARE, do: { task: 'Thrice.', hint: 'Send.', feedback }, from_ms: 1000 }, LAST]);
  await act({ crash: { node: 'F' } });
  await vi.waitFor(() => expect(app.guide.attempt?.feedback).toBe('No node had to die.'));
  await act(put('k'));
  await vi.waitFor(() => expect(app.guide.trace?.ticked).toEqual([true, false, false]));
  await app.guide.attempt?.check();
  expect(app.guide.attempt?.feedback).toBe('');
});

test('a task without a checklist or feedback still reports progress', async () => {
  await open([{ ...BARE, from_ms: 1000 }, LAST]);
  await act(put('k'));
  await vi.waitFor(() => expect(app.guide.trace?.ticked).toEqual([true, false, false]));
  expect(app.guide.attempt?.feedback).toBe('');
  await act({ get: { key: 'k' } });
  await vi.waitFor(() => expect(app.guide.attempt?.feedback).toBe('The task is not solved yet.'));
});

test('Show me replaces a late and wrong attempt, and the reader can then retry', async () => {
  await open([{ ...TASK, from_ms: 1000 }, LAST]);
  await app.playback.seek(30_000);
  await act({ crash: { node: 'A' } });
  await app.guide.showSolution();
  await app.guide.next();
  expect([app.guide.phase, app.guide.trace?.ending]).toEqual(['over', 'shown']);
  expect([state('A'), state('B'), app.guide.isAgain]).toEqual(['up', 'crashed', false]);
  await app.guide.again();
  expect([app.guide.phase, app.run.frame.now, state('B')]).toEqual(['task', 1000, 'up']);
  expect(JSON.parse(app.run.kept).script).toHaveLength(1);
});

test('Skip leaves the run solved, because later steps may rely on that', async () => {
  await open([{ ...TASK, from_ms: 1000 }, LAST]);
  await app.guide.skip();
  expect([app.guide.at, state('B')]).toEqual([1, 'crashed']);
  expect(app.run.snap?.ops[0]).toMatchObject({ id: 'solved', outcome: 'ok' });
});

test('a solution that fails or cannot run never blocks, and is not called a solution', async () => {
  const by = (entry: object): Step => ({
    ...BARE,
    do: { task: 'Do.', hint: 'So.', solution: [{ at_ms: 50_000, ...entry }] },
  });
  await open([by({ crash: { node: 'Nobody' } }), { say: 'So.' }, LAST]);
  await expect(clickOn(app)).rejects.toThrow('Nobody');
  expect(app.guide.at).toBe(1);
  await open([by({ heal: {} }), LAST]);
  await clickOn(app);
  await clickOn(app);
  expect([app.guide.phase, app.guide.trace?.ending]).toEqual(['over', 'skipped']);
});

test('a clicker passes every kind of step, and a table gives the view back', async () => {
  await open([{ ...TASK, from_ms: 1000, look: { view: 'versions' } }, BARE, QUIZ, LAST]);
  const seen: string[] = [];
  while (!app.guide.isLast && seen.length < 10) {
    await clickOn(app);
    seen.push(`${app.guide.at} ${app.guide.phase} ${app.ui.view}`);
  }
  expect(seen).toEqual([
    ...['0 playing versions', '0 over versions', '1 task versions'],
    ...['2 asked table', '2 over table', '3 over versions'],
  ]);
  expect(app.guide.traces[2]).toMatchObject({ bet: -1, truth: 1 });
});

test('a list of tasks can be shown and skipped too', async () => {
  const { look, ...task } = TASK;
  await open([BARE, task, BARE], []);
  await app.guide.skip();
  await app.guide.showSolution();
  await app.guide.next();
  await app.session.pull();
  expect([app.guide.at, app.guide.phase, state('B')]).toEqual([2, 'task', 'crashed']);
  expect([0, 1].map((at) => app.guide.traces[at]?.ending)).toEqual(['skipped', 'shown']);
});

test('idle time is skipped up to just before the next event', async () => {
  const step = { say: 'Wait.', look: { speed_ms: 100 }, from_ms: 1000, at_ms: 30_000 };
  await open([step], [{ at_ms: 11_040, ...put('k') }]);
  await app.idle.skip();
  expect([app.run.frame.now, app.idle.skipped_ms]).toEqual([11_000, 10_000]);
  await app.idle.skip();
  expect(app.run.frame.now).toBe(11_000);
});

test('in a task, time is skipped only towards something that the reader waits for', async () => {
  const until = { suspects: { node: 'A', whom: 'B' } };
  await open([{ ...BARE, until, from_ms: 1000, look: { speed_ms: 100 } }]);
  await act({ crash: { node: 'C' } });
  await app.idle.skip();
  expect(app.idle.skipped_ms).toBe(0);
  await act({ crash: { node: 'B' } });
  await vi.waitFor(() => expect(app.guide.attempt?.dueAt).not.toBeNull());
  await app.idle.skip();
  expect(app.idle.skipped_ms).toBeGreaterThan(1000);
});

test('a caption tells only of the step’s own time and key', async () => {
  const script = [100, 1100, 1200].map((at_ms) => ({ at_ms, ...put(at_ms > 1100 ? 'x' : 'k') }));
  await open([{ say: 'Look.', look: { key: 'k' }, from_ms: 1000, at_ms: 2000 }], script);
  await app.guide.next();
  const events = captionEvents(app).filter(({ op }) => op);
  expect(new Set(events.map(({ op }) => op))).toEqual(new Set(['p2']));
});

test.each(LESSONS)(
  'a clicker passes lesson $number, and Show me solves it',
  async (lesson) => {
    const { guide } = app;
    await guide.open(lesson.scenario);
    while (!guide.isLast || guide.phase !== 'over') await clickOn(app);
    for (const [at, step] of guide.steps.entries()) {
      expect(guide.traces[at]?.ending).toBe(step.do && 'shown');
      expect(guide.traces[at]?.truth).not.toBe(-1);
    }
  },
  120_000,
);
