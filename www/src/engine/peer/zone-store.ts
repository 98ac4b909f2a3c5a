/**
 * The zones of the nodes whose journals are in this browser. The journals have them too, but a
 * ring whose journals are all erased must be founded again with the same zones.
 */

import type { NodeZones } from '../../../shared/zones';

export class ZoneStore {
  readonly #key: string;
  /** What this page knows, for a browser that denies `localStorage`. */
  #zones = new Map<string, string>();

  constructor(ring: string) {
    this.#key = `dynamo.zones.${ring}`;
  }

  /** Reads them again, because another tab may have added a node. */
  read(): NodeZones {
    try {
      const pairs = JSON.parse(localStorage.getItem(this.#key) ?? '[]') as unknown[][];
      this.#zones = new Map(pairs.map(([name, zone]) => [String(name), String(zone)]));
    } catch {
      // The copy in memory serves.
    }
    return this.#zones;
  }

  /** Stores the zones of some nodes. An empty text means that the node has none. */
  write(changes: Iterable<readonly [name: string, zone: string]>): void {
    const before = JSON.stringify([...this.read()]);
    const zones = new Map([...this.#zones, ...changes]);
    this.#zones = new Map([...zones].filter(([, zone]) => zone !== ''));
    const text = JSON.stringify([...this.#zones]);
    try {
      if (this.#zones.size === 0) localStorage.removeItem(this.#key);
      else if (text !== before) localStorage.setItem(this.#key, text);
    } catch {
      // The journals still have the zones.
    }
  }

  clear(): void {
    this.write([...this.read().keys()].map((name) => [name, '']));
  }
}
