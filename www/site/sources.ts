/** Maps the repository's files to pages of the manual, and rewrites the links between them. */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourcePage } from '../shared/source-page.ts';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

const NAMED_PAGES: Record<string, string> = {
  'README.md': 'readme.html',
  'docs/README.md': 'index.html',
  'CONTRIBUTING.md': 'contributing.html',
  'CHANGELOG.md': 'changelog.html',
};
/** Code, which is matched only to be skipped, or the target of a link. */
const CODE_OR_LINK = /```[\s\S]*?```|`[^`]*`|\]\(([^)\s#:]+)(#[^)\s]*)?\)/g;
/** In the repository, links into the playground lead to `npm start`. On a site they stay on it. */
const LOCAL_PLAYGROUND = /(^\[\w+\]: |\]\()http:\/\/127\.0\.0\.1:5173\//gm;

export const readText = (path: string): string =>
  readFileSync(join(ROOT, path), 'utf8').replaceAll('\r\n', '\n');

export const isPicture = (path: string): boolean => /\.(gif|png|svg)$/.test(path);

export const isPage = (path: string): boolean =>
  Object.hasOwn(NAMED_PAGES, path) || /^docs\/.+\.md$/.test(path);

/**
 * Where a file of the repository is published, relative to `manual/`. The folder is flat, so a page
 * keeps its address when it moves to another folder of `docs/`.
 */
export function publishedAs(path: string): string {
  if (isPage(path)) return NAMED_PAGES[path] ?? `${posix.basename(path, '.md')}.html`;
  if (!isPicture(path)) return sourcePage(path);
  return `${path.replaceAll(/[^\w-]+/g, '-')}${posix.extname(path)}`;
}

/**
 * The Markdown of a page with its links pointing into the site, and the files that they lead to.
 * A link to a missing file is left as it is: manual.test.ts reports it.
 */
export function relink(page: string, text: string): { markdown: string; targets: string[] } {
  const targets: string[] = [];
  const markdown = text.replace(CODE_OR_LINK, (match, link?: string, anchor = '') => {
    if (!link) return match;
    const target = posix.join(posix.dirname(page), link).replace(/\/$/, '');
    if (target.startsWith('..') || !existsSync(join(ROOT, target))) return match;
    targets.push(target);
    return `](${publishedAs(target)}${isPage(target) ? anchor : ''})`;
  });
  return { markdown: markdown.replace(LOCAL_PLAYGROUND, '$1../'), targets };
}

/** A Markdown page that shows a source file, or lists a folder. */
export function listing(path: string): string {
  const isFolder = statSync(join(ROOT, path)).isDirectory();
  const text = isFolder ? readdirSync(join(ROOT, path)).sort().join('\n') : readText(path);
  const scenario = /^www\/content\/scenarios\/(.+)\.json$/.exec(path)?.[1];
  const run = scenario ? `[Run this scenario in the playground](../?scenario=${scenario})` : '';
  const fence = '`'.repeat(8);
  const code = `${fence}\n${text.trimEnd()}\n${fence}`;
  return [`# ${posix.basename(path)}`, `\`${path}\``, run, code].join('\n\n');
}

/** GitHub's anchors, so that a link works both in the repository and on the site. */
export const anchorOf = (heading: string): string =>
  heading
    .trim()
    .toLowerCase()
    .replaceAll(' ', '-')
    .replace(/[^\p{L}\p{N}_-]/gu, '');
