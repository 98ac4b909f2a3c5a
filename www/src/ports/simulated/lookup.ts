/** The answer to a question that takes the engine some time, for a template that cannot wait. */

import type { UiState } from '../../state/ui-state';

export class Lookup<T> {
  #known: { topic: string; moment: number; answer?: T } | undefined;
  #isAsking = false;

  constructor(private readonly ui: Pick<UiState, 'guard' | 'changed'>) {}

  /**
   * Returns the answer on a topic, or nothing until `ask` has found it. At another `moment` it asks
   * again, and returns the earlier answer meanwhile. One question is under way at a time, and one
   * that has failed is not repeated.
   */
  get(topic: string, ask: () => Promise<T>, moment = 0): T | undefined {
    const known = this.#known?.topic === topic ? this.#known : undefined;
    if (known?.moment !== moment && !this.#isAsking) this.ui.guard(this.#ask(topic, moment, ask));
    return known?.answer;
  }

  async #ask(topic: string, moment: number, ask: () => Promise<T>): Promise<void> {
    this.#isAsking = true;
    let answer: T | undefined;
    try {
      answer = await ask();
    } finally {
      this.#known = { topic, moment, answer };
      this.#isAsking = false;
      this.ui.changed();
    }
  }
}
