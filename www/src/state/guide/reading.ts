/** What a guide wants of the page, and what its reader leaves behind. */

import type { TrialQuestion } from '../../engine/protocol';
import type { Goal, Look, Predicate } from '../content/format';
import type { ScenarioJson } from '../content/scenarios';
import type { Subject } from '../content/subject';
import type { Phase } from './machine';

/** What a guide wants of the page. */
export interface Run {
  subject(): Subject;
  now(): number;
  /** The scenario with every command so far. */
  script(): string;
  /** `source` is what the reader starts from who changes the settings. */
  load(scenario: string, source: ScenarioJson): Promise<void>;
  seek(ms: number): Promise<void>;
  play(): void;
  pause(): Promise<void>;
  /** Runs to the goal without animation. Returns false if the engine crashed on the way. */
  finish(): Promise<boolean>;
  /** Where time is to stop; null lets it go on. */
  aim(goal: Goal | null): void;
  /** Changes the predicate of the current goal, without interrupting play. */
  refine(until: Predicate | undefined): void;
  /** Predicates count from now on. A lesson's step also brings its panel into view. */
  begin(isLesson: boolean): Promise<unknown>;
  /** Which of these are so now. */
  holds(questions: readonly Predicate[]): Promise<boolean[]>;
  /** Runs another scenario unseen, and answers the questions in order. */
  trial(scenario: string, questions: readonly TrialQuestion[]): Promise<unknown[]>;
  /** Returns the paths at which the guide names a request or a node that does not exist. */
  unknownNames(scenario: ScenarioJson): Promise<string[]>;
  /** When the goal will be met if nobody acts; null if not soon. */
  foresee(goal: Predicate): Promise<number | null>;
  /** Whether a client is waiting for a reply. */
  isWaiting(): boolean;
  /** The reader has reached this step of a lesson, counted from 1. */
  keep(title: string, steps: number): void;
  /** The reader has answered the question of this step, counted from 1. */
  keepAnswer(step: number, isCorrect: boolean): void;
  show(look: Look): void;
  /** Shows the step's table in place of the view, or brings the view back. */
  showTable(isShown: boolean): void;
  /** The reader has the run back, at the speed that it had. */
  release(): void;
  freshSeed(): Promise<string>;
  changed(): void;
  /** What the guide says now is worth a look, wherever the reader is. */
  tell(): void;
  /** What the reader had come to in this very run before the page was loaded again. */
  recall(): Reading | null;
}

/** What a step leaves behind, so that going back finds it as it was. */
export interface Trace {
  /** The run as the step began, and as it ended. */
  before: string;
  after: string;
  start_ms: number;
  /** Nothing while it is open. */
  end_ms: number | null;
  /** The choice that was made; -1 for none of them. */
  bet: number | null;
  /** The choice that came true; -1 where the run went another way. */
  truth: number | null;
  /** How many hands were up for each choice, where a speaker counted them. */
  hands?: (number | null)[];
  /** On how many fresh rings the task waits to be done again. */
  again: number;
  /** Which items of the task's checklist are done. */
  ticked?: boolean[];
  /** Set if the reader did not solve the task. */
  ending?: 'shown' | 'skipped';
  /** Set if a jump passed the step before the reader had finished it. */
  isUnread?: boolean;
  /** Set if a prediction uses an unknown name, or has no single true choice in an unchanged run. */
  isFaulty?: boolean;
}

/** The lesson's own run, while a task is repeated on a new ring. */
export interface Suspended {
  script: string;
  at_ms: number;
  /** The task's step, and its trace on the lesson's own ring. Readings of 0.4.0 lack it. */
  task?: { at: number; trace: Trace };
}

/** All that a reader has come to in a guide: with it another page goes on where this one was. */
export interface Reading {
  scenario: ScenarioJson;
  at: number;
  /** Absent on the step's own screen. */
  screen?: number;
  phase: Phase;
  traces: Trace[];
  /** Where to come back to after a fresh ring. */
  home: Suspended;
  isFresh: boolean;
  isHinted: boolean;
  isMoving: boolean;
  isPresented: boolean;
}
