/** The terms that a lesson's text may mark as `[[term]]`. Loaded with the lessons. */

import entries from '../../../content/glossary.json';
import { TERM } from './format';

export interface Entry {
  term: string;
  /** Synonyms. */
  also: string[];
  definition: string;
  paper?: string;
}

const BY_NAME = new Map<string, Entry>(
  entries.flatMap((entry) => [entry.term, ...entry.also].map((one) => [one.toLowerCase(), entry])),
);

export const entryOf = (term: string): Entry | undefined => BY_NAME.get(term.trim().toLowerCase());

/** These fields of a guide hold somebody's key or value, in which `[[` marks no term. */
export const isDataField = (name: string): boolean => name === 'key' || name === 'equals';

/** The entries of all terms that are marked anywhere in a guide, in order of first use. */
export function termsIn(guide: unknown): Entry[] {
  const texts = JSON.stringify(guide, (name, value) => (isDataField(name) ? undefined : value));
  const marks = [...texts.matchAll(TERM)];
  return [...new Set(marks.flatMap(([, term = '']) => entryOf(term) ?? []))];
}

/** The entry's heading in the manual, relative to the page. */
export function glossaryLink({ term }: Entry): string {
  const words = term.toLowerCase().replace(/[^\w -]/g, '');
  return `manual/glossary.html#${words.replaceAll(' ', '-')}`;
}
