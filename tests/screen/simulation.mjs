// The page's model of a run, fed by the engine as the page's worker feeds it.

import { answer, nothing } from '../../www/src/engine/world';
import { CART } from '../../www/src/state/content/scenarios';
import { RunStore } from '../../www/src/state/run-store';

export class Simulation {
  run = new RunStore();
  #world = nothing();

  async ask(call, args) {
    const reply = await answer({ id: 0, call, args }, this.#world);
    if (!('value' in reply)) throw new Error(JSON.stringify(reply));
    return reply.value;
  }

  async move(call, args) {
    const { run } = this;
    run.takeFrame(await this.ask(call, args));
    const ask = { key: CART, spots: [CART], node: -1, marksFrom: run.marksFrom, questions: {} };
    run.takeSnapshot(await this.ask('snapshot', ask));
  }

  pass(ms) {
    return this.move('seek', { ms: this.run.snap.now + ms });
  }

  free() {
    this.#world.sim.free();
  }
}
