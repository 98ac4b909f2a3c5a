import { beforeEach, expect, test, vi } from 'vitest';
import type { Goal, Predicate, Step } from '../content/format';
import { minutesOf } from '../content/minutes';
import type { ScenarioJson } from '../content/scenarios';
import { screensOf } from '../content/screens';
import { Guide } from './guide';
import { CommandQueue } from './queue';
import type { Reading, Run } from './reading';
import { END, lineOf, toDo } from './todo';

/** A run in which a predicate `{ after: ms }` is so from that moment on. */
class FakeRun implements Run {
  at = 0;
  scenario: ScenarioJson = {};
  goal: Goal | null = null;
  isPlaying = false;
  loads = 0;
  shown: string[] = [];
  onReached: () => Promise<void> = async () => {};

  subject = () => ({ kind: 'own' }) as const;
  now = () => this.at;
  script = () => JSON.stringify(this.scenario);
  load = async (scenario: string) => {
    this.scenario = JSON.parse(scenario);
    this.at = 0;
    this.loads += 1;
  };
  seek = async (ms: number) => {
    this.at = ms;
  };
  play = () => {
    this.isPlaying = true;
  };
  pause = async () => {
    this.isPlaying = false;
  };
  finish = async () => {
    const { until, at_ms = 1e9 } = this.goal ?? {};
    this.at = Math.min(at_ms, (until as { after?: number } | undefined)?.after ?? 1e9);
    return true;
  };
  /** Plays to the goal, as the clock would. */
  reach = async () => {
    await this.finish();
    await this.onReached();
  };
  refine = () => {};
  aim = (goal: Goal | null) => {
    this.goal = goal;
  };
  /** Questions count from here. */
  begun = 0;
  begin = async () => {
    this.begun = this.at;
  };
  holds = async (all: readonly Predicate[]) =>
    all.map((one) => (one as { after: number }).after <= this.at);
  unknownNames = async () => [];
  foresee = async () => null;
  isWaiting = () => false;
  showTable = () => {};
  keep = vi.fn();
  keepAnswer() {}
  show = ({ key = '' }) => void this.shown.push(key);
  release = () => {};
  freshSeed = async () => 'teal-1';
  changed = () => {};
  tell = () => {};
  kept: Reading | null = null;
  recall = () => this.kept;
}

const ask = (...after: number[]) => ({
  question: 'When?',
  choices: after.map((ms) => ({ text: `${ms}`, when: { after: ms } })),
  right: 'Right.',
  wrong: 'Then.',
});
const STEPS: Step[] = [
  { say: 'Look.', look: { key: 'k', speed_ms: 5 }, from_ms: 100, at_ms: 200 },
  { say: 'Guess.', at_ms: 300, ask: ask(250, 900) },
  { say: 'Again.', with: { w: 3 }, at_ms: 50, ask: ask(10, 20) },
  { say: 'Do.', do: { task: 'Put.', hint: 'Send.' }, until: { after: 70 }, try_again: 1 },
  { say: 'Remember.' },
];
const LESSON = { title: 'A lesson', seed: 's', config: { n: 3 }, script: [], guide: STEPS };

let run: FakeRun;
let guide: Guide;
beforeEach(async () => {
  run = new FakeRun();
  guide = new Guide(run);
  run.onReached = () => guide.reached();
  await guide.open(LESSON);
});

/** On to the question of the second step. */
async function toQuestion(): Promise<void> {
  await guide.next();
  await guide.next();
}

test('a step goes to its moment, plays, and waits at its end for the reader', async () => {
  expect([run.at, guide.phase, run.isPlaying, run.shown]).toEqual([100, 'playing', true, ['k']]);
  await guide.next();
  expect([run.at, guide.phase, run.isPlaying, guide.at]).toEqual([200, 'over', false, 0]);
});

test('time stands still until a choice is made, which is then held against the run', async () => {
  await toQuestion();
  expect([guide.phase, run.isPlaying]).toEqual(['asked', false]);
  await guide.next();
  expect(guide.phase).toBe('asked');
  await guide.choose(1);
  expect(run.isPlaying).toBe(true);
  await guide.choose(0);
  await guide.next();
  expect([guide.trace?.bet, guide.trace?.truth, run.at]).toEqual([1, 0, 300]);
});

test('who goes back sees the answer, and cannot bet again', async () => {
  await toQuestion();
  await guide.choose(-1);
  await guide.next();
  await guide.back();
  expect([guide.at, guide.phase, run.at]).toEqual([0, 'over', 200]);
  await guide.next();
  expect([guide.phase, guide.trace?.bet]).toEqual(['over', -1]);
  await guide.choose(0);
  expect(guide.trace?.bet).toBe(-1);
});

test('where no answer or two are true, the step is offered as it was written', async () => {
  await toQuestion();
  await guide.next();
  await guide.choose(0);
  await guide.next();
  await guide.next();
  expect(run.scenario.config).toEqual({ n: 3, w: 3 });
  await guide.choose(0);
  await guide.next();
  expect(guide.trace?.truth).toBe(-1);
  await guide.again();
  expect([guide.phase, guide.trace?.bet, run.at]).toEqual(['asked', null, 0]);
});

async function toTask(): Promise<void> {
  await toQuestion();
  for (let i = 0; i < 2; i++) {
    await guide.choose(0);
    await guide.next();
    await guide.next();
  }
}

test('a task begins with the first act, and comes once more on a fresh ring', async () => {
  await toTask();
  expect([guide.phase, run.isPlaying]).toEqual(['task', false]);
  guide.acted();
  expect(run.isPlaying).toBe(true);
  await run.reach();
  expect([guide.phase, guide.isAgain]).toEqual(['over', true]);
  await guide.tryFresh();
  expect([guide.isFresh, run.scenario.seed, run.scenario.config]).toEqual([
    true,
    'teal-1',
    { n: 3, w: 3 },
  ]);
  guide.acted();
  await run.reach();
  expect(guide.isAgain).toBe(false);
  await guide.next();
  expect([guide.at, guide.isLast]).toEqual([4, true]);
  expect(run.keep).toHaveBeenLastCalledWith('A lesson', 5);
});

test('the hint comes when it is asked for, or after a while', async () => {
  vi.useFakeTimers();
  await toTask();
  vi.advanceTimersByTime(19_000);
  guide.acted();
  vi.advanceTimersByTime(19_000);
  expect(guide.attempt?.isHinted).toBe(false);
  vi.advanceTimersByTime(2_000);
  expect(guide.attempt?.isHinted).toBe(true);
  vi.useRealTimers();
});

test('another ring, or another scenario, leaves the guide, and one way leads back', async () => {
  await toQuestion();
  await guide.opened({ ...LESSON, seed: 'other' });
  expect([guide.isOpen, guide.left?.at]).toEqual([false, 1]);
  await guide.comeBack();
  expect([guide.isOpen, guide.at]).toEqual([true, 1]);
  await guide.opened({ title: 'Another' });
  expect([guide.isOpen, guide.left?.at]).toEqual([false, 1]);
});

test('a list of tasks ticks itself, and unticks with a step back in time', async () => {
  const task = (after: number) => ({
    say: 'So.',
    do: { task: 'Do.', hint: 'Thus.' },
    until: { after },
  });
  await guide.opened({ title: 'A tour', guide: [task(10), task(20), task(30)] });
  run.play();
  await run.reach();
  await run.reach();
  expect([guide.at, run.isPlaying]).toEqual([2, true]);
  run.at = 15;
  guide.moved();
  await vi.waitFor(() => expect(guide.phase).toBe('task'));
  expect(guide.at).toBe(1);
});

test('a link leads into the middle, and the rest is done', async () => {
  const task = { say: 'So.', do: { task: 'Do.', hint: 'Thus.' }, until: { after: 10 } };
  await guide.opened({ title: 'A tour', guide: [task, task, task] });
  await guide.arrive(2);
  expect([guide.at, guide.phase]).toEqual([2, 'task']);
  guide.moved();
  expect(guide.at).toBe(2);
  await guide.arrive(7);
  expect(guide.at).toBe(2);
});

/** The same tab, loaded again: another guide, and the run as it was. */
async function reload(): Promise<void> {
  const reading = JSON.parse(JSON.stringify(guide.reading)) as Reading;
  const [before, { at, scenario }] = [run, run];
  run = new FakeRun();
  Object.assign(run, { at, scenario, kept: reading, loads: before.loads });
  guide = new Guide(run);
  run.onReached = () => guide.reached();
  await guide.opened(scenario);
  run.kept = null;
}

test('a page that is loaded again goes on at the same step, with the same answers', async () => {
  await toQuestion();
  await reload();
  expect([guide.at, guide.phase, run.isPlaying]).toEqual([1, 'asked', false]);
  await guide.choose(1);
  await reload();
  expect([guide.phase, run.isPlaying, guide.trace?.bet]).toEqual(['playing', true, 1]);
  await guide.next();
  await reload();
  expect([guide.phase, guide.trace?.truth, run.at]).toEqual(['over', 0, 300]);
  await guide.back();
  expect([guide.at, guide.phase, run.at]).toEqual([0, 'over', 200]);
});

test('after a reload a task that is half done counts from its beginning', async () => {
  await toTask();
  guide.acted();
  run.at = 60;
  await reload();
  expect([guide.at, guide.phase, run.begun, run.at]).toEqual([3, 'task', 50, 60]);
  await run.reach();
  expect([guide.phase, guide.isAgain]).toEqual(['over', true]);
});

test('a lesson takes as long as its words, its runs and its tasks', () => {
  expect(minutesOf(STEPS)).toBe(3);
  expect(minutesOf([{ say: 'Short.' }])).toBe(1);
});

const TASK: Step = { say: 'So.', do: { task: 'Do.', hint: 'Thus.' }, until: { after: 10 } };
const taskUntil = (after: number, more = {}): Step => ({
  ...TASK,
  do: { task: `Do ${after}.`, hint: 'Thus.', ...more },
  until: { after },
});
/** A guide that sets no time and no speed would be a list. */
const LAST: Step = { say: 'Done.', look: { key: 'last', speed_ms: 5 } };
const lessonOf = (...steps: Step[]) => ({ title: 'L', guide: [...steps, LAST] });

test('an offered lesson waits at the step of its link, and begins there', async () => {
  await guide.opened(LESSON);
  for (const at of [1, 0, STEPS.length]) await guide.arrive(at);
  expect([guide.phase, guide.at, guide.isLesson, guide.reading]).toEqual(['ready', 1, false, null]);
  expect([lineOf(guide), guide.left, guide.shownRun]).toEqual(['A lesson', null, undefined]);
  await guide.start();
  expect([guide.phase, guide.isLesson, lineOf(guide)]).toEqual(['asked', true, 'When?']);
  await guide.choose(2);
  expect(guide.phase).toBe('asked');
});

test('closing gives the run back, and remembers the step even if it is done twice', async () => {
  await guide.open(LESSON, 99);
  guide.present(true);
  expect(guide.reading?.isPresented).toBe(true);
  const showTable = vi.spyOn(run, 'showTable');
  let isDrawn = true;
  run.changed = () => {
    isDrawn = guide.isOpen;
  };
  guide.close();
  expect(guide.isOpen).toBe(false);
  await guide.opened({});
  expect(isDrawn).toBe(false);
  expect([guide.isLesson, guide.isPresented, guide.reading]).toEqual([false, false, null]);
  expect([guide.left?.at, showTable.mock.lastCall]).toEqual([4, [false]]);
});

test('a scenario that does not load leaves the guide closed, and nothing to return to', async () => {
  vi.spyOn(run, 'load').mockRejectedValueOnce(new Error('invalid'));
  await expect(guide.open(LESSON)).rejects.toThrow('invalid');
  await guide.comeBack();
  expect(guide.phase).toBe('closed');
});

test('a command starts the clock at the start of a task and after it, and nowhere else', async () => {
  const plays = () => {
    run.isPlaying = false;
    guide.acted();
    return run.isPlaying;
  };
  await guide.open(lessonOf(TASK));
  expect([lineOf(guide), plays(), plays()]).toEqual(['Do.', true, false]);
  const tell = vi.spyOn(run, 'tell');
  await run.reach();
  expect([lineOf(guide), plays(), guide.canShow]).toEqual(['So.', true, false]);
  await guide.next();
  expect([plays(), tell.mock.calls.length]).toEqual([false, 1]);
  await guide.opened({ title: 'A tour', guide: [TASK] });
  expect(plays()).toBe(false);
});

test.each([
  [{ until: { after: 90 } }, 40],
  [{ at_ms: 90 }, 10],
])('after the reader has run on to 40 ms, a step with %j starts at %i', async (end, start) => {
  await guide.open(lessonOf(TASK, { say: '', ...end }));
  await run.reach();
  run.at = 40;
  guide.moved();
  await guide.next();
  expect([guide.trace?.start_ms, guide.shownRun]).toEqual([start, guide.trace]);
  let drawnStep = 1;
  run.changed = () => {
    drawnStep = guide.at;
  };
  await guide.toEnd();
  await guide.next();
  expect([guide.at, drawnStep, guide.shownRun]).toEqual([2, 2, guide.traces[1]]);
  await guide.back();
  await guide.back();
  expect(guide.shownRun).toBe(guide.traces[0]);
});

test('progress counts a task, and the last step, only when they are over', async () => {
  const begin = vi.spyOn(run, 'begin');
  await guide.open({ title: 'L', guide: [TASK, { say: '', at_ms: 90 }] });
  expect(begin).toHaveBeenLastCalledWith(true);
  expect(run.keep).not.toHaveBeenCalledWith('L', 1);
  await run.reach();
  await guide.next();
  expect(run.keep).toHaveBeenLastCalledWith('L', 1);
  await guide.next();
  expect(run.keep).toHaveBeenLastCalledWith('L', 2);
});

test('a question hides its key until the answer, and a restart keeps the prediction', async () => {
  const choices = [5, 900].map((after) => ({ text: '', when: { after, key: `at ${after}` } }));
  const question = { ...ask(), choices, look: { key: 'before' } };
  await guide.open(lessonOf({ say: '', at_ms: 10, look: {}, ask: question }));
  run.shown = [];
  await guide.again();
  await guide.choose(1);
  await guide.next();
  await guide.next();
  await guide.back();
  expect(run.shown).toEqual(['before', '', 'at 5', 'last', '', 'at 5']);
  await guide.again();
  expect([guide.phase, guide.trace?.bet]).toEqual(['playing', 1]);
});

test('Back shows a finished step’s own run, and restarts a step that was left open', async () => {
  await guide.open(lessonOf({ say: '' }, TASK));
  await guide.next();
  const { attempt } = guide;
  const stop = attempt && vi.spyOn(attempt, 'stop');
  run.scenario = { ...run.scenario, script: [{ at_ms: 1 }] };
  await guide.back();
  expect([run.scenario.script, guide.attempt, stop?.mock.calls]).toEqual([undefined, null, [[]]]);
  await guide.next();
  expect(guide.phase).toBe('task');
});

test.each([1, 2, 3])(
  '%i repeats on new rings are offered, and end with the step',
  async (count) => {
    await guide.open({ ...lessonOf({ ...TASK, try_again: count }), seed: 's' });
    expect(guide.isAgain).toBe(false);
    await run.reach();
    for (let i = 0; i < count; i++) {
      expect(guide.isAgain).toBe(true);
      await guide.tryFresh();
      await reload();
      await run.reach();
    }
    const { seed } = run.scenario;
    await guide.tryFresh();
    expect([guide.isAgain, run.scenario.seed]).toEqual([false, seed]);
    expect(seed).toMatch(/^teal-/);
    await guide.next();
    await guide.back();
    expect([run.scenario.seed, guide.isFresh, guide.isAgain]).toEqual(['s', false, false]);
  },
);

test('a checklist is complete exactly when its task is solved', async () => {
  const progress = [1, 2].map((after) => ({ text: `${after}`, when: { after } }));
  const ticks = () => guide.checklist.map(({ isDone }) => Number(isDone)).join('');
  await guide.open(lessonOf(taskUntil(10, { progress })));
  const seen = [ticks()];
  for (const ticked of [
    [false, true],
    [true, true],
  ]) {
    Object.assign(guide.trace ?? {}, { ticked });
    seen.push(ticks());
  }
  await guide.again();
  await run.reach();
  seen.push(ticks());
  await guide.again();
  await guide.skip();
  await guide.back();
  expect([...seen, ticks()]).toEqual(['00', '01', '10', '11', '00']);
});

test('a reload keeps whether the hint is shown, and whether the reader has acted', async () => {
  const flags = async () => {
    await reload();
    return [guide.attempt?.isHinted, guide.attempt?.hasActed];
  };
  await guide.open(lessonOf(TASK));
  expect(await flags()).toEqual([false, false]);
  guide.attempt?.hint();
  expect(await flags()).toEqual([true, false]);
  guide.acted();
  expect(await flags()).toEqual([true, true]);
});

test('after a reload, a step that plays counts from its start, and one being entered begins', async () => {
  run.at = 150;
  await reload();
  expect([guide.phase, run.begun, run.at]).toEqual(['playing', 100, 150]);
  await guide.opened(LESSON, { ...(guide.reading as Reading), phase: 'entering' });
  expect([guide.phase, run.at]).toEqual(['playing', 100]);
});

test('a list says what is next, and reopens only the tasks that ended later', async () => {
  const tasks = [10, 20].map((after) => taskUntil(after));
  expect(toDo(guide)).toEqual({ texts: [expect.stringMatching('Click a node')], half: '' });
  await guide.opened({ title: 'A tour', guide: tasks });
  expect(toDo(guide)).toEqual({ texts: ['Do 10.', 'Do 20.'], half: '' });
  const lineAt = async (ms: number) => {
    run.at = ms;
    guide.moved();
    await guide.start();
    return lineOf(guide);
  };
  await run.reach();
  await run.reach();
  expect([await lineAt(20), await lineAt(10), toDo(guide).half]).toEqual([END, 'Do 20.', 'Do 20.']);
  expect(await lineAt(9)).toBe('Do 10.');
});

test('Show me in a list does not reopen a task that the reader finished later', async () => {
  const tasks = [taskUntil(50), taskUntil(90, { solution: [{ at_ms: 21 }] })];
  await guide.opened({ title: 'A tour', guide: tasks });
  await run.reach();
  await guide.showSolution();
  guide.moved();
  await guide.start();
  expect([guide.at, guide.phase, run.at]).toEqual([1, 'playing', 20]);
});

test('a step with other settings keeps the reader’s commands, unless they do not fit', async () => {
  for (const fits of [true, false]) {
    await guide.open(lessonOf({ say: '' }, { say: '', with: { w: 3 } }));
    run.scenario = { ...run.scenario, script: [] };
    if (!fits) vi.spyOn(run, 'load').mockRejectedValueOnce(new Error('no such node'));
    await guide.next();
    expect([run.scenario.config, run.scenario.script]).toEqual([{ w: 3 }, fits ? [] : undefined]);
  }
});

test('16 commands and 16 more events may wait, and clearing drops them all', async () => {
  for (const isCleared of [false, true]) {
    const [queue, work] = [new CommandQueue(), vi.fn()];
    const pushed = [false, true].flatMap((isEvent) =>
      Array.from({ length: 20 }, (_, i) =>
        queue.push(() => work(isEvent, i), isEvent || undefined),
      ),
    );
    if (isCleared) queue.clear();
    await Promise.all(pushed);
    expect(work).toHaveBeenCalledTimes(isCleared ? 1 : 33);
    expect(work.mock.calls.at(-1)).toEqual(isCleared ? [false, 0] : [true, 15]);
  }
});

test('a lesson that is still loading shows no screen but its first', async () => {
  const drawn: number[] = [];
  run.load = async () => void drawn.push(guide.screen);
  const step = { say: 'Third.', before: [{ say: 'First.' }, { say: 'Second.' }] };
  await guide.open(lessonOf(step), 0, screensOf);
  expect([...drawn, guide.screen]).toEqual([-2, -2]);
});
