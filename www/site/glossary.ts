/** Renders the terms that the lessons use into the manual's glossary. */

import entries from '../content/glossary.json' with { type: 'json' };

const START = '<!-- From www/content/glossary.json, by npm test -- www/site/manual.test.ts -u -->';
const END = '<!-- terms end -->';
const PLACE = RegExp(`${START}.*${END}`, 's');

function section({ term, also, definition, paper }: (typeof entries)[number]): string {
  const notes = [also.length > 0 && `Also: ${also.join(', ')}.`, paper && `Paper: §${paper}.`];
  const note = notes.filter(Boolean).join(' ');
  const heading = term.charAt(0).toUpperCase() + term.slice(1);
  return `### ${heading}\n\n${definition}\n${note ? `*${note}*\n` : ''}`;
}

/** Returns the Markdown with the terms in their place, if it has one. */
export function withTerms(markdown: string): string {
  const sorted = entries.toSorted((a, b) => a.term.localeCompare(b.term, 'en'));
  return markdown.replace(PLACE, () => `${START}\n\n${sorted.map(section).join('\n')}\n${END}`);
}
