/** Progress on standard error: one line that updates in a terminal, or a line a second in a log. */

import { plural } from '../../../shared/prose.ts';

export class Progress {
  #shownAt = performance.now();

  update(line: string): void {
    const { stderr } = process;
    if (performance.now() - this.#shownAt < (stderr.isTTY ? 100 : 1_000)) return;
    this.#shownAt = performance.now();
    stderr.write(stderr.isTTY ? `\x1b[K${line}\r` : `${line}\n`);
  }

  /** Erases the line in a terminal. */
  clear(): void {
    if (process.stderr.isTTY) process.stderr.write('\x1b[K');
  }
}

/** Formats a number with its noun: "1 key", "2,000 keys". */
export function count(number: number, noun: string): string {
  return `${number.toLocaleString('en')} ${plural(number, noun)}`;
}

export function percent(share: number): string {
  return `${Math.floor(100 * share)}%`;
}
