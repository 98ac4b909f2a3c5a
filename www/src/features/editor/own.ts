/** Scenarios that people brought along or wrote, kept by their browser as they were typed. */

export interface Own {
  id: string;
  title: string;
  /** As typed: with comments, and perhaps with mistakes. */
  text: string;
  /** Stands for what the ring plays of it: the last text without a mistake. */
  plays: string;
}

const PLACE = 'dynamo-playground.own';
const OWN_MAX = 20;
/** Browsers keep some five million letters for a site. */
const LETTERS_MAX = 1_500_000;

const isOwn = (one: unknown): one is Own => {
  const { id, title, text, plays } = (one ?? {}) as Partial<Own>;
  return [id, title, text, plays].every((part) => typeof part === 'string');
};

/** Where the browser keeps nothing they live as long as the page. */
let own: readonly Own[] | null = null;

/** The newest first. */
export function owned(): readonly Own[] {
  if (own) return own;
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(PLACE) ?? '[]');
    own = Array.isArray(kept) ? kept.filter(isOwn) : [];
  } catch {
    own = [];
  }
  return own;
}

/** In the place of what it was before. */
export function keepOwn(one: Own): void {
  const others = owned().filter(({ id }) => id !== one.id);
  own = [one, ...others].slice(0, OWN_MAX);
  let letters = 0;
  // A text that does not fit is left out, and takes no room from older ones.
  const fitting = own.filter(({ text }) => {
    if (letters + text.length > LETTERS_MAX) return false;
    letters += text.length;
    return true;
  });
  try {
    localStorage.setItem(PLACE, JSON.stringify(fitting));
  } catch {
    // As above.
  }
}

export const newOwn = (title: string, text: string): Own => ({
  id: Math.random().toString(36).slice(2, 10),
  title,
  text,
  plays: '',
});

/** A short text that is another for another scenario. */
export function markOf(scenario: object): string {
  const text = JSON.stringify(scenario);
  let mark = 0;
  for (let i = 0; i < text.length; i++) mark = (Math.imul(mark, 31) + text.charCodeAt(i)) | 0;
  return `${text.length}.${mark}`;
}
