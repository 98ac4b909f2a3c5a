/**
 * Decides which store, OPFS or IndexedDB, holds a ring's journals in this browser. The choice must
 * never change: in the other store, a node would start without the writes that it acknowledged.
 */

import type { RingLink } from '../link';
import type { Listing, Listings, StoreKind } from './messages';
import { NodeWorker } from './node-worker';

export interface RingJournals {
  /** The ring's link, with which a worker uses the chosen store. */
  link: RingLink;
  /** The nodes that have a journal in that store. */
  names: string[];
  hasOtherStore: boolean;
}

const noteKey = (ring: string): string => `dynamo.store.${ring}`;
const namesIn = (listing: Listing | null): string[] =>
  listing && 'names' in listing ? listing.names : [];

/**
 * Chooses the store of a ring that has no note of it: the one with its journals, else the first
 * that works. If the ring `hasRun` here, a store that fails may hold them, so that one is returned.
 */
function chooseStore({ opfs, indexeddb }: Listings, hasRun: boolean): StoreKind {
  if (namesIn(opfs).length > 0) return 'opfs';
  if (!opfs || namesIn(indexeddb).length > 0) return 'indexeddb';
  // A private window of some browsers has the interface of OPFS, and refuses to open it.
  if ('error' in opfs) return hasRun ? 'opfs' : 'indexeddb';
  return hasRun && 'error' in indexeddb ? 'indexeddb' : 'opfs';
}

export class RingStore {
  readonly #link: RingLink;
  readonly #hasRun: boolean;
  #kind: StoreKind | null = null;
  /** Whether the choice holds for later visits too. */
  #isCertain = false;

  /** `hasRun` tells whether a node of the ring is known to have run in this browser. */
  constructor(link: RingLink, hasRun: boolean) {
    this.#link = link;
    this.#hasRun = hasRun;
  }

  /** Lists the ring's journals. Rejects if their store fails. */
  async list(): Promise<RingJournals> {
    const link = this.#link;
    const listings = await NodeWorker.once('list', link);
    const isForced = link.without.includes('opfs');
    const noted = isForced ? 'indexeddb' : (this.#kind ?? this.#note());
    const kind = noted ?? chooseStore(listings, this.#hasRun);
    const listing = listings[kind] ?? { error: 'This browser no longer offers OPFS.' };
    if ('error' in listing) throw new Error(listing.error);
    if (!noted) {
      // Earlier releases could leave a stray journal in IndexedDB beside those in OPFS.
      const mayBeStray = listing.names.length > 0 && 'error' in (listings.opfs ?? {});
      this.#isCertain = !mayBeStray;
    }
    this.#kind = kind;
    return {
      link: kind === 'opfs' ? link : { ...link, without: [...link.without, 'opfs'] },
      names: listing.names,
      hasOtherStore: namesIn(listings[kind === 'opfs' ? 'indexeddb' : 'opfs']).length > 0,
    };
  }

  /** Notes the choice for later visits. Call it before a node starts. */
  keep(): void {
    try {
      if (this.#kind && this.#isCertain) localStorage.setItem(noteKey(this.#link.ring), this.#kind);
    } catch {
      // The next visit then looks for the journals in both stores.
    }
  }

  /** Deletes the journals of these nodes, which must not be running; by default, of all. */
  async remove(names?: string[]): Promise<void> {
    const { link, names: all } = await this.list();
    await NodeWorker.once('remove', { link, names });
    try {
      if (!names || all.every((name) => names.includes(name))) {
        localStorage.removeItem(noteKey(link.ring));
      }
    } catch {
      // Without storage there is no note.
    }
  }

  #note(): StoreKind | null {
    try {
      const note = localStorage.getItem(noteKey(this.#link.ring));
      return note === 'opfs' || note === 'indexeddb' ? note : null;
    } catch {
      return null;
    }
  }
}
