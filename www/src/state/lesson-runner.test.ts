/** A seeded property test of the lesson runner, on the real simulator. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Step } from './content/format';
import { LESSONS } from './content/lessons';
import type { ScenarioJson } from './content/scenarios';
import { openApp } from './test-engine';
import { clickOn } from './ways';

type TestApp = Awaited<ReturnType<typeof openApp>>;

const counter = (name: string, range: object) => ({ counter: { name, ...range } });
const crashed = counter('crashes', { at_least: 1 });
const written = counter('puts_acknowledged', { at_least: 1 });
const PUT = { put: { key: 'k', value: 'jam', via: 'A' } };

const prediction = {
  question: 'Does it succeed?',
  choices: [
    { text: 'Yes', when: written },
    { text: 'No', when: { not: written } },
  ],
  right: 'Right.',
  wrong: 'Wrong.',
};

/** Its goal omits an item of its checklist, and has a limit that the checklist omits. */
const TASK: Step = {
  say: 'Your turn.',
  from_ms: 3000,
  do: {
    task: 'Kill one node, and write.',
    hint: 'Click it.',
    solution: [
      { at_ms: 3100, crash: { node: 'B' } },
      { at_ms: 3200, ...PUT },
    ],
    progress: [
      { text: 'Kill', when: crashed },
      { text: 'Write', when: written },
    ],
  },
  until: { all: [written, counter('crashes', { at_most: 1 })] },
  try_again: 1,
};

const GUIDE: Step[] = [
  { say: 'Watch.', from_ms: 50, at_ms: 90 },
  { say: 'Predict.', at_ms: 500, ask: prediction },
  { say: 'Read.' },
  TASK,
  { say: 'Again.', with: { w: 3 }, at_ms: 500, ask: prediction },
  {
    say: 'Exam.',
    quiz: {
      question: 'Which?',
      choices: [
        { text: 'This', why: 'So.', right: true },
        { text: 'That', why: 'No.' },
      ],
    },
  },
];
const SCRIPT = [{ at_ms: 100, ...PUT }];
const SMALL = {
  version: 1,
  title: 'T',
  seed: 's',
  script: SCRIPT,
  until_ms: 600_000,
  guide: GUIDE,
};

/** Lets half a second pass, as the page's clock does. */
async function passTime({ playback, guide, run, session }: TestApp): Promise<void> {
  if (guide.phase !== 'task' && guide.phase !== 'playing') return;
  const to = Math.min(playback.limit, run.frame.now + 500);
  let isMet = false;
  while (!isMet && run.frame.now < to - 0.001) isMet = await playback.advance(to);
  if (isMet) await guide.reached();
  await session.pull();
}

async function reload(app: TestApp): Promise<TestApp> {
  const { kept: scenario, given, frame } = app.run;
  const reading = JSON.parse(JSON.stringify(app.guide.reading));
  app.session.stop();
  const next = await openApp();
  await next.actions.restore({ name: '', scenario, given, at_ms: frame.now, reading });
  return next;
}

const BUTTONS = ['back', 'skip', 'showSolution', 'again', 'tryFresh'] as const;

/** A button, or the index of an answer. */
const press = fc.oneof(
  { weight: 3, arbitrary: fc.constant('next' as const) },
  { weight: 5, arbitrary: fc.constantFrom(...BUTTONS) },
  { weight: 3, arbitrary: fc.integer({ min: -1, max: 2 }) },
);
const move = fc.oneof(
  { weight: 1, arbitrary: fc.constant({ reloads: true }) },
  { weight: 2, arbitrary: fc.constant({}) },
  {
    weight: 7,
    arbitrary: fc.record({
      // Up to four presses, without waiting in between.
      presses: fc.array(press, { minLength: 1, maxLength: 4 }),
      // In a task, this takes the place of the presses.
      command: fc.constantFrom(null, PUT, { crash: { node: 'B' } }, { crash: { node: 'C' } }),
    }),
  },
);
type Move = {
  reloads?: boolean;
  presses?: ('next' | (typeof BUTTONS)[number] | number)[];
  command?: object | null;
};

function expectSound({ guide, run, playback }: TestApp): void {
  const { phase, step, trace } = guide;
  expect(['asked', 'task', 'playing', 'over']).toContain(phase);
  expect(playback.goal !== null).toBe(phase === 'task' || phase === 'playing');
  expect(guide.attempt !== null).toBe(phase === 'task');
  // Only the task that is being repeated runs on another ring.
  const isRepeat = guide.isFresh && step?.try_again !== undefined;
  expect(JSON.parse(run.kept).seed === guide.scenario.seed).toBe(!isRepeat);
  if (phase === 'over' && step?.ask) expect(trace?.truth).not.toBeNull();
  if (!step?.do || !trace) return;
  const isSolved = phase === 'over' && trace.ending !== 'skipped';
  const hasCrash = run.snap?.faults.some((fault) => fault.from_ms >= trace.start_ms);
  if (isSolved && step.say === TASK.say) expect(hasCrash).toBe(true);
}

async function walk(scenario: ScenarioJson, moves: Move[]): Promise<void> {
  let app = await openApp();
  await app.guide.open(scenario);
  for (const { reloads, presses, command } of moves) {
    const { guide, actions } = app;
    if (reloads) app = await reload(app);
    else if (command && guide.phase === 'task') {
      await actions.act(command);
      await passTime(app);
    } else if (presses) {
      await Promise.all(
        presses.map((it) => (typeof it === 'number' ? guide.choose(it) : guide[it]())),
      );
    } else await passTime(app);
    expectSound(app);
  }
  // Wherever that led, a clicker reaches the end: a step takes at most three presses.
  const { guide } = app;
  const isAtEnd = () => guide.isLast && guide.phase === 'over';
  for (let left = 3 * guide.steps.length; left > 0 && !isAtEnd(); left--) await clickOn(app);
  expect(isAtEnd()).toBe(true);
  app.session.stop();
}

function checkWalks(scenario: ScenarioJson, numRuns: number): Promise<void> {
  const moves = fc.array(move, { maxLength: 100, size: 'max' });
  const property = fc.property(moves, (some) => walk(scenario, some));
  return fc.assert(property, { numRuns, seed: 2007 });
}

test('the runner never sticks, and a solved task is true of the run', { timeout: 120_000 }, () =>
  checkWalks(SMALL, 25),
);

test.each(LESSONS.filter(({ number }) => [2, 6].includes(number)))(
  'the runner never sticks in lesson $number',
  { timeout: 120_000 },
  ({ scenario }) => checkWalks(scenario, 2),
);

test.each([
  ['next', 'back', 'next'],
  ['back', 'next', 'again'],
] as const)('a repeat on a new ring does not outlast %s, %s and %s', async (...buttons) => {
  const app = await openApp();
  const solve = async () => {
    for (const command of [{ crash: { node: 'B' } }, PUT]) await app.actions.command(command);
    await passTime(app);
    expect(app.guide.phase).toBe('over');
  };
  await app.guide.open(
    { ...SMALL, guide: [{ say: 'Read.' }, TASK, { say: 'Watch.', at_ms: 9000 }] },
    1,
  );
  await solve();
  await app.guide.tryFresh();
  await solve();
  for (const button of buttons) {
    await app.guide[button]();
    expectSound(app);
  }
  expect(JSON.parse(app.run.kept).seed).toBe(SMALL.seed);
});

test('To the end never leaves the step, and a full queue keeps the run’s own event', async () => {
  const app = await openApp();
  await app.guide.open(SMALL);
  await Promise.all([app.guide.toEnd(), app.guide.toEnd()]);
  expect([app.guide.at, app.guide.phase]).toEqual([0, 'over']);
  await app.guide.again();
  const presses = Array.from({ length: 40 }, () => app.guide.start());
  await Promise.all([...presses, app.guide.reached()]);
  expect(app.guide.phase).toBe('over');
});

test('a task that has met its goal still waits for its checklist', async () => {
  const app = await openApp();
  await app.guide.open({ ...SMALL, guide: [TASK] });
  await app.actions.command(PUT);
  await passTime(app);
  expect(app.guide.phase).toBe('task');
  await app.actions.command({ crash: { node: 'B' } });
  await passTime(app);
  expect(app.guide.phase).toBe('over');
});

test('a goal that is reported late does not end a later step', async () => {
  const app = await openApp();
  const { guide } = app;
  await guide.open(SMALL);
  await Promise.all([guide.toEnd(), guide.next(), guide.choose(0), guide.reached()]);
  expect([guide.at, guide.phase]).toEqual([1, 'playing']);
});
