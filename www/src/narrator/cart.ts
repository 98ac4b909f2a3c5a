/** The requests that Ann and Bob can make for her cart. */

import type { Snapshot } from '../engine/protocol';
import type { OpView, Version } from '../engine/types';
import { CART } from '../state/content/scenarios';
import type { RunView } from '../state/run-store';
import { merged } from '../state/text';
import { FollowedKey } from './followed-key';
import type { Action } from './statements';

export const ANN = 'Ann';
export const BOB = 'Bob';
const ITEMS = ['milk', 'eggs', 'jam', 'tea', 'rice', 'figs'];

export const itemsIn = (versions: readonly Pick<Version, 'value' | 'deleted'>[] = []): string[] =>
  merged(versions).split(', ').filter(Boolean);

/** Returns an item that is neither in a cart nor among `others`. */
export function nextItem(cart: readonly string[], others: readonly string[] = []): string {
  const taken = [...cart, ...others];
  let item = ITEMS.find((one) => !taken.includes(one));
  for (let number = cart.length + 1; !item || taken.includes(item); number++) {
    item = `item ${number}`;
  }
  return item;
}

export class Cart extends FollowedKey {
  constructor(run: RunView, snap: Snapshot) {
    super(run, snap, { key: CART, client: ANN });
  }

  /** Returns the first of these nodes that is a replica, else the first. */
  coordinator(candidates: readonly string[]): string | undefined {
    return this.replicas.find((name) => candidates.includes(name)) ?? candidates[0];
  }

  read(via: string): Action {
    return { do: 'read', command: { get: { as: this.#nextName(ANN), key: CART, via } } };
  }

  add(via: string, seen = this.seen): Action {
    return this.#write(ANN, via, seen, []);
  }

  /** Bob adds to the cart as it was before Ann's last write, so the two writes are concurrent. */
  addConcurrently(via: string): Action {
    const write = this.own.find(({ kind }) => kind === 'put');
    const before = this.own.find(({ id }) => id === write?.context);
    return this.#write(BOB, via, before, itemsIn(write?.versions));
  }

  #write(client: string, via: string, seen: OpView | undefined, others: string[]): Action {
    const cart = itemsIn(seen?.versions);
    const item = nextItem(cart, others);
    const value = [...cart, item].join(', ');
    const put = { as: this.#nextName(client), key: CART, value, via, context: seen?.id };
    return { do: 'add', client, item, command: { put } };
  }

  #nextName(client: string): string {
    return `${client.toLowerCase()}-${Object.keys(this.snap.state.ops ?? {}).length + 1}`;
  }
}
