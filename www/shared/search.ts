/** Spreads a counterexample search over workers. The page and the command line share it. */

import type { Counterexample, SearchProgress, SearchResult } from './generated/api.js';

/** The fields of the counterexample are present if the verdict is `found`. */
export type SearchAnswer = SearchResult & Partial<Counterexample>;

/** The flags of the command line, as typed. They override the scenario's `search` field. */
export interface SearchOptions {
  claim?: string;
  faults?: string;
  at_most?: string;
  from_ms?: string;
  runs_max?: string;
  exhaustive?: boolean;
}

/** The copy of the search that keeps the ledger. Jobs and tallies are opaque text. */
export interface Leader {
  /** Records the tally, if any, and returns up to `wanted` new jobs. */
  step(tally: string | undefined, wanted: number): Step | Promise<Step>;
}

export interface Step {
  jobs: string[];
  progress: SearchProgress;
}

/** Runs a job and returns its tally. */
export type SearchWorker = (job: string) => Promise<string>;

/** The methods of the module's `Search` that a leader needs. */
interface Ledger {
  record(tally: string): void;
  nextJob(): string | undefined;
  progress(): SearchProgress;
}

/** A second job waits at each worker, so that it is never idle during a round trip. */
const JOBS_PER_WORKER = 2;

export function step(ledger: Ledger, tally: string | undefined, wanted: number): Step {
  if (tally !== undefined) ledger.record(tally);
  const jobs: string[] = [];
  while (jobs.length < wanted) {
    const job = ledger.nextJob();
    if (job === undefined) break;
    jobs.push(job);
  }
  return { jobs, progress: ledger.progress() };
}

/** Resolves when the search is finished, or when `onProgress` returns false. */
export async function drive(
  leader: Leader,
  workers: readonly SearchWorker[],
  onProgress: (progress: SearchProgress) => boolean,
): Promise<void> {
  const idle = Array.from({ length: JOBS_PER_WORKER }, () => workers).flat();
  const running = new Map<string, Promise<[job: string, tally: string, SearchWorker]>>();
  let tally: string | undefined;
  for (;;) {
    const { jobs, progress } = await leader.step(tally, idle.length);
    if (!onProgress(progress) || progress.is_finished) return;
    for (const job of jobs) {
      const worker = idle.shift()!;
      const work = worker(job).then((done): [string, string, SearchWorker] => [job, done, worker]);
      // A job that is still running at the end may fail when its worker is shut down.
      work.catch(() => {});
      running.set(job, work);
    }
    const [job, done, worker] = await Promise.race(running.values());
    running.delete(job);
    idle.push(worker);
    tally = done;
  }
}
