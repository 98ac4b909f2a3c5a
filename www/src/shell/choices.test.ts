/** The choices of all built-in questions: they give no answer away, and stored votes still fit them. */

import { readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { mergeProgress, readProgress } from '../../shared/practice/progress';
import { type Poll, Polls } from '../features/classroom/polls';
import { loadProgress, storeProgress } from '../features/practice/storage';
import { QUESTIONS } from '../features/shop/questions';
import { withAsk } from '../state/content/format';
import { LECTURE, LESSONS } from '../state/content/lessons';
import type { ScenarioJson } from '../state/content/scenarios';
import { screensOf } from '../state/content/screens';
import { lessonToContinue, progressOf, questionsOf } from '../state/guide/progress';
import { type Ballot, QUESTION_IDS } from '../state/teaching';

interface Question extends Ballot {
  source: 'lessons' | 'scenarios' | 'demonstration';
  kind: 'prediction' | 'quiz' | 'exam';
  correct: number;
}

const read = (path: string): string =>
  readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

const guides = import.meta.glob<ScenarioJson>('../../content/{lessons,scenarios}/*.json', {
  eager: true,
  import: 'default',
});

/** The Rust tests check the solution files against the runs. */
const ofGuides = Object.entries(guides).flatMap(([path, { title = '', guide = [] }]) => {
  const [source, file] = path.split('/').slice(-2);
  return guide.map(withAsk).flatMap(({ say, ask, quiz }, at): Question | [] => {
    if (!ask) return [];
    const correct = quiz
      ? quiz.choices.findIndex(({ right }) => right)
      : JSON.parse(read(`tests/fixtures/solutions/${file}`)).answers[at + 1] - 1;
    const kind = quiz ? (say.startsWith('Exam') ? 'exam' : 'quiz') : 'prediction';
    const choices = ask.choices.map(({ text }) => text);
    return { source, kind, lesson: title, step: at + 1, question: ask.question, choices, correct };
  });
});

/** A browser test checks the teacher's notes against the run. */
const NOTED = [...read('docs/getting-started/demonstration.md').matchAll(/Answer: ([^.]+)\./g)];
const ofDemonstration = QUESTIONS.map(
  ({ id, text, choices }, at): Question => ({
    source: 'demonstration',
    kind: 'prediction',
    lesson: 'Demonstration',
    step: QUESTION_IDS.indexOf(id) + 1,
    question: text,
    choices,
    correct: choices.indexOf(NOTED[at]?.[1]),
  }),
);

const ALL = [...ofGuides, ...ofDemonstration];
const nameOf = ({ lesson, step }: Ballot): string => `${lesson.split(':')[0]}, step ${step}`;
const sum = (numbers: number[]): number => numbers.reduce((total, one) => total + one, 0);

/** Returns the indices of the choices among which a blind guesser picks at random. */
type Rule = (choices: string[]) => number[];

const matching = (choices: string[], holds: (text: string, at: number) => boolean): number[] =>
  choices.flatMap((text, at) => (holds(text, at) ? at : []));
const position =
  (number: number): Rule =>
  (choices) =>
    matching(choices, (_, at) => at + 1 === number);
const byLength =
  (pick: typeof Math.max): Rule =>
  (choices) =>
    matching(choices, (text) => text.length === pick(...choices.map(({ length }) => length)));

const RULES: Record<string, Rule> = {
  first: position(1),
  second: position(2),
  third: position(3),
  fourth: position(4),
  last: (choices) => [choices.length - 1],
  longest: byLength(Math.max),
  shortest: byLength(Math.min),
};

/** Counts only the questions to which the rule applies. */
function score(rule: Rule, questions: Question[]): { right: number; chance: number } {
  const guesses = questions
    .map((one) => ({ ...one, picked: rule(one.choices) }))
    .filter(({ picked }) => picked.length > 0);
  return {
    right: sum(guesses.map((one) => Number(one.picked.includes(one.correct)) / one.picked.length)),
    chance: sum(guesses.map(({ choices }) => 1 / choices.length)),
  };
}

test('every source has questions, and each has a right choice', () => {
  expect(new Set(ALL.map(({ source }) => source)).size).toBe(3);
  expect(ALL.filter(({ choices, correct }) => !choices[correct]).map(nameOf)).toEqual([]);
});

describe.each<[string, (question: Question) => boolean]>([
  ['predictions', ({ kind }) => kind === 'prediction'],
  ['quizzes', ({ kind }) => kind !== 'prediction'],
  ['exam questions', ({ kind }) => kind === 'exam'],
])('over all %s', (_, isCounted) => {
  test.each(Object.entries(RULES))('the %s choice is within a fifth of chance', (_, rule) => {
    const { right, chance } = score(rule, ALL.filter(isCounted));
    expect(Math.abs(right - chance), `${right} against ${chance}`).toBeLessThanOrEqual(chance / 5);
  });
});

test('all of a question’s choices give a reason, or none does', () => {
  const REASON = /\b(because|since)\b|^(Yes|No|None)[.:] /i;
  const isMixed = ({ choices }: Question) =>
    new Set(choices.map((text) => REASON.test(text))).size > 1;
  expect(ALL.filter(isMixed).map(nameOf)).toEqual([]);
});

test('a lone hedged choice is right at most half the time', () => {
  const HEDGE =
    /\b(may|might|can|could|usually|often|probably|(un)?likely|roughly|most|few|some|but|if|unless)\b/i;
  const verdicts = ALL.flatMap(({ choices, correct }) => {
    const hedged = matching(choices, (text) => HEDGE.test(text));
    return hedged.length === 1 ? hedged[0] === correct : [];
  });
  expect(verdicts.filter(Boolean).length).toBeLessThanOrEqual(verdicts.length / 2);
});

test('the right choice is never the only one without an absolute word', () => {
  const ABSOLUTE = /\b(every|always|never)\b/i;
  const standsOut = ({ choices, correct }: Question) =>
    choices.length > 2 && choices.every((text, at) => ABSOLUTE.test(text) === (at !== correct));
  expect(ALL.filter(standsOut).map(nameOf)).toEqual([]);
});

test('choices that are numbers ascend', () => {
  const WORDS = ['none', 'one', 'two', 'three'];
  const numberIn = (text: string): number => {
    const digits = /^(?:About |All |Still |R = )?([\d,]+)(?: \w+)?$/.exec(text)?.[1];
    return digits ? Number(digits.replaceAll(',', '')) : WORDS.indexOf(text.toLowerCase());
  };
  const isUnordered = ({ choices }: Question) =>
    choices
      .map(numberIn)
      .filter((number) => number >= 0)
      .some((number, at, all) => number < all[at - 1]);
  expect(ALL.filter(isUnordered).map(nameOf)).toEqual([]);
});

test('in the core, each wrong choice of a prediction has its own rebuttal, and no right one has', () => {
  const core = LESSONS.slice(0, LECTURE).flatMap(({ title, scenario }) =>
    ALL.filter(({ lesson, kind }) => lesson === title && kind === 'prediction').map((one) => ({
      ...one,
      whys: scenario.guide[one.step - 1].ask.choices.map(({ why }) => why),
    })),
  );
  const isFaulty = ({ whys, correct }: (typeof core)[number]) =>
    new Set(whys).size < whys.length || whys.some((why, at) => !why !== (at === correct));
  expect(core.length).toBeGreaterThan(LECTURE);
  expect(core.filter(isFaulty).map(nameOf)).toEqual([]);
});

/** A question as a class stored it, with the index of the right choice. */
type StoredPoll = Required<Omit<Poll, 'rounds'>>;

const released = <Row>(file: string): Row[] =>
  read(`tests/fixtures/released/${file}`)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

/** Every step of that release's lessons, with the numbers of its first and last screen. */
const STEPS_OF_0_13 = released<StoredPoll & { screens: number[] }>('steps-9845da1.jsonl');

describe.each([
  // That step asks another question now.
  ['0.11.0', released<StoredPoll>('polls-0826de5.jsonl'), ['Read repair and Merkle trees, step 9']],
  ['0.13.0', STEPS_OF_0_13.filter(({ question }) => question), []],
])('what release %s stored', (_, STORED: StoredPoll[], replaced) => {
  const current = ({ lesson, step }: Ballot) =>
    ALL.find((one) => one.lesson === lesson && one.step === step);

  // A new wording that keeps the meaning needs a row in features/classroom/reworded.json.
  test('a class keeps every vote, and those for the right choice stay beside it', () => {
    const isLost = ({ correct, ...asked }: StoredPoll) => {
      const votes = asked.choices.map((_, at) => 2 ** at);
      const poll = { ...asked, rounds: [{ id: '1-2', opened: '', counts: [99, ...votes] }] };
      const polls = new Polls({ polls: [poll], stage: 'done' }, () => {});
      const question = current(asked);
      const [[unsure, ...shown] = []] = polls.countsOf(question);
      polls.reveal(question, question.correct);
      const found = [unsure, sum(shown), shown[question.correct], polls.about(question)?.correct];
      return `${found}` !== `${[99, sum(votes), votes[correct], correct]}`;
    };
    expect(STORED.filter(isLost).map(nameOf)).toEqual(replaced);
  });

  test('a learner keeps the mark of every question', () => {
    for (const lesson of LESSONS) {
      const steps = STORED.filter((one) => one.lesson === lesson.title).map(({ step }) => step);
      const marks = steps.map((step) => [`${lesson.number}.${step}`, step % 2 > 0]);
      const shown = questionsOf(lesson, Object.fromEntries(marks));
      expect(shown.map(({ step, result }) => [step, result])).toEqual(
        steps.map((step) => [step, step % 2 > 0 ? 'correct' : 'missed']),
      );
    }
  });
});

test('a progress file of release 0.11.0 is imported whole, with its marks and its place', () => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  });
  // The page of that release saved it. Never regenerate it.
  const file = read('tests/fixtures/released/browser/progress-0826de5.json');
  storeProgress(mergeProgress(loadProgress(), readProgress(Buffer.from(file))));
  const imported = loadProgress();
  expect(JSON.parse(file)).toEqual({ ...imported, format: expect.any(String), version: 1 });

  const marks = LESSONS.flatMap((lesson) =>
    questionsOf(lesson, imported.answers ?? {})
      .filter(({ result }) => result !== 'unanswered')
      .map(({ step, result }) => `${lesson.number}.${step} ${result}`),
  );
  expect(marks.join(', ')).toBe(
    '1.12 correct, 2.2 missed, 2.8 correct, 2.9 correct, 3.1 correct, 3.7 missed, 8.9 missed',
  );
  const next = lessonToContinue(LESSONS, imported.lessons);
  expect([next?.number, next && progressOf(next, imported.lessons).step]).toEqual([3, 2]);
});

test('every step and screen that a link or a bookmark of release 0.13.0 can name still exists', () => {
  for (const { title, scenario } of LESSONS) {
    const stored = STEPS_OF_0_13.filter(({ lesson }) => lesson === title);
    expect(scenario.guide, title).toHaveLength(stored.length);
    for (const { step, screens } of stored) {
      expect(screensOf(scenario.guide[step - 1]), `${title} ${step}`).toEqual(
        expect.arrayContaining(screens),
      );
    }
  }
});
