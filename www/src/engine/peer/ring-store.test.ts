import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RingLink } from '../link';
import type { Listing, Listings } from './messages';
import { NodeWorker } from './node-worker';
import { RingStore } from './ring-store';

const LINK: RingLink = { ring: 'teal', secret: '', via: '', as: '', without: [] };
const EMPTY: Listing = { names: [] };
const FULL: Listing = { names: ['A'] };
const FAILED: Listing = { error: 'out of memory' };

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Opens the ring as a new page does. Returns the store that its nodes use, or the error. */
async function visit(listings: Listings, hasRun = false): Promise<string> {
  vi.spyOn(NodeWorker, 'once').mockResolvedValue(listings);
  const store = new RingStore(LINK, hasRun);
  try {
    const { link } = await store.list();
    store.keep();
    return link.without.includes('opfs') ? 'indexeddb' : 'opfs';
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  [EMPTY, EMPTY, false, 'opfs'],
  [null, EMPTY, false, 'indexeddb'],
  [FAILED, EMPTY, false, 'indexeddb'],
  [FULL, FULL, true, 'opfs'],
  [FULL, FAILED, true, 'opfs'],
  [EMPTY, FULL, true, 'indexeddb'],
  [FAILED, FULL, true, 'indexeddb'],
  [FAILED, EMPTY, true, 'out of memory'],
  [EMPTY, FAILED, true, 'out of memory'],
])('without a note: OPFS %j, IndexedDB %j, has run %j: %s', async (opfs, indexeddb, hasRun, to) => {
  expect(await visit({ opfs, indexeddb }, hasRun)).toBe(to);
});

test('a ring that began in OPFS never falls back to IndexedDB', async () => {
  await visit({ opfs: EMPTY, indexeddb: EMPTY });
  expect(await visit({ opfs: FAILED, indexeddb: FULL })).toBe('out of memory');
});

test('a ring that began in IndexedDB stays there when OPFS recovers', async () => {
  await visit({ opfs: FAILED, indexeddb: EMPTY });
  expect(await visit({ opfs: EMPTY, indexeddb: EMPTY })).toBe('indexeddb');
});

test('a stray journal in IndexedDB does not hide those in OPFS for good', async () => {
  await visit({ opfs: FAILED, indexeddb: FULL }, true);
  expect(await visit({ opfs: FULL, indexeddb: FULL }, true)).toBe('opfs');
});
