/** Puts journals that an earlier release wrote into a browser's storage. */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';

/** In Base64, by node: its two files in OPFS, or its records in IndexedDB. */
export type Kept = Record<string, string[]>;

// Both run in the page, and put what was kept where a tab's worker looks for it.

async function toOpfs(kept: Kept): Promise<void> {
  for (const [node, files] of Object.entries(kept)) {
    let folder = await navigator.storage.getDirectory();
    for (const name of ['dynamo', 'kept', node]) {
      folder = await folder.getDirectoryHandle(name, { create: true });
    }
    for (const [name, text] of files.entries()) {
      const file = await folder.getFileHandle(String(name), { create: true });
      const writer = await file.createWritable();
      await writer.write(Uint8Array.from(atob(text), (char) => char.charCodeAt(0)));
      await writer.close();
    }
  }
}

async function toIndexed(kept: Kept): Promise<void> {
  for (const [node, records] of Object.entries(kept)) {
    const opening = indexedDB.open(`dynamo-journal/kept/${node}`, 1);
    opening.onupgradeneeded = () => {
      const store = opening.result.createObjectStore('appends', { autoIncrement: true });
      for (const text of records) {
        store.add(Uint8Array.from(atob(text), (char) => char.charCodeAt(0)));
      }
    };
    await new Promise((done, fail) => {
      opening.onsuccess = done;
      opening.onerror = fail;
    });
    opening.result.close();
  }
}

const STORES = { opfs: toOpfs, indexeddb: toIndexed };
export type Kind = keyof typeof STORES;

/** A sample that is named only after its store has journal format 1. */
export const keptIn = (sample: Kind | `${Kind}-f505fc1` | 'opfs-letter-tokens'): Kept =>
  JSON.parse(
    readFileSync(
      new URL(`../../fixtures/released/browser/${sample}.json`, import.meta.url),
      'utf8',
    ),
  );

export const restoreJournals = (page: Page, kind: Kind, kept: Kept): Promise<void> =>
  page.evaluate(STORES[kind], kept);
