/**
 * One at a time: a Web Lock, which the browser itself gives back when a tab dies; or, where a page
 * has no secure context and so no Web Locks, a lease in IndexedDB that must be renewed.
 */

import { type DBSchema, type IDBPDatabase, openDB } from 'idb';

export interface Claim {
  release(): void;
  /** Resolves if another tab takes it, or may have taken it. */
  lost: Promise<void>;
  /** Checks now whether it is still held. */
  confirm(): Promise<boolean>;
}

export interface Locks {
  kind: 'lock' | 'lease';
  /** Nothing when another holds it, and goes on to for so long. */
  claim(name: string, waitMs: number): Promise<Claim | null>;
  /** Whether anybody holds it, including this tab. */
  isHeld(name: string): Promise<boolean>;
}

/** Returns Web Locks, or leases where the browser or the link does without them. */
export const locksFor = ({ without }: { without: readonly string[] }): Locks =>
  'locks' in navigator && !without.includes('locks') ? webLocks : leases();

const webLocks: Locks = {
  kind: 'lock',
  claim(name, waitMs) {
    const options = waitMs > 0 ? { signal: AbortSignal.timeout(waitMs) } : { ifAvailable: true };
    return new Promise((resolve, reject) => {
      let isHeld = false;
      let lose: () => void = () => {};
      const lost = new Promise<void>((resolveLost) => {
        lose = resolveLost;
      });
      const held = navigator.locks.request(name, options, (lock) => {
        if (!lock) return resolve(null);
        isHeld = true;
        const confirm = async (): Promise<boolean> => isHeld;
        return new Promise<void>((release) => resolve({ release, lost, confirm }));
      });
      held.catch((error: unknown) => {
        if (isHeld) lose();
        else if (isTimeout(error)) resolve(null);
        else reject(error);
        isHeld = false;
      });
    });
  },
  async isHeld(name) {
    const { held = [] } = await navigator.locks.query();
    return held.some((lock) => lock.name === name);
  },
};

const isTimeout = (error: unknown): boolean =>
  error instanceof DOMException && ['TimeoutError', 'AbortError'].includes(error.name);

interface Lease {
  holder: string;
  until: number;
}

interface Leases extends DBSchema {
  leases: { key: string; value: Lease };
}

/** Another tab may take a lease that has not been renewed for this long. */
export const LEASE_MS = 6000;
const RENEW_MS = 1500;
const RETRY_MS = 200;

/** A lease that ends too far ahead was written before the clock was set back. */
const isInForce = (lease: Lease | undefined): boolean =>
  lease !== undefined && lease.until >= Date.now() && lease.until <= Date.now() + 2 * LEASE_MS;

class LeaseTable {
  #db: Promise<IDBPDatabase<Leases>> | null = null;

  /** Reconnects after a failure, because a browser may drop the connection of a suspended page. */
  async #use<T>(work: (db: IDBPDatabase<Leases>) => Promise<T>): Promise<T> {
    this.#db ??= openDB<Leases>('dynamo-leases', 1, {
      upgrade: (db) => void db.createObjectStore('leases'),
    });
    try {
      return await work(await this.#db);
    } catch (error) {
      this.#db = null;
      throw error;
    }
  }

  /**
   * Returns the lease, and replaces it with `next` if that is given; null deletes it. It commits at
   * once, because a transaction that waits for a suspended tab blocks all other tabs.
   */
  exchange(name: string, next?: Lease | null): Promise<Lease | undefined> {
    return this.#use(async (db) => {
      const step = db.transaction('leases', 'readwrite');
      const before = step.store.get(name);
      const written = next === null ? step.store.delete(name) : next && step.store.put(next, name);
      step.commit();
      return (await Promise.all([before, written, step.done]))[0];
    });
  }

  /** Takes the lease if it is free. It is one transaction, so two tabs cannot both win. */
  async take(name: string, holder: string): Promise<boolean> {
    if (isInForce(await this.exchange(name))) return false;
    return this.#use(async (db) => {
      const step = db.transaction('leases', 'readwrite');
      const put = async (): Promise<boolean> => {
        if (isInForce(await step.store.get(name))) return false;
        await step.store.put({ holder, until: Date.now() + LEASE_MS }, name);
        return true;
      };
      return (await Promise.all([put(), step.done]))[0];
    });
  }
}

function leases(): Locks {
  const table = new LeaseTable();
  return {
    kind: 'lease',
    async claim(name, waitMs) {
      const holder = `${Date.now()}-${Math.random()}`;
      const until = Date.now() + waitMs;
      while (!(await table.take(name, holder))) {
        if (Date.now() >= until) return null;
        await new Promise((wait) => setTimeout(wait, RETRY_MS));
      }
      return leased(table, name, holder);
    },
    isHeld: async (name) => isInForce(await table.exchange(name)),
  };
}

function leased(table: LeaseTable, name: string, holder: string): Claim {
  let resolveLost: () => void = () => {};
  const lost = new Promise<void>((resolve) => {
    resolveLost = resolve;
  });
  let isHeld = true;
  let renewedAt = Date.now();
  let failures = 0;
  const end = (): void => {
    isHeld = false;
    clearInterval(timer);
  };
  const lose = (): void => {
    if (isHeld) resolveLost();
    end();
  };
  /** No other tab may take a lease that has not expired, so it need not be read before a write. */
  const isFresh = (): boolean => isHeld && Date.now() < renewedAt + LEASE_MS;
  const confirm = async (): Promise<boolean> => {
    const now = Date.now();
    // An expired lease that still names its holder was taken by nobody, however long the pause was.
    const mayRenew = isFresh() || (await table.exchange(name))?.holder === holder;
    // If a tab takes it between the two steps, both lose it, and the node restarts in one of them.
    const next = { holder, until: Date.now() + LEASE_MS };
    const isOwn = mayRenew && isHeld && (await table.exchange(name, next))?.holder === holder;
    if (isOwn) [renewedAt, failures] = [now, 0];
    else lose();
    return isHeld;
  };
  const failed = (): void => {
    if (++failures * RENEW_MS >= LEASE_MS) lose();
  };
  const timer = setInterval(() => confirm().catch(failed), RENEW_MS);
  return {
    lost,
    confirm,
    release() {
      if (isFresh()) table.exchange(name, null).catch(() => undefined);
      end();
    },
  };
}
