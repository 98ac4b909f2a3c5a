/** Runs the replays of a comparison in engines of their own, which end when the work is done. */

import { Engine } from '../../engine/client';
import { Pool } from '../../engine/pool';
import type { ScenarioJson } from '../../state/content/scenarios';
import { errorText } from '../../state/text';
import type { Plan, Scope } from './plan';
import { planFor, replay, type Trial } from './replay';

/** Seed 0 is the run's own. The others only check a difference before the page names it. */
export const SEEDS = [0, 1, 2];

export interface Job {
  scenario: string;
  seed: number;
}

const PROGRESS_MS = 200;

const keyOf = ({ scenario, seed }: Job): string => `${seed} ${scenario}`;

function scenarioOf(job: Job): ScenarioJson {
  const scenario = JSON.parse(job.scenario) as ScenarioJson;
  return job.seed === 0 ? scenario : { ...scenario, seed: `check-${job.seed}` };
}

/** The replays of one incident. */
export class Trials {
  /** Known once this run has been replayed. */
  plan: Required<Plan> | null = null;
  /** Why the work has stopped early; empty if it has not. */
  error = '';
  readonly #pool: Pool<Job>;
  /** A string says why the engine has rejected a scenario. */
  readonly #results = new Map<string, Trial | string>();
  /** How far each of the current jobs has come. */
  #progress = new Map<string, number>();
  #reportedAt = 0;

  /** `scripts` holds this run's scenario, and any other whose faults differ. */
  constructor(
    readonly scripts: readonly [string, ...string[]],
    readonly scope: Omit<Scope, 'until_ms'>,
    private readonly changed: () => void,
    makeEngine = () => new Engine(() => {}),
  ) {
    this.#pool = new Pool(makeEngine);
  }

  resultOf(job: Job): Trial | string | undefined {
    return this.#results.get(keyOf(job));
  }

  /** From 0 to 1, or null if nothing is running. */
  get progress(): number | null {
    const all = [...this.#progress.values()];
    return all.length > 0 ? all.reduce((sum, done) => sum + done) / all.length : null;
  }

  cancel(reason: string): void {
    this.#pool.cancel();
    [this.#progress, this.error] = [new Map(), reason];
  }

  /** Starts the jobs that have no result, unless they are running or the work was cancelled. */
  async request(wanted: readonly Job[]): Promise<void> {
    const own = { scenario: this.scripts[0], seed: 0 };
    const unique = new Map([own, ...wanted].map((job) => [keyOf(job), job]));
    const jobs = [...unique.values()].filter((job) => !this.resultOf(job));
    if (this.error || jobs.every((job) => this.#progress.has(keyOf(job)))) return;
    const progress = new Map(jobs.map((job) => [keyOf(job), 0]));
    this.#progress = progress;
    let planning: Promise<Plan> | undefined;
    const error = await this.#pool.run(jobs, async (engine, job) => {
      planning ??= this.#replayOwn(engine, own);
      const plan = await planning;
      if (!this.resultOf(job)) await this.#replay(engine, job, plan);
      progress.set(keyOf(job), 1);
      this.changed();
    });
    if (progress !== this.#progress) return;
    [this.#progress, this.error] = [new Map(), error];
    this.changed();
  }

  /** This run's recovery decides the period that all replays count. */
  async #replayOwn(engine: Engine, own: Job): Promise<Plan> {
    if (this.plan) return this.plan;
    const scenarios = this.scripts.map((scenario) => scenarioOf({ scenario, seed: 0 }));
    const plan = await planFor(engine, scenarios, this.scope);
    const trial = await this.#replay(engine, own, plan);
    if (typeof trial === 'string') throw new Error(trial);
    this.plan = { ...plan, to_ms: trial.to_ms };
    return this.plan;
  }

  async #replay(engine: Engine, job: Job, plan: Plan): Promise<Trial | string> {
    const [key, progress, scenario] = [keyOf(job), this.#progress, scenarioOf(job)];
    const report = (done: number) => {
      progress.set(key, done);
      if (performance.now() < this.#reportedAt + PROGRESS_MS) return;
      this.#reportedAt = performance.now();
      this.changed();
    };
    const check = await engine.call('check', { text: JSON.stringify(scenario) });
    const result =
      'place' in check ? errorText(check) : await replay(engine, scenario, plan, report);
    this.#results.set(key, result);
    return result;
  }
}
