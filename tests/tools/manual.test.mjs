// What the manual names exists. www/site/manual.test.ts follows its links, and
// tests/edge/readme.test.mjs runs the README's commands.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { filesUnder } from '../../tools/lib/files.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { SELECTIONS } from '../../tools/testing/plan.mjs';
import { SUITES } from '../../tools/testing/suites.mjs';

const read = (path) => readFileSync(inRoot(path), 'utf8').replaceAll('\r\n', '\n');
const PAGES = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'tests/README.md',
  ...['docs', 'src', 'www/src'].flatMap((folder) => filesUnder(folder, '.md')),
];
const BLOCKS = /^```.*?^```/gms;

/** Returns the product's source in these folders, without comments. */
function sourceOf(...folders) {
  return folders
    .flatMap((folder) => ['.ts', '.mjs', '.rs', '.json'].flatMap((end) => filesUnder(folder, end)))
    .filter((path) => !path.includes('.test.'))
    .map((path) => read(path).replace(/^\s*(\/\/|\/?\*).*/gm, ''))
    .join('\n');
}

/** Asserts that the pattern matches somewhere, and that every match is known. */
function check(pattern, isKnown, select = (text) => text) {
  const found = PAGES.flatMap((page) =>
    [...select(read(page)).matchAll(pattern)].map(([, ...groups]) => ({ page, groups })),
  );
  assert.ok(found.length > 0, `nothing matches ${pattern}`);
  const unknown = found.filter(({ page, groups }) => !isKnown(...groups, page));
  const names = unknown.map(({ page, groups }) => `${page}: ${groups.join(' ')}`);
  assert.deepEqual(names, []);
}

const prose = (text) => text.replace(BLOCKS, '').replace(/\s+/g, ' ');

test('every label in bold is a whole text of the page', () => {
  const code = sourceOf('www/src', 'www/content');
  const numbers = new Map([...code.matchAll(/const (\w+) = (\d+);/g)].map((it) => it.slice(1)));
  const source = code
    .replace(/(?<=\w )\$\{([A-Z_]+)\}(?= \w)/g, (text, name) => numbers.get(name) ?? text)
    .replace(/\s+/g, ' ')
    .replace(/ class="[\w -]*"/g, '');
  const has = (text, ends) =>
    ['>', '> ', "'", '`', '"'].some((start) =>
      ends.some((end) => source.includes(start + text + end)),
    );
  const isText = (text) => has(text, ['<', ' <', ':<', "'", '`', '"', '$']);
  const isKnown = (label, next) => {
    // Bold also marks a warning, and the first words of a list item.
    if (/[.:]$/.test(label) || /^(:| \(§)/.test(next)) return true;
    // The last word may be computed, as in "Kill C".
    const [, head, word] = /^(.*?)(\S+)$/.exec(label);
    return isText(label) || (head !== '' && has(head, ['$']) && isText(word));
  };
  check(/\*\*(.+?)\*\*(?=(.{0,3}))/g, isKnown, prose);
});

test('every flag is one that our commands parse, or one of another program', () => {
  const others = `allow-all allow-net allow-read data-binary disable-wasm-trap-handler example
    fuzz-dir grep lib locked mutate no-deps no-install nocapture open path px re release sanitizer test http2
    test-name-pattern durable-objects-code-update-mode`;
  const source = sourceOf('src/cli', 'www/server/cli', 'www/shared', 'tools/tasks', 'tools/lib');
  const isKnown = (flag) =>
    others.split(/\s+/).includes(flag) ||
    RegExp(
      `'(--)?${flag}['=]|\\b${flag}: \\{ type|^ +(pub )?${flag.replaceAll('-', '_')}: .*,$`,
      'm',
    ).test(source);
  const withoutLinksAndOutput = (text) => text.replace(/\]\(.*?\)|^```text.*?^```/gms, '');
  check(/(?<![\w-])--([a-z][a-z\d-]*)/g, isKnown, withoutLinksAndOutput);
});

test('every script, part of the tests, benchmark and soak exists', () => {
  const { scripts } = JSON.parse(read('package.json'));
  check(/npm run (?:-s )?([\w:]+)/g, (name) => name in scripts);
  check(/npm test -- ([a-z][\w-]*)(?![\w/-])/g, (name) => name in SUITES || name in SELECTIONS);
  const isBenchmark = (name) =>
    existsSync(inRoot(`tests/bench/${name}.mjs`)) &&
    RegExp(`^  '?${name}'?: `, 'm').test(read('tools/tasks/bench.mjs'));
  check(/npm run bench -- ([a-z][a-z-]*)/g, isBenchmark);
  const [soaks] = /const SOAKS = .*/.exec(read('tools/tasks/soak.mjs'));
  check(/npm run soak -- ([a-z]+)/g, (name) => RegExp(`\\b${name}\\b`).test(soaks));
});

test('every file and scenario exists, and has the item that is said to be in it', () => {
  check(/[` @]((?:src|tests|tools|www|docs)\/[\w./-]*\w)/g, (path) =>
    /^(tests\/fuzz\/corpus|www\/pkg)/.test(path) ? true : existsSync(inRoot(path)),
  );
  check(/`(\w+)` in `([\w/.-]+\.\w+)`/g, (item, path) => read(path).includes(item), prose);
  check(/scenario=([\w-]+)/g, (name) => existsSync(inRoot(`www/content/scenarios/${name}.json`)));
});

test('each link of the path of one write leads to a file that defines its name', () => {
  const links = [
    ...read('docs/contributing/one-write.md').matchAll(/\[`([#\w:]+)`\]\(\.\.\/\.\.\/(.*?)\)/g),
  ];
  assert.ok(links.length > 20);
  for (const [, name, path] of links) {
    const item = name.split('::').at(-1);
    const definition = RegExp(`(fn|function|struct|enum) ${item}\\b|^  ${item}\\(.*\\{$`, 'm');
    assert.match(read(path), definition, `${path} does not define ${name}`);
  }
});

test('only the table of releases names commits', () => {
  check(/`((?=\w*\d)[\da-f]{7,8})`/g, (_, page) => page === 'docs/contributing/formats.md');
});

test('only Upgrading, the changelog and the table of formats name earlier releases', () => {
  const [, ...earlier] = read('CHANGELOG.md').match(/(?<=^## )[\d.]+/gm);
  const isAllowed = (number, page) =>
    !earlier.includes(number) || /(upgrading|formats|CHANGELOG)\.md$/.test(page);
  check(/(?<![\d.])(\d+\.\d+\.\d+)/g, isAllowed);
});

test('no page introduces a term of the glossary in italics, as if to define it again', () => {
  const terms = read('docs/reference/glossary.md')
    .toLowerCase()
    .match(/(?<=^### ).*/gm);
  check(/(?<!\*)\*(\w[\w -]*?)s?\*(?!\*)/g, (term) => !terms.includes(term.toLowerCase()), prose);
});

test('the manual and wrangler.toml say that a deployment’s logs can hold keys', () => {
  assert.match(read('docs/guides/security.md'), /logs can hold keys/);
  assert.match(read('www/edge/wrangler.toml'), /logs can still hold keys/);
});

test('the README stays under 780 words', () => {
  const words = read('README.md').match(/\S+/g).length;
  assert.ok(words < 780, `${words} words`);
});

test('the README gives the lines of the node, without its tests, to the nearest thousand', () => {
  const thousandsIn = (...folders) => {
    const files = folders.flatMap((folder) => filesUnder(folder, '.rs'));
    const code = files
      .filter((path) => !path.includes('tests'))
      .map((path) => read(path).split(/^#\[cfg\(test\)\]\nmod \w+ \{/m)[0]);
    return `${Math.round(code.join('').split('\n').length / 1000)},000`;
  };
  const [, ...stated] = /about ([\d,]+) lines, and .*? ([\d,]+)\./.exec(read('README.md'));
  assert.deepEqual(stated, [thousandsIn('src/node'), thousandsIn('src/data', 'src/protocol')]);
});
