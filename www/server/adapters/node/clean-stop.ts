/** The note, beside a journal, of where that ended when its node stopped cleanly. */

import { existsSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { syncFolder } from './durable.ts';

export class CleanStopNote {
  readonly #folder: string;
  readonly #path: string;
  #mayExist = true;

  constructor(folder: string) {
    this.#folder = folder;
    this.#path = join(folder, 'journal.end');
  }

  /** Returns an empty text if there is no readable note, which proves nothing. */
  read(): string {
    try {
      return readFileSync(this.#path, 'latin1').slice(0, 64);
    } catch {
      return '';
    }
  }

  /** A part of the text claims a shorter journal or nothing, so a torn note is harmless. */
  write(text: string): void {
    this.#mayExist = true;
    writeFileSync(this.#path, `${text}\n`, { mode: 0o600, flush: true });
    syncFolder(this.#folder);
  }

  /** Deletes the note durably. After the first call, this costs nothing. */
  delete(): void {
    if (this.#mayExist && existsSync(this.#path)) {
      unlinkSync(this.#path);
      syncFolder(this.#folder);
    }
    this.#mayExist = false;
  }
}
