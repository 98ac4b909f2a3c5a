/**
 * A journal in IndexedDB: one record for each append, in the order of their keys. The keys are also
 * fencing tokens: a worker that was suspended past its lease cannot write after its successor.
 */

import { type DBSchema, deleteDB, openDB } from 'idb';
import type { Journal, Journals } from './journal';

interface Appends extends DBSchema {
  appends: { key: number; value: Uint8Array };
}

const PREFIX = 'dynamo-journal/';
/** A transaction is over when what it wrote is on the disk, not when the system has heard of it. */
const STRICT = { durability: 'strict' } as const;

export function indexedJournals(): Journals {
  const name = (ring: string, node: string) => `${PREFIX}${ring}/${node}`;
  return {
    kind: 'indexeddb',
    async nodes(ring) {
      const all = (await indexedDB.databases()).map((one) => one.name ?? '');
      const prefix = name(ring, '');
      return all.filter((one) => one.startsWith(prefix)).map((one) => one.slice(prefix.length));
    },
    open: (ring, node) => open(name(ring, node)),
    remove: (ring, node) => deleteDB(name(ring, node)),
  };
}

async function open(name: string): Promise<Journal> {
  const db = await openDB<Appends>(name, 1, {
    upgrade: (fresh) => void fresh.createObjectStore('appends', { autoIncrement: true }),
  });
  // Opening uses up a key, so whoever had the journal open before can no longer write to it.
  const opening = db.transaction('appends', 'readwrite');
  const [records, first] = await Promise.all([
    opening.store.getAll(),
    opening.store.add(new Uint8Array()),
  ]);
  await Promise.all([opening.store.delete(first), opening.done]);
  const bytes = joined(records);
  let lastKey = first;
  const write = async (record: Uint8Array, replaces: boolean): Promise<void> => {
    const step = db.transaction('appends', 'readwrite', STRICT);
    const add = async (): Promise<void> => {
      if (replaces) await step.store.clear();
      if ((await step.store.add(record)) === lastKey + 1) return;
      step.abort();
      throw new Error('another tab has opened the journal');
    };
    await Promise.all([add(), step.done]);
    lastKey += 1;
  };
  const replace = (whole: Uint8Array): Promise<void> => write(whole, true);
  return {
    bytes,
    async *chunks() {
      for (let after = 0; ;) {
        const range = IDBKeyRange.lowerBound(after, true);
        const cursor = await db.transaction('appends').store.openCursor(range);
        if (!cursor) return;
        after = cursor.key;
        yield cursor.value;
      }
    },
    cut: (length) => (length === bytes.length ? undefined : replace(bytes.slice(0, length))),
    append: (more) => write(more, false),
    replace,
    close: () => db.close(),
  };
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
