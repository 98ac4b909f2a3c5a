/** A second run beside the page's own: at its moment, and with all that is done to it. */

import { App } from '../../state/app';
import type { Selection } from '../../state/selection';

/** Between two answers that are asked for while time goes on. */
const PULL_MS = 120;

export class Twin extends App {
  #main: App;
  #busy = false;
  #isOver = false;
  #pulledAt = 0;
  /** The scenario that it plays, and the last one that was refused. */
  #played = '';
  refused = '';

  constructor(main: App) {
    super();
    this.#main = main;
    // Only the page's own run is there again when the page is loaded again.
    this.past.save = () => {};
    this.addEventListener('change', () => main.changed());
  }

  /** Whoever chooses or acts here means both. */
  override select(change: Partial<Selection>): void {
    this.#main.select(change);
  }

  override command(command: object | string): Promise<string> {
    return this.#main.command(command);
  }

  /** What was under way when somebody closed it is no trouble. */
  override say(error: unknown): void {
    if (!this.#isOver) this.#main.say(error);
  }

  override stop(): void {
    this.#isOver = true;
    super.stop();
  }

  /** On to where the other is, in as many steps as that takes. */
  follow(scenario: string, given: number, real: number): void {
    this.width = this.#main.width;
    const main = this.#main;
    this.player.rate = main.player.rate;
    this.player.playing = main.player.playing;
    if (this.#busy || this.fatal || scenario === this.refused) return;
    const work = this.#next(scenario, given, real);
    if (!work) return;
    this.#busy = true;
    void work
      .catch((error: unknown) => {
        this.refused = scenario;
        this.say(error);
      })
      .finally(() => {
        this.#busy = false;
        // While time stands nobody else asks for the next step.
        if (!this.#isOver) main.player.wake();
      });
  }

  #next(scenario: string, given: number, real: number): Promise<unknown> | null {
    const { frame, selection, player } = this.#main;
    const at_ms = frame.now;
    if (scenario !== this.#played) {
      this.#played = scenario;
      return this.turn({ name: '', scenario, given, at_ms }).then(() => this.#choose());
    }
    if (this.frame.now > at_ms) return this.goTo(at_ms);
    if (this.frame.now < at_ms) return player.playing ? this.tick(at_ms) : this.goTo(at_ms);
    const isOther = selection !== this.selection;
    const isOld = this.snap?.revision !== this.frame.revision || this.snap?.now !== at_ms;
    if (!isOther && !(isOld && real - this.#pulledAt > PULL_MS)) return null;
    this.#pulledAt = real;
    return this.#choose();
  }

  #choose(): Promise<void> {
    this.selection = this.#main.selection;
    this.acted = true;
    return this.pull();
  }
}
