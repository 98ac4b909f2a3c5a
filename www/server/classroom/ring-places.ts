/** Decides which participants are nodes of the class's ring. A node keeps its place while it is away. */

import { NODES_MAX } from '../../shared/room-texts.ts';
import type { RoomRecord } from './record.ts';

export class RingPlaces {
  #ring: string;
  #nodes: Set<string>;

  constructor(stored?: RoomRecord['places']) {
    this.#ring = stored?.ring ?? '';
    this.#nodes = new Set(stored?.nodes);
  }

  /** Frees all places, unless the link is of the same ring as before. */
  open(link: string): void {
    // The ring's secret follows the dot, and is not stored.
    const [ring = ''] = link.split('.');
    if (ring !== this.#ring) [this.#ring, this.#nodes] = [ring, new Set()];
  }

  /** Whether this participant has a place, or can get one. */
  admits(name: string): boolean {
    return this.#nodes.has(name) || this.#nodes.size < NODES_MAX;
  }

  /** Gives the participant a place if possible, and returns whether it has one. */
  claim(name: string): boolean {
    if (this.admits(name)) this.#nodes.add(name);
    return this.#nodes.has(name);
  }

  record(): RoomRecord['places'] {
    return this.#ring ? { ring: this.#ring, nodes: [...this.#nodes] } : undefined;
  }
}
