/** A set of keys in a temporary SQLite file, because a ring's keys may not fit in memory. */

import { closeSync, openSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';

export class KeySet {
  readonly #file: string;
  readonly #database: DatabaseSync;
  readonly #insert: StatementSync;
  readonly #select: StatementSync;

  /** Creates or empties `file`, which only the user can read. `close` deletes it. */
  constructor(file: string) {
    // An import would be hoisted in the bundle, and fail before the check of Node's version.
    const { DatabaseSync } = process.getBuiltinModule('node:sqlite');
    closeSync(openSync(file, 'w', 0o600));
    this.#file = file;
    // No other process opens the file, and a network file system may have no locks.
    this.#database = new DatabaseSync(new URL('?nolock=1', pathToFileURL(file)));
    this.#database.exec(`
      PRAGMA journal_mode = OFF;
      PRAGMA synchronous = OFF;
      PRAGMA cache_size = -8192;
      BEGIN;
      CREATE TABLE keys (key BLOB PRIMARY KEY) WITHOUT ROWID;
    `);
    this.#insert = this.#database.prepare('INSERT OR IGNORE INTO keys VALUES (?)');
    this.#select = this.#database.prepare('SELECT 1 FROM keys WHERE key = ?');
  }

  add(key: Uint8Array): void {
    this.#insert.run(key);
  }

  has(key: Uint8Array): boolean {
    return this.#select.get(key) !== undefined;
  }

  async close(): Promise<void> {
    this.#database.close();
    await rm(this.#file, { force: true });
  }
}
