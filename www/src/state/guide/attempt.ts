/** Follows a reader's attempt at one task: the hint, the checklist and feedback. */

import type { Predicate, Step } from '../content/format';
import { checklistOf, limitsOf } from './conditions';
import type { Run, Trace } from './reading';

/** The hint appears by itself after this long without a command. */
const HINT_MS = 20_000;
const NOT_YET = 'The task is not solved yet.';

type Deps = Pick<Run, 'holds' | 'refine' | 'foresee' | 'isWaiting' | 'now' | 'changed'>;

export class Attempt {
  isHinted = false;
  /** Whether the reader has issued a command in this task. */
  hasActed = false;
  /** Why the task can no longer be solved in this run; empty while it can. */
  missed = '';
  /** What the last command left undone; empty while its effects are still to come. */
  feedback = '';
  /** When the task, or its next item, completes without another command; null if it does not. */
  dueAt: number | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isDueKnown = false;
  #isChecking = false;
  #isStopped = false;
  /** The author's feedback that applies now, whether or not it is shown. */
  #remark: string | undefined;
  #lastCommand: { at_ms: number; ticks: number; remark?: string } = { at_ms: -Infinity, ticks: 0 };

  /** `isQuiet`: the reader may just be exploring, so only the author's feedback is shown. */
  constructor(
    private readonly run: Deps,
    private readonly step: Step,
    private readonly trace: Trace,
    private readonly isQuiet: boolean,
  ) {
    this.#awaitHint();
  }

  /** The task is solved when its goal holds, and no item of the author's checklist is open. */
  get goal(): Predicate | undefined {
    const { until, do: task } = this.step;
    const open = (task?.progress ?? []).filter((_, i) => !this.trace.ticked?.[i]);
    return until && open.length ? { all: [until, ...open.map(({ when }) => when)] } : until;
  }

  /** The one thing to tell the reader now, if any. */
  get message(): string {
    return this.missed || this.feedback;
  }

  hint(): void {
    this.isHinted = true;
    this.run.changed();
  }

  acted(): void {
    this.hasActed = true;
    this.feedback = '';
    this.dueAt = null;
    this.#isDueKnown = false;
    this.#lastCommand = { at_ms: this.run.now(), ticks: this.#ticks, remark: this.#remark };
    this.#awaitHint();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  /** Evaluates the checklist, the limits and the feedback against the run. */
  async check(): Promise<void> {
    if (this.#isChecking || !this.hasActed) return;
    this.#isChecking = true;
    const [before, command] = [this.#summary, this.#lastCommand];
    try {
      await this.#update();
    } finally {
      this.#isChecking = false;
    }
    if (this.#isStopped) return;
    if (command !== this.#lastCommand) await this.check();
    else if (before !== this.#summary) this.run.changed();
  }

  async #update(): Promise<void> {
    const { run, step, trace } = this;
    const command = this.#lastCommand;
    const [items, limits] = [checklistOf(step), this.isQuiet ? [] : limitsOf(step)];
    const remarks = step.do?.feedback ?? [];
    const holds = await run.holds([...items, ...limits, ...remarks].map(({ when }) => when));
    if (this.#isStopped) return;
    const [met, kept] = [holds.splice(0, items.length), holds.splice(0, limits.length)];
    // An author's items may describe passing states, such as a node that is down for a while.
    trace.ticked = met.map((isMet, i) => isMet || Boolean(step.do?.progress && trace.ticked?.[i]));
    run.refine(this.goal);
    this.missed = limits[kept.indexOf(false)]?.say ?? '';
    if (this.isQuiet && !remarks.length) return;

    if (!this.#isDueKnown || run.now() >= (this.dueAt ?? Number.POSITIVE_INFINITY)) {
      const open = items.filter((_, i) => !trace.ticked?.[i]).map(({ when }) => when);
      const dueAt = await run.foresee({ any: [this.goal as Predicate, ...open] });
      if (command !== this.#lastCommand) return;
      this.dueAt = dueAt;
      this.#isDueKnown = true;
    }
    const isSettled = this.dueAt === null && !run.isWaiting() && run.now() > command.at_ms;
    const hasProgressed = this.#ticks > command.ticks;
    const isStuck = !this.isQuiet && !this.missed && !hasProgressed;
    this.#remark = remarks[holds.indexOf(true)]?.say;
    // Feedback on an earlier mistake does not apply to a command that has made progress.
    const isOutdated = hasProgressed && this.#remark === command.remark;
    const remark = this.#remark ?? (isStuck ? NOT_YET : '');
    this.feedback = isSettled && !isOutdated ? remark : '';
  }

  get #ticks(): number {
    return this.trace.ticked?.filter(Boolean).length ?? 0;
  }

  get #summary(): string {
    return [this.trace.ticked, this.missed, this.feedback].join();
  }

  #awaitHint(): void {
    clearTimeout(this.#timer);
    if (!this.isQuiet) this.#timer = setTimeout(() => this.hint(), HINT_MS);
  }
}
