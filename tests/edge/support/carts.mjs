// A soak workload that writes the same keys again and again, which is where a reused counter
// loses data. Every item that was acknowledged must be in its cart at the end.

import { sleep, until } from './programs.mjs';
import { gone, read } from './ring.mjs';

const CARTS = 40;
const itemsOf = ({ values }) => new Set(values.flatMap((value) => value.split(',')));

export class Carts {
  added = 0;
  #acknowledged = Array.from({ length: CARTS }, () => []);
  #next = 0;

  /** Adds an item to every cart. A blind write has no context that could reveal used counters. */
  async addToAll(client, { isBlind = false } = {}) {
    const writes = this.#acknowledged.map(async (items, cart) => {
      const [key, item] = [`cart-${cart}`, `${this.#next++}`];
      const found = isBlind ? { values: [] } : await read(client, key);
      const value = [...itemsOf(found), item].join();
      const { status } = await client.put(key, value, { context: found.context }).catch(gone);
      if (status !== 204) return;
      items.push(item);
      this.added += 1;
    });
    await Promise.all(writes);
  }

  async assertComplete(client) {
    for (const [cart, items] of this.#acknowledged.entries()) {
      let missing;
      const isComplete = async () => {
        const found = itemsOf(await read(client, `cart-${cart}`));
        missing = items.filter((item) => !found.has(item));
        return missing.length === 0 || sleep(500);
      };
      await until(isComplete, 120_000, () => `the items ${missing} of cart-${cart}`);
    }
  }
}
