/** The guide of a scenario, as the scenario format has it. */

/** A question to the run; the engine alone knows what it means. */
export type Predicate = object;

export interface Look {
  view?: string;
  node?: string;
  key?: string;
  op?: string;
  /** Virtual milliseconds in a second on screen. */
  speed_ms?: number;
  /** The stage of a figure, or how far the Merkle view descends: 0 root to 3 keys. */
  depth?: number;
  /** Whether the panel compares the vector clocks of the key's latest writes. */
  clocks?: boolean;
}

export interface Choice {
  text: string;
  /** At the end of the step this is so for exactly one of the choices. */
  when: Predicate;
  /** Why it is wrong. */
  why?: string;
}

export interface ScriptEntry {
  at_ms: number;
  [action: string]: unknown;
}

/** One command as a sentence. Each `{field}` in `say` becomes a control. */
export interface Control {
  action: 'put' | 'get' | 'delete' | 'join' | 'cut' | 'pause';
  say: string;
  /** The client, or the node that joins. */
  name?: string;
  keys?: string[];
  values?: string[];
  via?: string[];
}

export interface Task {
  task: string;
  hint: string;
  solution?: ScriptEntry[];
  progress?: { text: string; when: Predicate }[];
  feedback?: { when: Predicate; say: string }[];
  controls?: Control[];
  /** What the solved task has shown. */
  done?: string;
}

export interface Quiz {
  question: string;
  choices: { text: string; why: string; right?: boolean }[];
}

export interface Table {
  columns: string[];
  rows: { cells: string[]; lesson?: number }[];
}

export interface Screen {
  say: string;
  /** What a reader can try. A presentation omits it. */
  prompt?: string;
  /** A section of the paper. */
  paper?: string;
  look?: Look;
  table?: Table;
}

/** A step is also its own main screen. */
export interface Step extends Screen {
  /** Shown while the run waits at the step's start. */
  before?: Screen[];
  /** Shown once the step is over. */
  after?: Screen[];
  from_ms?: number;
  with?: Record<string, unknown>;
  at_ms?: number;
  until?: Predicate;
  ask?: { question: string; choices: Choice[]; right: string; wrong: string; look?: Look };
  do?: Task;
  try_again?: number;
  quiz?: Quiz;
  recap?: string[];
}

/** Matches `[[term]]` and `[[term|shown text]]`. */
export const TERM = /\[\[([^\]|]+)(?:\|([^\]]+))?\]\]/g;

/** The text as a reader sees it, without the marks around terms. */
export const plain = (text: string): string =>
  text.replace(TERM, (_, term: string, shown?: string) => shown ?? term);

/** Gives a quiz an `ask` too, so that keys, votes and hand counts treat it like a prediction. */
export function withAsk(step: Step): Step {
  if (!step.quiz) return step;
  const { question, choices } = step.quiz;
  const why = choices.find(({ right }) => right)?.why ?? '';
  const options = choices.map(({ text }) => ({ text: plain(text), when: {} }));
  return { ...step, ask: { question: plain(question), choices: options, right: why, wrong: why } };
}

/** Where time stops for a step: at a moment, at the event that meets a goal, or at either. */
export interface Goal {
  at_ms?: number;
  until?: Predicate;
}

/**
 * A guide without a moment, a speed, a question or screens leaves time to its reader: it is a list of tasks
 * that tick themselves while the ring lives on.
 */
export const isList = (steps: readonly Step[]): boolean =>
  steps.every(
    ({ from_ms, at_ms, look, ask, quiz, before, after }) =>
      (from_ms ?? at_ms ?? look?.speed_ms ?? ask ?? quiz ?? before ?? after) === undefined,
  );

/** Whether the run goes on in it. */
export const isTimed = ({ from_ms, at_ms, until, with: settings }: Step): boolean =>
  [from_ms, at_ms, until, settings].some((one) => one !== undefined);

/** The scenario under the settings of a step, laid over its own one by one. */
export function under<S extends { config?: Record<string, unknown> }>(
  scenario: S,
  settings: Record<string, unknown> = {},
): S {
  return { ...scenario, config: { ...scenario.config, ...settings } };
}

/** All settings that are in force at a step. */
export const settingsAt = (steps: readonly Step[], at: number): Record<string, unknown> =>
  Object.assign({}, ...steps.slice(0, at + 1).map((step) => step.with));

const PAPER = 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf';
export const paperLink = (): string => PAPER;

/** The views that the reader works by hand. */
export const FIGURES: readonly unknown[] = [
  'hashing',
  'overlap',
  'clocks',
  'difference',
  'gossip',
  'detector',
  'tail',
];
export const wordsOf = (text: string): number => plain(text).split(/\s+/).length;

/** What is told of a bet once the run has decided; nothing before. */
export function verdictOf(
  { ask }: Step,
  {
    bet = null,
    truth = null,
    isFaulty,
  }: { bet?: number | null; truth?: number | null; isFaulty?: boolean } = {},
): string {
  if (truth === null || !ask) return '';
  if (truth < 0 && isFaulty)
    return 'This lesson has an error: its question names an unknown request or node, or its run does not match exactly one choice. Tell its author.';
  if (truth < 0)
    return 'Earlier changes gave this run another outcome than the lesson’s, so there is no verdict.';
  return bet === truth ? ask.right : ask.wrong;
}

/** The key that a predicate is about; empty where it names none. */
export const keyIn = (when: Predicate): string =>
  /"key":"([^"]+)"/.exec(JSON.stringify(when))?.[1] ?? '';

/** Keeps “N = 3” and a vector clock such as “[A:2, B:1]” on one line. */
export const tied = (text: string): string =>
  text
    .replace(/\b([NRW]) ([=+>]) /g, '$1\u00a0$2\u00a0')
    .replace(/(:\d+,) (?=\w+:\d)/g, '$1\u00a0');

export const withoutExamLabel = (say: string): string =>
  say.replace(/^Exam question \d+ of \d+\.? ?/, '');
