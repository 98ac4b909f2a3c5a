/** What the text search reads and returns. */

/** The file in `manual/` that lists all passages. */
export const PASSAGES_FILE = 'passages.json';

/** A paragraph, a list item, a table row or a lesson's step. */
export interface Passage {
  source: 'Article' | 'Glossary' | 'Course' | 'Manual';
  /** That of its section or step. */
  title: string;
  /** Relative to `manual/`. */
  href: string;
  text: string;
  /** Questions that it answers, in a learner's words. They are searched, but not shown. */
  answers?: string;
}

export interface Hit extends Passage {
  /** The best part of the text. Every second piece is a word of the query. */
  excerpt: string[];
}

/** Returns a table's row as text. A cell alone would not say what it describes. */
export const rowText = (headings: readonly string[], cells: readonly string[]): string =>
  cells
    .map((cell, i) => (i > 0 && cell && headings[i] ? `${headings[i]}: ${cell}` : cell))
    .filter(Boolean)
    .join(' · ');
