/** A task apart from the runner: its checklist, its feedback, and the run that shows its solution. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Predicate, Step } from '../content/format';
import { Attempt } from './attempt';
import { checklistOf, limitsOf } from './conditions';
import type { Trace } from './reading';
import { demonstrationOf } from './solution';
import { goalOf, revealedBy, SIGHT_MS } from './step';

const counter = (name: string, range: object) => ({ counter: { name, ...range } });
const task = (until?: object, more: object = {}) =>
  ({ say: '', do: { task: '', hint: '', ...more }, until }) as Step;
const [X, Y, GOAL, WRONG] = [{ x: 1 }, { y: 1 }, { goal: 1 }, { wrong: 1 }];
const LIMIT = counter('crashes', { at_most: 1 });
const progress = [X, Y].map((when) => ({ text: '', when }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

test('without a checklist, each part of the goal and each count up to six is an item', () => {
  const items = (until?: object) => checklistOf(task(until)).map(({ when }) => when);
  const counts = (to: number) =>
    Array.from({ length: to }, (_, i) => counter('c', { at_least: i + 1 }));
  expect(items({ all: [X, { all: [Y, LIMIT] }] })).toEqual([X, Y]);
  expect(items(counter('c', { equals: 2 }))).toEqual(counts(2));
  expect(items(counter('c', { at_least: 6 }))).toEqual(counts(6));
  for (const single of [X, counter('c', { at_least: 7 }), undefined]) {
    expect(items(single)).toEqual([]);
  }
});

test('a limit has the author’s feedback only if that is about exceeding this very limit', () => {
  const until = { all: [X, LIMIT, counter('other', { equals: 2 })] };
  const limits = (...whens: object[]) =>
    limitsOf(task(until, { feedback: whens.map((when) => ({ when, say: 'Own.' })) }));
  const others = [X, counter('crashes', { at_least: 1 }), counter('forwards', { at_least: 2 })];
  expect(limits(...others)).toEqual([
    { when: LIMIT, say: 'Too many nodes have crashed. Choose “Restart step”.' },
    { when: counter('other', { at_most: 2 }), say: expect.stringMatching(/^More has happened/) },
  ]);
  expect(limits(counter('crashes', { at_least: 2 }))[0]?.say).toBe('Own.');
  expect(limitsOf({ say: '', until } as Step)).toHaveLength(2);
});

/** `after` lets 10 ms pass, makes these predicates the true ones, and checks the attempt. */
function attemptAt(step: Step, isQuiet = false) {
  const state = { now: 0, truths: [] as string[], dueAt: null as number | null, isWaiting: false };
  const run = {
    holds: vi.fn(async (all: readonly Predicate[]) =>
      all.map((one) => state.truths.includes(JSON.stringify(one))),
    ),
    foresee: vi.fn(async (_: Predicate) => state.dueAt),
    isWaiting: () => state.isWaiting,
    now: () => state.now,
    refine: vi.fn(),
    changed: vi.fn(),
  };
  const trace = {} as Trace;
  const attempt = new Attempt(run, step, trace, isQuiet);
  const after = async (...truths: object[]) => {
    Object.assign(state, { now: state.now + 10, truths: truths.map((it) => JSON.stringify(it)) });
    await attempt.check();
    return attempt.message;
  };
  return { attempt, state, run, trace, after };
}

const NOT_YET = 'The task is not solved yet.';

test('an author’s item stays ticked and leaves the goal, and a derived one follows the run', async () => {
  for (const [step, ticked, goal] of [
    [task(GOAL, { progress }), [true, false], { all: [GOAL, Y] }],
    [task({ all: [X, Y] }), [false, false], { all: [X, Y] }],
  ] as const) {
    const { attempt, trace, run, after } = attemptAt(step);
    await after(Y);
    expect(trace.ticked, 'nothing counts before the first command').toBeUndefined();
    attempt.acted();
    await after(X);
    await after();
    expect([trace.ticked, run.refine.mock.lastCall]).toEqual([ticked, [goal]]);
  }
});

test('a command that achieves nothing gets feedback, once its effects are over', async () => {
  const feedback = [{ when: WRONG, say: 'Not that.' }];
  const { attempt, state, run, after } = attemptAt(
    task({ all: [GOAL, LIMIT] }, { progress, feedback }),
  );
  state.truths = [JSON.stringify(LIMIT)];
  attempt.acted();
  await attempt.check();
  expect(attempt.message, 'no time has passed').toBe('');
  state.isWaiting = true;
  expect(await after(LIMIT)).toBe('');
  state.isWaiting = false;
  run.changed.mockClear();
  expect([await after(LIMIT), await after(LIMIT)]).toEqual([NOT_YET, NOT_YET]);
  expect(run.changed).toHaveBeenCalledOnce();
  expect([await after(LIMIT, WRONG), await after(LIMIT, X)]).toEqual(['Not that.', '']);
  attempt.acted();
  expect(await after(LIMIT), 'the tick belongs to the previous command').toBe(NOT_YET);
  expect([await after(), attempt.feedback]).toEqual([expect.stringMatching('crashed'), '']);
});

test('there is no feedback while an item will complete by itself', async () => {
  const { attempt, state, run, after } = attemptAt(task(GOAL, { progress }));
  attempt.acted();
  await after(X);
  state.dueAt = 40;
  attempt.acted();
  expect(await after()).toBe('');
  expect(run.foresee).toHaveBeenLastCalledWith({ any: [{ all: [GOAL, Y] }, Y] });
  state.dueAt = null;
  expect([await after(), await after()]).toEqual(['', NOT_YET]);
});

test('the hint appears after 20 seconds, also without any command', () => {
  const { attempt } = attemptAt(task(GOAL));
  vi.advanceTimersByTime(20_000);
  expect(attempt.isHinted).toBe(true);
});

test('in a list, only the author’s feedback appears, and no hint', async () => {
  const feedback = [{ when: WRONG, say: 'Not that.' }];
  const { attempt, after } = attemptAt(task(LIMIT, { feedback }), true);
  attempt.acted();
  expect([await after(), await after(WRONG)]).toEqual(['', 'Not that.']);
  vi.advanceTimersByTime(60_000);
  expect(attempt.isHinted).toBe(false);
});

test('a check is repeated for a command that arrives during it, and dropped after a stop', async () => {
  const { attempt, state, run, trace, after } = attemptAt(task(GOAL, { progress }));
  attempt.acted();
  run.foresee.mockImplementationOnce(async () => {
    attempt.acted();
    state.dueAt = 99;
    return null;
  });
  await Promise.all([after(), after()]);
  expect([attempt.dueAt, run.holds.mock.calls.length]).toEqual([99, 2]);
  const checking = after(X);
  attempt.stop();
  await checking;
  expect([trace.ticked, vi.getTimerCount()]).toEqual([[false, false], 0]);
});

const solved = (...times: number[]) => task(GOAL, { solution: times.map((at_ms) => ({ at_ms })) });

test('a demonstration has the script, and each solution up to its own once', () => {
  const steps = [solved(20, 30), { say: '' }, solved(50), solved(70)];
  const shown = demonstrationOf({ script: [{ at_ms: 10 }, { at_ms: 20 }] }, steps, 2, 0);
  const times = (scenario: string) => scenario.match(/\d+/g)?.join();
  expect([times(shown.before), times(shown.solved)]).toEqual(['10,20,30', '10,20,30,50']);
});

test.each([
  ['where the reader began', [solved(20, 30), solved(50, 60)], 40, 40],
  ['after the earlier solutions', [solved(10, 20, 30), solved(50)], 0, 31],
  ['before its own', [solved(30), solved(50, 60)], 90, 49],
  ['at 0 without earlier solutions', [{ say: '' }, solved(50)], 0, 0],
  ['at 0 for a solution at 0', [{ say: '' }, solved(0)], 5, 0],
  ['at 0 in a run with other settings', [solved(30), { ...solved(50), with: {} }], 0, 0],
  ['at the step’s own time', [solved(30), { ...solved(50), from_ms: 35 }], 40, 35],
])('a demonstration starts %s', (_, steps, start, expected) => {
  expect(demonstrationOf({}, steps, 1, start).start_ms).toBe(expected);
});

test('a step stops at its own time, or a minute after now or after its solution', () => {
  const steps = [
    { at_ms: 5 },
    { at_ms: 5, until: X },
    { until: X },
    { ...solved(9, 10, 90), at_ms: 5 },
  ];
  expect(steps.map((step) => goalOf(step as Step, 20).at_ms)).toEqual([
    5,
    5,
    20 + SIGHT_MS,
    90 + SIGHT_MS,
  ]);
});

test('an answer reveals its key, unless the step shows something else', () => {
  const ask = { choices: [{ when: { stores: { key: 'k' } } }, { when: X }] };
  const revealed = (look: object | undefined, truth: number) =>
    revealedBy({ look, ask } as unknown as Step, truth);
  expect([revealed({ view: 'ring' }, 0), revealed(undefined, 0)]).toEqual([
    { view: 'ring', key: 'k' },
    { key: 'k' },
  ]);
  for (const truth of [1, -1]) expect(revealed({}, truth)).toBe(null);
  for (const part of ['key', 'node', 'op']) expect(revealed({ [part]: 'x' }, 0)).toBe(null);
});
