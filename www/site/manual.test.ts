import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import catalogue from '../content/catalogue.json' with { type: 'json' };
import glossary from '../content/glossary.json' with { type: 'json' };
import { repository } from '../publish.ts';
import { withTerms } from './glossary.ts';
import { searchLayout } from './layouts.ts';
import { renderManual } from './manual.ts';
import { publishedAs, ROOT, readText, relink } from './sources.ts';

const files = await renderManual();
const textOf = (name: string) => String(files.get(name));

const PAGES = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name.replaceAll('\\', '/')}`);

test('every page of docs/ is published at an address of its own', () => {
  expect(PAGES.filter((page) => !files.has(publishedAs(page)))).toEqual([]);
  const addresses = PAGES.map(publishedAs);
  expect(addresses).toEqual([...new Set(addresses)]);
});

test('the navigation lists every page of docs/ except the index that it comes from', () => {
  const [navigation = ''] = /<nav id="all-pages".*<\/nav>/.exec(textOf('wire.html')) ?? [];
  const missing = PAGES.filter((page) => !navigation.includes(`"${publishedAs(page)}"`));
  expect(missing).toEqual(['docs/README.md']);
});

test('every link is relative, and leads to a published file and an existing anchor', () => {
  const outside = /^(https?:|\.\.\/(icon\.svg|\?.*)?$)/;
  const dead: string[] = [];
  for (const page of [...files.keys()].filter((name) => name.endsWith('.html'))) {
    for (const [, link = ''] of textOf(page).matchAll(/<\w+ [^>]*?(?:href|src)="([^"]*)"/g)) {
      if (outside.test(link)) continue;
      const [file, anchor] = link.split('#');
      const target = file || page;
      const hasAnchor = !anchor || textOf(target).includes(` id="${decodeURI(anchor)}"`);
      if (!files.has(target) || !hasAnchor) dead.push(`${page}: ${link}`);
    }
  }
  expect(dead).toEqual([]);
});

test('the page and the manual link to a repository only if the build has one', () => {
  const links = () => [
    repository.transformIndexHtml().map(({ attrs }) => `${attrs?.id} ${attrs?.href}`),
    searchLayout().match(/<a [^>]*>Source<\/a>/g),
  ];
  expect(links()).toEqual([[], null]);
  vi.stubEnv('SITE_REPOSITORY', 'https://git.example/ann/playground');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(links()).toEqual([
    ['repository https://git.example/ann/playground'],
    ['<a href="https://git.example/ann/playground" rel="noreferrer" target="_blank">Source</a>'],
  ]);
});

test('each term and synonym names exactly one entry of the glossary', () => {
  const names = glossary.flatMap(({ term, also }) => [term, ...also].map((n) => n.toLowerCase()));
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

test('the glossary’s Markdown has the current definitions', async () => {
  await expect(withTerms(readText('docs/reference/glossary.md'))).toMatchFileSnapshot(
    '../../docs/reference/glossary.md',
  );
});

test('each term of the glossary has the anchor that lessons link to', () => {
  for (const { term } of glossary) {
    expect(textOf('glossary.html')).toContain(`id="${term.toLowerCase().replaceAll(' ', '-')}"`);
  }
});

test('each lesson names a function, and the site shows the file that has it', () => {
  const lessons = readdirSync(join(ROOT, 'www/content/lessons')).map((name) => parseInt(name, 10));
  expect(catalogue.code.map(({ lesson }) => lesson)).toEqual(lessons);
  for (const { file, name } of catalogue.code) {
    expect(textOf(publishedAs(file)).includes(`fn ${name}(`), `${name} in ${file}`).toBe(true);
  }
});

test('the manual opens on its index', () => {
  expect(textOf('index.html')).toContain('<h1 id="manual">');
});

test('no link of the site leads to the address of npm start', () => {
  const isLocal = (name: string) => textOf(name).includes('href="http://127.0.0.1');
  expect([...files.keys()].filter(isLocal)).toEqual([]);
});

test('the README links each mechanism to the file that its lesson names', () => {
  const rows = [...readText('README.md').matchAll(/^\|.*\?lesson=(\d+)/gm)];
  expect(rows).not.toEqual([]);
  for (const [row, number] of rows) {
    expect(row).toContain(catalogue.code.find(({ lesson }) => lesson === Number(number))?.file);
  }
});

test('some page shows every picture', () => {
  const pictures = readdirSync(join(ROOT, 'docs/pictures'));
  expect(pictures.filter((name) => !files.has(publishedAs(`docs/pictures/${name}`)))).toEqual([]);
});

test('links are rewritten, and code that looks like a link is not', () => {
  const code = '`[a](wire.md)`\n```\n[a](wire.md)\n```\n';
  const links =
    '[a](wire.md#frames) [b](../../README.md) [c](../../Cargo.toml) [d](https://a.example)';
  const onSite = '[a](wire.html#frames) [b](readme.html) [c](source-Cargo-toml.html)';
  expect(relink('docs/contributing/x.md', code + links)).toEqual({
    markdown: `${code}${onSite} [d](https://a.example)`,
    targets: ['docs/contributing/wire.md', 'README.md', 'Cargo.toml'],
  });
});

test('no page has an inline script or style, which the Content-Security-Policy forbids', () => {
  const inline = /<script(?![^>]* src=)|<style|<[^>]* (on\w+|style)=/;
  expect(PAGES.map(publishedAs).filter((name) => inline.test(textOf(name)))).toEqual([]);
});

test('the search covers every users’ page, and no contributors’ page', () => {
  const isSearched = (page: string) => textOf('passages.json').includes(`"${publishedAs(page)}#`);
  const all = [...PAGES, 'README.md', 'CONTRIBUTING.md'];
  expect(all.filter(isSearched)).toEqual(
    all.filter((page) => !/contributing|docs\/README/i.test(page)),
  );
});
