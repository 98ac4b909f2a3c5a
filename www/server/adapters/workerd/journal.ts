/** A journal in a Durable Object's SQLite: rows in the order in which they were appended. */

import type { Journal } from '../../../shared/host/peerhost.ts';

/** A row holds at most 2 MB. */
const ROW_BYTES_MAX = 1 << 20;

export class JournalTable implements Journal {
  /** Cloudflare bills each row that is read, and every wake-up checks the journal anyway. */
  readonly scrubRestMs = 3_600_000;
  readonly #storage: DurableObjectStorage;
  readonly #end: () => void;

  /**
   * `end` ends the object: after a failed flush its storage still shows what was not flushed, and
   * only a new object sees what is durable.
   */
  constructor(storage: DurableObjectStorage, end: () => void) {
    this.#storage = storage;
    this.#end = end;
    storage.sql.exec('CREATE TABLE IF NOT EXISTS journal (id INTEGER PRIMARY KEY, bytes BLOB)');
  }

  isEmpty(): boolean {
    return this.#storage.sql.exec('SELECT id FROM journal LIMIT 1').toArray().length === 0;
  }

  async load(): Promise<Uint8Array> {
    const { sql } = this.#storage;
    // The database's size bounds the journal's. The exact sum would read every row, which
    // Cloudflare bills, and collecting the rows first would need twice the memory.
    const whole = new Uint8Array(sql.databaseSize);
    const query = 'SELECT bytes FROM journal ORDER BY id';
    let at = 0;
    for (const { bytes } of sql.exec<{ bytes: ArrayBuffer }>(query)) {
      whole.set(new Uint8Array(bytes), at);
      at += bytes.byteLength;
    }
    return whole.subarray(0, at);
  }

  *chunks(): Generator<Uint8Array> {
    const query = 'SELECT id, bytes FROM journal WHERE id > ? ORDER BY id LIMIT 1';
    for (let after = 0; ;) {
      const [row] = this.#storage.sql
        .exec<{ id: number; bytes: ArrayBuffer }>(query, after)
        .toArray();
      if (!row) return;
      yield new Uint8Array(row.bytes);
      after = row.id;
    }
  }

  async cut(length: number): Promise<void> {
    const whole = await this.load();
    await this.append(whole.subarray(0, length), true);
  }

  async append(bytes: Uint8Array, replace: boolean): Promise<void> {
    this.#storage.transactionSync(() => {
      if (replace) this.#storage.sql.exec('DELETE FROM journal');
      for (let at = 0; at < bytes.length; at += ROW_BYTES_MAX) {
        const row = bytes.slice(at, at + ROW_BYTES_MAX);
        this.#storage.sql.exec('INSERT INTO journal (bytes) VALUES (?)', row.buffer);
      }
    });
    await this.#storage.sync().catch((thrown: unknown) => {
      this.#end();
      throw thrown;
    });
  }
}
