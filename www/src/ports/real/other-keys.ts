/** Finds the keys on real nodes that this page's clients have not used, such as those of earlier visits. */

import { isCartKey } from '../../live/observing/carts';
import type { LiveRing } from '../../live/ring';
import { numberOf } from '../../state/added-keys';
import type { Receipt } from '../../state/ring-port';

/** The table has no room for more. */
const KEYS_MAX = 8;
/** So many nodes are asked for the keys that they store. */
const LISTED_NODES_MAX = 12;

export class OtherKeys {
  /** Newest first. */
  all: string[] = [];
  /** Whether the nodes had keys of a visitor when the page was loaded. */
  hasEarlier = false;
  #hasListed = false;
  #hasListedAll = false;

  constructor(
    private readonly ring: LiveRing,
    private readonly receipts: () => readonly Receipt[],
  ) {}

  /** Call it after each report. */
  update(): void {
    const { isSettled, run } = this.ring;
    if (isSettled && !this.#hasListed) void this.#listFirstPages();
    this.#listFromHealth();
    this.#add(run.snap?.ops.slice(0, 1).map(({ key }) => key) ?? []);
  }

  /** `keys` are newest first. The shoppers' carts and the added keys would crowd out a visitor's keys. */
  #add(keys: readonly string[]): string[] {
    const known = new Set([...this.all, ...this.receipts().map(({ key }) => key)]);
    const isCrowd = (key: string) => isCartKey(key) || (this.ring.hasManyKeys && numberOf(key) > 0);
    const fresh = [...new Set(keys)].filter((key) => key && !known.has(key) && !isCrowd(key));
    this.all = [...fresh, ...this.all].slice(0, KEYS_MAX);
    return fresh;
  }

  /** Among many keys, a node's first page may miss the visitor's own. A check of health lists all. */
  #listFromHealth(): void {
    const keys = this.ring.run.snap?.health?.keys ?? [];
    if (this.#hasListedAll || keys.length === 0) return;
    this.#hasListedAll = true;
    if (this.#add(keys.map(({ key }) => key).reverse()).length > 0) this.hasEarlier = true;
  }

  async #listFirstPages(): Promise<void> {
    const { members, reports } = this.ring;
    this.#hasListed = true;
    const running = members.filter(({ state }) => state === 'up').slice(0, LISTED_NODES_MAX);
    const pages = await Promise.allSettled(
      running.map(({ id }) => reports?.call(id, 'report', { page: '' })),
    );
    const keys = pages
      .flatMap((one) => (one.status === 'fulfilled' && one.value?.page?.keys) || [])
      .flatMap(({ key }) => (typeof key === 'string' ? key : []));
    if (this.#add(keys.sort().reverse()).length > 0) this.hasEarlier = true;
    this.ring.update();
  }
}
