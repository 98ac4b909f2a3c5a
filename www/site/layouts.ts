/** The HTML around a page of the manual. */

import { THEME_NAMES } from '../src/ui/theme-setting.ts';

export const ARTICLE = 'how-dynamo-works.html';

/** What Eleventy passes to a layout. `permalink` is the page's published name. */
export interface PageData {
  title: string;
  permalink: string;
  content: string;
}

interface Chapter {
  title: string;
  pages: { title: string; href: string }[];
}

export const SEARCH = 'find.html';

const SEARCH_FORM = `<form role="search" action="${SEARCH}"><input type="search" name="q" \
aria-label="Search" placeholder="Search, or ask a question" maxlength="200"></form>`;
const THEME_BUTTONS = Object.entries(THEME_NAMES).map(
  ([choice, name]) => `<button value="${choice}">${name}</button>`,
);
const THEME_MENU = `<details class="theme-menu"><summary aria-label="Theme" title="Theme"></summary>\
<div tabindex="-1">${THEME_BUTTONS.join('')}</div></details>`;
const ICON = '../icon.svg';

/** The table of contents: the headings and table rows of the index, docs/README.md. */
export function contentsOf(index: string): Chapter[] {
  return index
    .split('\n## ')
    .slice(1)
    .map((text) => ({
      title: text.slice(0, text.indexOf('\n')),
      pages: [...text.matchAll(/^\| \[(.+?)\]\((.+?)\)/gm)].map(([, title = '', href = '']) => ({
        title,
        href,
      })),
    }))
    .filter(({ pages }) => pages.length > 0);
}

export function manualLayout(page: PageData, contents: readonly Chapter[]): string {
  const chapters = contents.map(({ title, pages }) => {
    const items = pages.map((one) => `<li>${link(one.href, one.title, page)}</li>`);
    return `<p>${escaped(title)}</p><ul>${items.join('')}</ul>`;
  });
  const body = `<div class="manual">
<main id="main-text">${scrollable(page.content)}</main>
<nav id="all-pages" class="contents" aria-label="Pages of the manual">${chapters.join('')}</nav>
</div>`;
  const toContents = '<a class="to-contents" href="#all-pages">Contents</a>';
  return document(page, '', body, toContents);
}

/** The search's own page. `search.ts` fills its list. */
export function searchLayout(): string {
  const page = { title: 'Search', permalink: SEARCH, content: '' };
  const body = `<main id="main-text" class="search"><h1>Search</h1>${SEARCH_FORM}
<p role="status"><noscript>The search needs JavaScript.</noscript></p><ol></ol>
<p>The search omits the <a href="index.html#for-contributors">pages for contributors</a>.</p></main>`;
  return document(page, '<script type="module" src="search.js"></script>', body);
}

export function document(page: PageData, head: string, body: string, extraLink = ''): string {
  const title = page.permalink === 'readme.html' ? 'README' : page.title;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)} · Dynamo Playground</title>
<link rel="icon" href="${ICON}">
<script src="theme.js"></script>
<link rel="stylesheet" href="manual.css">
${head}
</head>
<body>
<header class="site"><a class="skip" href="#main-text">Skip to the text</a>
<a class="home" href="../"><img src="${ICON}" alt="" width="24" height="24">Dynamo Playground</a>
<nav aria-label="Site">${link(ARTICLE, 'Dynamo in 15 minutes', page)}
${link('index.html', 'Manual', page)} ${link('glossary.html', 'Glossary', page)} ${extraLink}
${sourceLink()}</nav>
${page.permalink === SEARCH ? '' : SEARCH_FORM}${THEME_MENU}</header>
${body}
</body>
</html>
`;
}

/** Sends no Referer, which could carry what the reader has searched for. */
function sourceLink(): string {
  const { SITE_REPOSITORY: href } = process.env;
  return href ? `<a href="${escaped(href)}" rel="noreferrer" target="_blank">Source</a>` : '';
}

function link(href: string, text: string, { permalink }: PageData): string {
  const current = href === permalink ? ' aria-current="page"' : '';
  return `<a href="${escaped(href)}"${current}>${escaped(text)}</a>`;
}

/** Wide tables and code scroll sideways, so the keyboard must be able to reach them. */
export const scrollable = (html: string): string =>
  html
    .replaceAll('<table>', '<div class="table" tabindex="0"><table>')
    .replaceAll('</table>', '</table></div>')
    .replaceAll('<pre>', '<pre tabindex="0">');

export const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
