/**
 * The HTML of the article. In its Markdown, `##` begins a section and `###` a fold. The comment
 * `<!-- figure: NAME STAGE -->` puts a figure into the section, and the next paragraph says what to try.
 * A bold letter is a node, and gets that node's colour.
 *
 * Learners rarely search for the text's own words, so a comment `<!-- answers: … -->` before a
 * paragraph lists questions that should find it. Add one when a search misses.
 */

import glossary from '../content/glossary.json' with { type: 'json' };
import { tied } from '../src/state/content/format.ts';
import { ARTICLE, document, escaped, type PageData, scrollable } from './layouts.ts';
import { anchorOf } from './sources.ts';

const DESCRIPTION =
  'How Amazon’s Dynamo keeps accepting writes while machines fail, with figures to work by hand.';
const FIGURE = /<!-- figure: ([\w-]+)(?: (\d))? -->\s*(<p>.*?<\/p>)/s;

/** Without JavaScript, and in print, only the paragraph is shown. `article.ts` fills the figure. */
const withFigure = (section: string, title: string): string =>
  section.replace(
    FIGURE,
    (_, name, stage = 1, task) => `<div class="try">${task}</div>
<figure class="live" aria-label="Figure: ${title}" data-name="${name}" data-stage="${stage - 1}"></figure>`,
  );

function withFolds(section: string): string {
  const [text, ...folds] = section.split('<h3>');
  const details = folds.map(
    (fold) => `<details><summary><h3>${fold.replace('</h3>', '</h3></summary>')}</details>`,
  );
  return text + details.join('');
}

const withDefinitions = (html: string): string =>
  html.replace(/<a href="glossary\.html#(.+?)"/g, (link, anchor) => {
    const entry = glossary.find(({ term }) => anchorOf(term) === anchor);
    return entry ? `${link} data-definition="${escaped(entry.definition)}"` : link;
  });

const NODES = 'ABCDEFG';

const withNodes = (html: string): string =>
  html.replace(
    RegExp(`<strong>([${NODES}])</strong>`, 'g'),
    (_, name) => `<b translate="no" class="node-tag tint-${NODES.indexOf(name)}">${name}</b>`,
  );

/** A preview needs absolute addresses, which only `SITE_URL` can give. */
function previewTags(title: string): string {
  const { SITE_URL: site } = process.env;
  const properties = {
    type: 'article',
    title,
    description: DESCRIPTION,
    image: site ? new URL('preview.png', site) : '../preview.png',
    ...(site && { url: new URL(`manual/${ARTICLE}`, site) }),
  };
  return Object.entries(properties)
    .map(([name, value]) => `<meta property="og:${name}" content="${escaped(`${value}`)}">`)
    .join('\n');
}

/** `engineTag` lets all figures share one download of the engine. */
export function articleLayout(page: PageData, engineTag: string): string {
  const html = withNodes(withDefinitions(tied(scrollable(page.content))));
  const [opening = '', ...sections] = html.split(/(?=<h2)/);
  const titleOf = (section: string) => /<h2>(.*?)<\/h2>/.exec(section)?.[1] ?? '';
  const contents = sections
    .map(titleOf)
    .map((title) => `<li><a href="#${anchorOf(title)}">${title}</a></li>`);
  const rows = sections.map(
    (one) => `<section>${withFolds(withFigure(one, titleOf(one)))}</section>`,
  );
  const head = `<meta name="description" content="${DESCRIPTION}">
${previewTags(page.title)}
<meta name="twitter:card" content="summary_large_image">
${engineTag}
<link rel="stylesheet" href="article.css">
<script type="module" src="article.js"></script>`;
  const body = `<main id="main-text" class="article">
<header id="how-dynamo-works">${withFigure(opening, 'A node to kill')}</header>
<nav aria-label="Contents"><ol>${contents.join('')}</ol></nav>
${rows.join('\n')}</main>`;
  return document(page, head, body);
}
