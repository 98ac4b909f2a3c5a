/** How far a reader has come in each lesson. It stays in this browser. */

const KEPT = 'dynamo-lessons';

type Done = Record<string, number>;

function read(): Done {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(KEPT) ?? '{}');
    return typeof kept === 'object' && kept ? (kept as Done) : {};
  } catch {
    // Some browsers keep nothing for a page in a frame, or from a file.
    return {};
  }
}

/** How many steps of a lesson were read to their end. */
export const stepsDone = (title: string): number => Number(read()[title]) || 0;

export function keepDone(title: string, steps: number): void {
  if (steps <= stepsDone(title)) return;
  try {
    localStorage.setItem(KEPT, JSON.stringify({ ...read(), [title]: steps }));
  } catch {
    // As above: the lesson goes on all the same.
  }
}
