/** A simulated ring, as one client sees it that reads and writes the lab's key. */

import type { Sim } from '../../pkg/dynamo_playground.js';
import type { OpView } from '../generated/api.ts';
import { type Fault, type Lab, LabError } from './file.ts';
import type { Cart } from './solution.ts';

/** The class `Sim` of an initialised wasm module. */
export type Simulator = new (scenario: string) => Sim;

/** The ring refused a request, or did not converge. The solution cannot cause this. */
export class Unavailable extends LabError {}

export interface Read {
  /** The name of the get, by which a put passes its context. */
  op: string;
  /** `step` is the number of the step that wrote the sibling. */
  siblings: { cart: Cart; step: number }[];
}

/** The nodes that store the key, and all the others. */
export interface Placement {
  replicas: string[];
  others: string[];
}

const UNTIL_MS = 3_600_000;
/** Steps are this far apart, so that a write reaches all the replicas that it can. */
const STEP_MS = 500;
const POLL_MS = 50;
const CONVERGE_MS = 600_000;
const EVENTS_MAX = 5_000_000;

export class Ring {
  #sim: Sim;
  #now = 0;

  constructor(
    simulator: Simulator,
    private readonly lab: Lab,
  ) {
    const { seed, config } = lab;
    const scenario = { version: 1, seed, config, until_ms: UNTIL_MS };
    this.#sim = validated(() => new simulator(JSON.stringify(scenario)));
  }

  placement(): Placement {
    const { nodes, n } = this.#sim.ring();
    const walk = this.#sim.key(this.lab.key).walk.map(({ node }) => node);
    const names = [...new Set(walk)].flatMap((node) => nodes[node]?.name ?? []);
    const replicas = names.slice(0, n);
    return { replicas, others: nodes.map(({ name }) => name).filter((x) => !replicas.includes(x)) };
  }

  fault(fault: Fault): void {
    this.#advance(STEP_MS);
    this.#command(fault);
  }

  get(via: string | undefined): Read {
    this.#advance(STEP_MS);
    const { id, versions = [] } = this.#request({ get: { key: this.lab.key, via } });
    const siblings = versions.map(({ value, metadata }) => ({
      cart: value as string,
      step: Number(metadata?.step),
    }));
    return { op: id, siblings };
  }

  put(via: string | undefined, value: Cart, read: Read, step: number): void {
    const metadata = { step: String(step) };
    this.#request({ put: { key: this.lab.key, value, metadata, context: read.op, via } });
  }

  converge(): void {
    for (const limit = this.#now + CONVERGE_MS; this.#now < limit; this.#advance(STEP_MS)) {
      if (this.#sim.holds('{"converged":{}}')) return;
    }
    throw new Unavailable('the ring did not converge. End the steps with { "heal": {} }');
  }

  /** Returns the run so far as a scenario. Its puts hold literal values. */
  record(title: string): string {
    const until_ms = this.#now + STEP_MS;
    return JSON.stringify({ ...JSON.parse(this.#sim.scenario()), title, until_ms }, null, 2);
  }

  free(): void {
    this.#sim.free();
  }

  #request(command: object): OpView {
    const name = this.#command(command);
    for (;;) {
      this.#advance(POLL_MS);
      const op = this.#sim.op(name);
      if (op.outcome === 'ok') return op;
      if (op.outcome === 'pending') continue;
      throw new Unavailable(`the ring failed the ${op.kind} (${op.error ?? op.outcome})`);
    }
  }

  #command(command: object): string {
    return validated(() => this.#sim.command(JSON.stringify(command)));
  }

  #advance(ms: number): void {
    this.#now += ms;
    if (this.#now < UNTIL_MS && this.#sim.advance(this.#now, EVENTS_MAX)) return;
    throw new LabError('the run is too long. Use fewer nodes or shorter timeouts');
  }
}

/** The simulator throws a plain `Error` for invalid input. Anything else is a crash. */
function validated<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw error instanceof Error && error.name === 'Error' ? new LabError(error.message) : error;
  }
}
