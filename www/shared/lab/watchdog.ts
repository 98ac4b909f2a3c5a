/**
 * Supervises the worker that grades. QuickJS counts steps of JavaScript but not the work inside a
 * built-in function, so a call can still run for too long. Then only ending the worker helps.
 */

import type { Lab } from './file.ts';
import type { Report } from './report.ts';
import { declarationLine, type FunctionName } from './source.ts';

export interface Job {
  lab: Lab;
  source: string;
}

export type Outcome =
  | { type: 'graded'; report: Report }
  /** The watchdog ended a call. That depends on the machine's speed, so it is not a grade. */
  | { type: 'stopped'; message: string; line?: number }
  /** The lab file is invalid, or the grader itself failed. */
  | { type: 'invalid' | 'crashed'; message: string };

export type WorkerMessage =
  Outcome | { type: 'enter'; name: FunctionName | null } | { type: 'leave' };

export const CALL_SECONDS = 5;
/** All calls together may take this many times as long: by default half of Gradescope's limit. */
const TOTAL_FACTOR = 60;
const CHECKS_PER_SECOND = 4;

export class Watchdog {
  #timer: ReturnType<typeof setInterval>;
  #call: { name: FunctionName | null; checks: number } | null = null;
  #checks = 0;
  #isDone = false;

  /** `finish` is called at most once, and must terminate the worker. */
  constructor(
    source: string,
    private readonly finish: (outcome: Outcome) => void,
    seconds = CALL_SECONDS,
  ) {
    // Counting checks instead of reading a clock ignores time in which this thread did not run.
    this.#timer = setInterval(() => {
      if (!this.#call) return;
      const most = seconds * CHECKS_PER_SECOND;
      const isCallTooLong = ++this.#call.checks > most;
      if (!isCallTooLong && ++this.#checks <= most * TOTAL_FACTOR) return;
      const time = isCallTooLong
        ? `${seconds} s in one call`
        : `${seconds * TOTAL_FACTOR} s in all`;
      const { name } = this.#call;
      const message =
        `${name ? `${name}()` : 'The code'} was stopped after ${time}, so ` +
        'nothing was graded. Look for a loop that works on a very large array or string.';
      this.receive({ type: 'stopped', message, line: declarationLine(source, name) });
    }, 1000 / CHECKS_PER_SECOND);
  }

  receive(message: WorkerMessage): void {
    if (this.#isDone) return;
    if (message.type === 'enter') this.#call = { name: message.name, checks: 0 };
    else if (message.type === 'leave') this.#call = null;
    else {
      this.cancel();
      this.finish(message);
    }
  }

  cancel(): void {
    this.#isDone = true;
    clearInterval(this.#timer);
  }
}
