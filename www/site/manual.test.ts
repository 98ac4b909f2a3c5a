import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, onTestFinished, test, vi } from 'vitest';
import released from '../../tests/fixtures/released/manual-addresses.json' with { type: 'json' };
import catalogue from '../content/catalogue.json' with { type: 'json' };
import glossary from '../content/glossary.json' with { type: 'json' };
import { repository } from '../publish.ts';
import { withTerms } from './glossary.ts';
import { searchLayout } from './layouts.ts';
import { renderManual } from './manual.ts';
import { MOVED_PAGES, MOVED_SECTIONS } from './moved.ts';
import { publishedAs, ROOT, readText, relink } from './sources.ts';

const files = await renderManual();
const textOf = (name: string) => String(files.get(name));

const PAGES = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name.replaceAll('\\', '/')}`);

test('every page of docs/ is published at an address of its own', () => {
  expect(PAGES.filter((page) => !files.has(publishedAs(page)))).toEqual([]);
  const addresses = [...PAGES.map(publishedAs), ...Object.keys(MOVED_PAGES)];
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
  expect(open('contents.html')).toBe('index.html');
  expect(open('index.html#limits')).toBe('readme.html#limits');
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

/** Runs redirect.js on the page at `address`, if it loads it, and returns the resulting address. */
function open(address: string): string {
  const base = 'https://host.example/path/manual/';
  const [page = ''] = address.split('#');
  if (!textOf(page).includes(' src="redirect.js"></script>')) return address;
  const links = (pattern: RegExp) =>
    [...textOf(page).matchAll(pattern)].map(([, id, href]) => ({ id, href: base + href }));
  const selected: Record<string, unknown[]> = {
    'a.moved': links(/<a class="moved" id="(.+?)" href="(.+?)"/g),
    'a#new-page': links(/<a id="(new-page)" href="(.+?)"/g),
  };
  let result = base + address;
  runInNewContext(textOf('redirect.js'), {
    URL,
    addEventListener() {},
    document: {
      getElementById: (id: string) => textOf(page).includes(` id="${id}"`),
      querySelector: (selector: string) => selected[selector]?.[0],
      querySelectorAll: (selector: string) => selected[selector],
    },
    location: {
      hash: new URL(result).hash,
      replace(url: URL | string) {
        result = new URL(url, result).href;
      },
    },
  });
  return result.replace(base, '');
}

test('every address that a release published still leads to a heading', () => {
  const dead: string[] = [];
  for (const [name, anchors] of Object.entries(released)) {
    if (!files.has(name)) dead.push(name);
    for (const anchor of anchors.split(' ').filter(Boolean)) {
      const [page = '', id] = open(open(`${name}#${anchor}`)).split('#');
      if (!RegExp(`<h[1-3] id="${id}"`).test(textOf(page))) dead.push(`${name}#${anchor}`);
    }
    // The Content-Security-Policy allows no inline script or style.
    expect(textOf(name)).not.toMatch(/<script(?![^>]* src=)|<style|<[^>]* (on\w+|style)=/);
  }
  expect(dead).toEqual([]);
});

test('the address of a released search hit leads to its section if the passage is gone', () => {
  expect(open('capacity.html#load-shedding.2')).toBe('deviations.html#d37-load-shedding');
  expect(open('capacity.html#adding-nodes.3')).toBe('explore.html#adding-nodes');
  expect(open('dependencies.html#npm.2')).toBe('dependencies.html#npm');
  expect(open('classes.html#votes.2')).toBe('classes.html#votes.2');
});

test('no redirect hides a section that exists', () => {
  const hidden = Object.entries(MOVED_SECTIONS).flatMap(([page, sections]) =>
    Object.keys(sections).filter((id) => RegExp(`<h\\d id="${id}"`).test(textOf(page))),
  );
  expect(hidden).toEqual([]);
});

test('the search covers every users’ page, and no contributors’ page', () => {
  const isSearched = (page: string) => textOf('passages.json').includes(`"${publishedAs(page)}#`);
  const all = [...PAGES, 'README.md', 'CONTRIBUTING.md'];
  expect(all.filter(isSearched)).toEqual(
    all.filter((page) => !/contributing|docs\/README/i.test(page)),
  );
});

test('a removed page redirects to its section, and keeps a fragment', () => {
  expect(open('swarm.html')).toBe('writing-tests.html#swarm-testing');
  expect(open('fuzzing.html#paranoid-mode')).toBe('writing-tests.html#paranoid-mode');
});

test('a page that lost a section redirects only that section', () => {
  for (const address of ['classes.html', 'classes.html#votes', 'index.html#manual']) {
    expect(open(address)).toBe(address);
  }
});
