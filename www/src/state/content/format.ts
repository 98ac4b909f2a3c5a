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
}

export interface Choice {
  text: string;
  /** At the end of the step this is so for exactly one of the choices. */
  when: Predicate;
}

export interface Step {
  say: string;
  /** A section of the paper. */
  paper?: string;
  look?: Look;
  from_ms?: number;
  with?: Record<string, unknown>;
  at_ms?: number;
  until?: Predicate;
  ask?: { question: string; choices: Choice[]; right: string; wrong: string };
  do?: { task: string; hint: string };
  try_again?: number;
}

/** Where time stops for a step: at a moment, at the event that meets a goal, or at either. */
export interface Goal {
  at_ms?: number;
  until?: Predicate;
}

/**
 * A guide without a moment and without a speed leaves time to its reader: it is a list of tasks
 * that tick themselves while the ring lives on.
 */
export const isList = (steps: readonly Step[]): boolean =>
  steps.every(({ from_ms, at_ms, look }) => (from_ms ?? at_ms ?? look?.speed_ms) === undefined);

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

/** Many read in a second language, and look at the ring between two sentences. */
const WORDS_A_MINUTE = 100;
const ASK_MIN = 0.25;
const TASK_MIN = 2;
export const wordsOf = (text: string): number => text.split(/\s+/).length;

/** About how long a person takes for it. */
export function minutesOf(steps: readonly Step[]): number {
  let minutes = 0;
  let now = 0;
  for (const { say, look, from_ms, at_ms, ask, do: task, with: settings } of steps) {
    now = from_ms ?? (settings ? 0 : now);
    const end = at_ms ?? now;
    const asked = ask ? [ask.question, ...ask.choices.map(({ text }) => text), ask.right] : [];
    minutes +=
      wordsOf([say, ...asked].join(' ')) / WORDS_A_MINUTE +
      (end - now) / (look?.speed_ms ?? 100) / 60;
    minutes += (ask ? ASK_MIN : 0) + (task ? TASK_MIN : 0);
    now = end;
  }
  return Math.max(1, Math.round(minutes));
}

/** What is told of a bet once the run has decided; nothing before. */
export function verdictOf(
  { ask }: Step,
  { bet = null, truth = null }: { bet?: number | null; truth?: number | null } = {},
): string {
  if (truth === null || !ask) return '';
  if (truth < 0) return 'This run went another way, because something else was done in it.';
  return bet === truth ? ask.right : ask.wrong;
}

/** The key that a predicate is about; empty where it names none. */
export const keyIn = (when: Predicate): string =>
  /"key":"([^"]+)"/.exec(JSON.stringify(when))?.[1] ?? '';

interface Counter {
  name: string;
  equals?: number;
  at_most?: number;
}

/** What must not have happened more often, or the goal is out of reach for good. */
export function limitsOf(goal: Predicate = {}): { counter: { name: string; at_most: number } }[] {
  const { all = [], counter } = goal as { all?: Predicate[]; counter?: Counter };
  const most = counter?.equals ?? counter?.at_most;
  const here = counter && most !== undefined ? [{ name: counter.name, at_most: most }] : [];
  return [...here.map((one) => ({ counter: one })), ...all.flatMap(limitsOf)];
}

const MISSED: Record<string, string> = {
  forwards: 'A node had to pass a put on.',
  crashes: 'Too many nodes have crashed.',
  restarts: 'Too many nodes were started again.',
  puts_acknowledged: 'Too many puts were accepted.',
  disks_lost: 'A disk was lost.',
};

/** Why a task cannot be done any more in this run, and what helps. */
export const missedBy = (name: string): string =>
  `${MISSED[name] ?? 'More has happened than the task allows.'} Choose “This step again”.`;

/** A letter and its number stay in one line: “N = 3”. */
export const tied = (text: string): string =>
  text.replace(/\b([NRW]) ([=+>]) /g, '$1\u00a0$2\u00a0');
