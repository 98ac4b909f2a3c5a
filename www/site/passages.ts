/** Collects the passages that the search covers, and gives each an anchor in its page. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Passage, rowText } from '../shared/passage.ts';
import { stepPassages } from '../src/state/content/step-passages.ts';
import { ARTICLE } from './layouts.ts';
import { ROOT, readText } from './sources.ts';

const LESSONS = 'www/content/lessons';
const SOURCES: Record<string, Passage['source']> = {
  [ARTICLE]: 'Article',
  'glossary.html': 'Glossary',
};
/** A part to skip, a heading, or a passage, which may follow a comment `<!-- answers: … -->`. */
const BLOCK =
  /<(nav|thead).*?<\/\1>|<h([1-3]) id="(.*?)">(.*?)<\/h\2>|(?:<!-- answers: (.*?)-->\s*)?<(p|li|tr)>(.*?)<\/\6>/gs;
/** The Markdown renderer writes no others. */
const ENTITIES: Record<string, string> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&amp;': '&' };

const textOf = (html: string): string =>
  html
    .replace(/<[^>]*>/g, '')
    .replace(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity)
    .replace(/\s+/g, ' ')
    .trim();

const cellsOf = (html: string): string[] =>
  Array.from(html.matchAll(/<t[hd]\b.*?<\/t[hd]>/gs), ([cell]) => textOf(cell));

export function withPassages(name: string, page: string): { html: string; passages: Passage[] } {
  const source = SOURCES[name] ?? 'Manual';
  const passages: Passage[] = [];
  let pageTitle = '';
  let headings: string[] = [];
  let section = { id: '', title: '', count: 0 };
  const html = page.replace(
    BLOCK,
    (block, part, level, id, heading, answers, tag, content = '') => {
      if (part === 'thead') headings = cellsOf(block);
      if (level) {
        if (level === '1') pageTitle = textOf(heading);
        const prefix = source === 'Manual' && level !== '1' ? `${pageTitle}: ` : '';
        section = { id, title: prefix + textOf(heading), count: 0 };
      }
      const text = tag === 'tr' ? rowText(headings, cellsOf(content)) : textOf(content);
      // An instruction for a figure answers nothing.
      if (!text || text.startsWith('Try it.')) return block;
      const anchor = `${section.id}.${++section.count}`;
      passages.push({ source, title: section.title, href: `${name}#${anchor}`, text, answers });
      return `<${tag} id="${anchor}">${content}</${tag}>`;
    },
  );
  return { html, passages };
}

export const coursePassages = (): Passage[] =>
  readdirSync(join(ROOT, LESSONS))
    .sort()
    .flatMap((name) =>
      stepPassages(Number.parseInt(name, 10), JSON.parse(readText(`${LESSONS}/${name}`))),
    );
