/**
 * Scenarios that people brought along or wrote, kept by their browser as they were typed. If two tabs
 * edit the same one, both texts are kept.
 */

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

/** The drafts that the browser has not stored. They live as long as the page. */
let unsaved: readonly Own[] = [];
let parsed: { text: string | null; all: readonly Own[] } = { text: null, all: [] };

/** Reads the storage each time, because another tab may have changed it. */
function stored(): readonly Own[] {
  try {
    const text = localStorage.getItem(PLACE);
    if (text !== parsed.text) parsed = { text, all: JSON.parse(text ?? '[]').filter(isOwn) };
    return parsed.all;
  } catch {
    return [];
  }
}

/** The newest first, and then those that are not stored. */
export const owned = (): readonly Own[] => [
  ...stored().filter(({ id }) => !unsaved.some((one) => one.id === id)),
  ...unsaved,
];

/** In the place of what it was before. */
export function keepOwn(one: Own): void {
  const others = owned().filter(({ id }) => id !== one.id);
  const all = [one, ...others].slice(0, OWN_MAX);
  let letters = 0;
  // A text that does not fit is left out, and takes no room from older ones.
  const fitting = all.filter(({ text }) => {
    if (letters + text.length > LETTERS_MAX) return false;
    letters += text.length;
    return true;
  });
  try {
    localStorage.setItem(PLACE, JSON.stringify(fitting));
    unsaved = all.filter((it) => !fitting.includes(it));
  } catch {
    unsaved = [one, ...unsaved.filter(({ id }) => id !== one.id)].slice(0, OWN_MAX);
  }
}

/** Stores a change to `before`, and returns it. It is a new draft if another tab has edited that one. */
export function reviseOwn(before: Own, change: Partial<Own>): Own {
  const revised = { ...before, ...change };
  const { text = before.text } = owned().find(({ id }) => id === before.id) ?? {};
  if (text !== before.text && text !== revised.text) revised.id = newId();
  keepOwn(revised);
  return revised;
}

const newId = (): string => Math.random().toString(36).slice(2, 10);

export const newOwn = (title: string, text: string): Own => ({
  id: newId(),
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
