/**
 * On a ring with given numbers, `key_at` makes the engine generate a key such as `key-2322`. People
 * know it only by its position, so the page calls it "key at 80".
 */

import type { Sim } from '../../pkg/dynamo_playground.js';
import type { Scenario } from '../../shared/generated/scenario.ts';
import { type Labels, labelOf } from '../../shared/position-labels.ts';
import { positionAt } from '../../shared/positions.ts';

const GENERATED = /\bkey-\d+\b/g;
/** The fields of a reply that hold sentences. Other fields keep the key, which identifies it. */
const SENTENCES = new Set(['text', 'error']);
const NAMES_MAX = 10_000;

export class KeyNames {
  readonly labels: Labels | undefined;
  /** The names of the generated keys that replies have had so far. */
  readonly names: Record<string, string> = {};
  readonly #positions: Set<unknown>;
  readonly #seen = new Set<string>();

  constructor({ position_labels, script = [] }: Scenario) {
    this.labels = position_labels ?? undefined;
    this.#positions = new Set(script.map((one) => (one.put ?? one.get ?? one.delete)?.key_at));
  }

  /** Learns the names of the keys in a reply, and uses them in its sentences. */
  apply(sim: Sim, reply: unknown): void {
    if (typeof reply !== 'object' || !reply || ArrayBuffer.isView(reply)) return;
    for (const [field, value] of Object.entries(reply)) {
      if (typeof value !== 'string') this.apply(sim, value);
      else if (value.includes('key-')) {
        const named = value.replace(GENERATED, (key, at) => {
          const name = this.#nameOf(sim, key);
          return name ? `${at === 0 ? 'The' : 'the'} ${name}` : key;
        });
        if (SENTENCES.has(field)) Object.assign(reply, { [field]: named });
      }
    }
  }

  #nameOf(sim: Sim, key: string): string | undefined {
    if (this.#seen.has(key) || this.#seen.size >= NAMES_MAX) return this.names[key];
    this.#seen.add(key);
    const space = sim.ring().hash_space;
    const position = space && positionAt(space, sim.key(key).angle);
    const label =
      position !== undefined && this.#positions.has(position) && labelOf(position, this.labels);
    if (label) this.names[key] = `key at ${label}`;
    return this.names[key];
  }
}
