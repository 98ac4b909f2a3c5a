/**
 * Stores which window is to run a data centre. The mark only says who should: the nodes' locks
 * ensure that no node runs twice, whenever either window reloads or closes.
 *
 *   no mark ── a window opens ──▶ that window's id ── it closes ──▶ "closed"
 *      ▲                                 │          ◀─ it reloads ──    │
 *      └────────── move back ────────────┴────────── restart ───────────┘
 */

export const CLOSED = 'closed';
/** The query parameter with which an address names the data centre of its window. */
export const WINDOW_PARAMETER = 'window';

/** Not every change has an event: a window that crashes writes nothing. */
const CHECK_MS = 1_000;

export class WindowMarks {
  readonly #prefix: string;

  constructor(ring: string) {
    this.#prefix = `dynamo.window.${ring}.`;
  }

  get(zone: string): string | null {
    try {
      return localStorage.getItem(this.#prefix + zone);
    } catch {
      return null;
    }
  }

  set(zone: string, mark: string | null): void {
    if (mark) localStorage.setItem(this.#prefix + zone, mark);
    else localStorage.removeItem(this.#prefix + zone);
  }

  /** Calls `check` regularly, and when another window changes a mark. The result stops that. */
  watch(check: () => void): () => void {
    const onStorage = ({ key }: StorageEvent): void => {
      if (key?.startsWith(this.#prefix)) check();
    };
    const timer = setInterval(check, CHECK_MS);
    addEventListener('storage', onStorage);
    return () => {
      clearInterval(timer);
      removeEventListener('storage', onStorage);
    };
  }
}
