/** The second run of a comparison. It follows the main run's time, commands and selection. */

import { type App, createApp } from '../../state/app';
import type { Selection } from '../../state/selection';
import { UiState } from '../../state/ui-state';

/** The shortest interval between snapshots during play. */
const PULL_MS = 120;

/** Forwards selections, errors and render requests to the main run's UI state. */
class TwinUi extends UiState {
  isClosed = false;

  constructor(private readonly main: UiState) {
    super();
    this.on('change', () => main.changed());
  }

  override select(change: Partial<Selection>): void {
    this.main.select(change);
  }

  /** Closing rejects the pending calls, which is not an error. */
  override say = (error: unknown): void => {
    if (!this.isClosed) this.main.say(error);
  };
}

export class Twin {
  /** What the second ring draws from. Its commands go to the main run, and so reach both. */
  readonly app: App;
  #own: ReturnType<typeof createApp>;
  #ui: TwinUi;
  #busy = false;
  #pulledAt = 0;
  /** The current scenario, and the last one that the engine rejected. */
  #loaded = '';
  #rejected = '';

  constructor(private readonly main: Pick<App, 'run' | 'ui' | 'playback' | 'actions'>) {
    this.#ui = new TwinUi(main.ui);
    this.#own = createApp(this.#ui);
    this.app = { ...this.#own, actions: main.actions };
  }

  stop(): void {
    this.#ui.isClosed = true;
    this.#own.actions.stop();
  }

  /** Takes one step towards the main run. Called on every animation frame. */
  follow(scenario: string, given: number, realMs: number): void {
    const { run, ui, playback } = this.#own;
    const { player } = this.main.playback;
    ui.width = this.main.ui.width;
    playback.player.rate = player.rate;
    playback.player.playing = player.playing;
    if (this.#busy || run.fatal || scenario === this.#rejected) return;
    const work = this.#next(scenario, given, realMs);
    if (!work) return;
    this.#busy = true;
    void work
      .catch((error: unknown) => {
        this.#rejected = scenario;
        ui.say(error);
      })
      .finally(() => {
        this.#busy = false;
        // While paused, nothing else requests another frame.
        if (!this.#ui.isClosed) player.wake();
      });
  }

  #next(scenario: string, given: number, realMs: number): Promise<unknown> | null {
    const { run, ui, playback, actions } = this.#own;
    const at_ms = this.main.run.frame.now;
    if (scenario !== this.#loaded) {
      this.#loaded = scenario;
      return actions.restore({ name: '', scenario, given, at_ms }).then(() => this.#refresh());
    }
    const isStale = run.snap?.revision !== run.frame.revision || run.snap?.now !== run.frame.now;
    const isDue = isStale && realMs - this.#pulledAt > PULL_MS;
    const needsSnapshot = isDue || ui.selection !== this.main.ui.selection;
    const refresh = () => {
      this.#pulledAt = realMs;
      return this.#refresh();
    };
    if (run.frame.now < at_ms && playback.player.playing) {
      // During play there is always time to catch up with, so the snapshot cannot wait for a gap.
      return playback.advance(at_ms).then(() => (needsSnapshot ? refresh() : undefined));
    }
    if (run.frame.now !== at_ms) return playback.goTo(at_ms);
    return needsSnapshot ? refresh() : null;
  }

  #refresh(): Promise<void> {
    this.#ui.selection = this.main.ui.selection;
    this.#own.run.acted = true;
    return this.#own.session.pull();
  }
}
