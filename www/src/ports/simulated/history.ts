/** Undo, and another N or number of nodes. Both rewrite the script of the simulated run. */

import { type Command, ROUNDING_MS } from '../../engine/actions';
import type { WorldState } from '../../engine/types';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { RingHistory, Shape } from '../../state/ring-port';
import { actionsSoFar, restoreWhiteboard } from '../../state/whiteboard-runs';
import { type Entry, foundersOf, reshaped, withUsableContext } from './reshape';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'past'>;

/** A change of shape, with the run that it has replaced. */
interface Reshaping {
  shape: Shape;
  before: { scenario: ScenarioJson; at_ms: number };
  /** The script that it has made. It is the last action for as long as the run has this one. */
  after: string;
}

const RESHAPINGS_MAX = 8;
/** The most contexts that a replay replaces. Each needs another run. */
const CORRECTIONS_MAX = 20;
/** The engine stamps a command this long after the present. */
const NANOSECOND_MS = ROUNDING_MS / 10;

export class SimulatedHistory implements RingHistory {
  constructor(private readonly app: Deps) {}

  /** They are stored with the place, so that they survive a reload. */
  get #reshapings(): Reshaping[] {
    const { asked } = this.app.ui;
    asked.reshapings ??= [];
    return asked.reshapings as Reshaping[];
  }

  get canUndo(): boolean {
    const { snap } = this.app.run;
    return Boolean(this.#reshaping || snap?.ops.length || snap?.actions.length);
  }

  get nMax(): number {
    return foundersOf(this.app.run.source).length;
  }

  get #reshaping(): Reshaping | undefined {
    const latest = this.#reshapings.at(-1);
    return latest?.after === this.app.run.kept ? latest : undefined;
  }

  async undo(): Promise<Command | Shape | undefined> {
    const { run, session, playback, past } = this.app;
    const reshaping = this.#reshaping;
    if (reshaping) {
      this.#reshapings.pop();
      await this.#restore(reshaping.before.scenario, reshaping.before.at_ms);
      return reshaping.shape;
    }
    const script = actionsSoFar(run);
    const last = script.pop();
    if (!last) return undefined;
    const scenario = JSON.stringify({ ...JSON.parse(run.kept), script });
    const at_ms = Math.max(last.at_ms - NANOSECOND_MS, script.at(-1)?.at_ms ?? 0);
    playback.beats.stop();
    await playback.whilePaused(async () => {
      await session.move('turn', { scenario, given: Math.min(run.given, script.length), at_ms });
      past.forget();
    });
    return last as Command;
  }

  async reshape(shape: Shape): Promise<Command[]> {
    const { run } = this.app;
    const before = {
      scenario: { ...(JSON.parse(run.kept) as ScenarioJson), script: actionsSoFar(run) },
      at_ms: run.frame.now,
    };
    const { scenario, at_ms, leftOut } = reshaped(before, run.settings, shape);
    await this.#restore(await this.#withUsableContexts(scenario, at_ms), at_ms);
    const reshaping = { shape, before, after: run.kept };
    this.app.ui.asked.reshapings = [...this.#reshapings, reshaping].slice(-RESHAPINGS_MAX);
    return leftOut;
  }

  /** A request may fail on the new ring, and the engine rejects a write that needs its context. */
  async #withUsableContexts(first: ScenarioJson, at_ms: number): Promise<ScenarioJson> {
    let scenario = first;
    for (let i = 0; i < CORRECTIONS_MAX; i++) {
      const questions = [['seek', at_ms], ['glance']] as const;
      const trial = { scenario: JSON.stringify(scenario), questions };
      const [, state] = await this.app.session.ask('trial', trial);
      const script = withUsableContext(scenario.script as Entry[], (state as WorldState).ops);
      if (!script) break;
      scenario = { ...scenario, script };
    }
    return scenario;
  }

  async #restore(scenario: ScenarioJson, at_ms: number): Promise<void> {
    const { ui, run } = this.app;
    const { key, node, tab } = ui.selection;
    const name = run.nodeName(node);
    await restoreWhiteboard(this.app, scenario, at_ms, run.subject);
    ui.select({ key, tab, node: run.nodeIndex(name) });
  }
}
