/** Where a reader stands in a guide. Only `Transitions` moves it from phase to phase. */

import type { Command } from '../../engine/actions';
import {
  isList,
  isTimed,
  type Look,
  type Screen,
  type ScriptEntry,
  type Step,
} from '../content/format';
import type { ScenarioJson } from '../content/scenarios';
import { screenOf } from '../content/screens';
import { lessonIdOf, OWN, type Subject } from '../content/subject';
import type { Outlook } from '../outlook/outlook';
import type { Attempt } from './attempt';
import { checklistOf } from './conditions';
import type { Phase } from './machine';
import type { Reading, Suspended, Trace } from './reading';

/** The visitor has left a step for a what-if. `state/detour.ts` implements it. */
export interface OpenDetour {
  /** The visitor's entries in the run's script, up to the present. */
  readonly moves: readonly ScriptEntry[];
  /** The request that the account is about; empty if it is about the key or the node. */
  readonly request: string;
  /** The node of the latest command, if it had just one. */
  readonly node: string | undefined;
  /** What follows from the latest command, once a copy of the run has looked ahead. */
  readonly outlook: Outlook | undefined;
  /** Whether the latest command still has consequences to come. */
  readonly isRunning: boolean;
  /** Plays until they have ended, or the visitor pauses. */
  play(): Promise<void>;
  /** Goes to their end, or else back to the step. */
  next(): Promise<void>;
  /** Returns to the step as it was. */
  end(): Promise<void>;
}

export class GuideState {
  /** The scenario as it was written, without the reader's commands. */
  scenario: ScenarioJson = {};
  subject: Subject = OWN;
  steps: readonly Step[] = [];
  at = 0;
  /** The step's screen, as `content/screens.ts` numbers them. */
  screen = 0;
  phase: Phase = 'closed';
  /** The step that a jump leads to, while the steps before it run unseen. */
  jumpTarget: number | null = null;
  /** One for each step that has begun. */
  traces: Trace[] = [];
  /** Set while a task waits for the reader. */
  attempt: Attempt | null = null;
  suspended: Suspended | null = null;
  /** While it is set, the step keeps its phase and its trace, and the run is not the lesson's. */
  detour: OpenDetour | null = null;
  /** Whether it is shown on a presenter screen. */
  isPresented = false;
  /** Where the reader left a guide for something else. */
  left: { scenario: ScenarioJson; subject: Subject; at: number } | null = null;

  /** The id of its lesson in the course, if it has one. */
  get lesson(): string | undefined {
    return lessonIdOf(this.subject);
  }

  get isOpen(): boolean {
    return this.phase !== 'closed';
  }

  /** Whether it is on its way to a step, so that `at` and the run may not belong together. */
  get isBetweenSteps(): boolean {
    return this.phase === 'entering' || this.jumpTarget !== null;
  }

  get isList(): boolean {
    return isList(this.steps);
  }

  /** Whether it controls the run's time. A list of tasks never does. */
  get isLesson(): boolean {
    return this.isOpen && !this.isList && this.phase !== 'ready';
  }

  /** Whether a visitor's command would be a detour. A solved task can be tried further. */
  leadsAside(command: Command): boolean {
    if (!this.isLesson || this.detour) return this.isLesson;
    // The later steps of any other guide may rely on what the reader does.
    if (this.lesson === undefined && !this.scenario.detours) return false;
    if (!this.step?.do) return true;
    return this.phase === 'over' && Boolean(command.crash);
  }

  get isFresh(): boolean {
    return this.suspended !== null;
  }

  get step(): Step | undefined {
    return this.steps[this.at];
  }

  /** The text and the picture of the present screen. */
  get shown(): Screen | undefined {
    return this.step && screenOf(this.step, this.screen);
  }

  /** What the picture shows now. An open question may have a look of its own. */
  get look(): Look | undefined {
    const isAsked = this.phase === 'asked' && this.screen === 0;
    return (isAsked && this.step?.ask?.look) || this.shown?.look;
  }

  /** Whether the step's question, task or run is still to come. */
  get isIntro(): boolean {
    return this.screen < 0 && this.isLesson && this.phase !== 'entering';
  }

  /** Whether Next leaves the step. */
  get isStepOver(): boolean {
    return this.phase === 'over' && this.screen >= (this.step?.after?.length ?? 0);
  }

  get trace(): Trace | undefined {
    return this.traces[this.at];
  }

  /** The trace of the step whose run is on the stage. A step that only explains has none. */
  get shownRun(): Trace | undefined {
    if (!this.isLesson) return undefined;
    return this.traces[this.steps.findLastIndex((step, at) => at <= this.at && isTimed(step))];
  }

  /** The views that this step shows by itself. A step that names none keeps an earlier step's. */
  get views(): string[] {
    if (!this.isLesson) return [];
    const { table, look } = this.shown ?? {};
    if (table) return ['table'];
    if (look?.view && look !== this.step?.look) return [look.view];
    const named = this.steps
      .slice(0, this.at + 1)
      .map(({ look, ask }) => [look?.view, ask?.look?.view].flatMap((view) => view ?? []));
    return named.findLast((views) => views.length > 0) ?? [];
  }

  get isLast(): boolean {
    return this.at === this.steps.length - 1;
  }

  /** Whether "Show me" has something to run. A task without `do` only needs time to pass. */
  get canShow(): boolean {
    const { do: task, until } = this.step ?? {};
    return this.phase === 'task' && Boolean(task ? task.solution : until);
  }

  /** Whether the task is solved, and can be repeated on another ring. */
  get isAgain(): boolean {
    return this.phase === 'over' && (this.trace?.again ?? 0) > 0;
  }

  /** The task's checklist. It is complete exactly when the task is solved. */
  get checklist(): { text: string; isDone: boolean }[] {
    const { step, trace } = this;
    const items = step ? checklistOf(step) : [];
    const isSolved = this.phase === 'over' && trace?.ending !== 'skipped';
    const ticked = items.map((_, i) => isSolved || Boolean(trace?.ticked?.[i]));
    const withheld = !isSolved && ticked.every(Boolean) ? items.length - 1 : -1;
    return items.map(({ text }, i) => ({ text, isDone: Boolean(ticked[i]) && i !== withheld }));
  }

  /** What a reload or a link needs in order to continue here; null if no guide has begun. */
  get reading(): Reading | null {
    if (!this.isOpen || this.phase === 'ready') return null;
    const { scenario, at, phase, traces, isFresh, isPresented } = this;
    const { isHinted = false, hasActed: isMoving = false } = this.attempt ?? {};
    const home = this.suspended ?? { script: '', at_ms: 0 };
    const place = { at, ...(this.screen !== 0 && { screen: this.screen }), phase };
    return { scenario, ...place, traces, home, isFresh, isHinted, isMoving, isPresented };
  }
}
