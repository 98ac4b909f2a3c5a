// The terms in docs/glossary.md are generated from www/content/glossary.json:
// GLOSSARY=write node --test tests/tools/glossary.test.mjs

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';

const PAGE = inRoot('docs/glossary.md');
const GENERATED = /(<!-- terms: .*? -->\n).*(<!-- terms end -->)/s;
const entries = JSON.parse(readFileSync(inRoot('www/content/glossary.json'), 'utf8'));

function section({ term, also, definition, paper }) {
  const notes = [also.length > 0 && `Also: ${also.join(', ')}.`, paper && `Paper: §${paper}.`];
  const note = notes.filter(Boolean).join(' ');
  const heading = term[0].toUpperCase() + term.slice(1);
  return `### ${heading}\n\n${definition}\n${note ? `*${note}*\n` : ''}`;
}

test('each term and synonym names exactly one entry', () => {
  const names = entries.flatMap(({ term, also }) => [term, ...also].map((n) => n.toLowerCase()));
  const repeated = names.filter((name, index) => names.indexOf(name) !== index);
  assert.deepEqual(repeated, []);
});

test('a term is plain words, so its anchor is the term in lower case with hyphens', () => {
  for (const { term } of entries) assert.match(term, /^[A-Za-z]+([ -][A-Za-z]+)*$/);
});

test('the glossary page lists the terms of glossary.json', () => {
  const sorted = entries.toSorted((a, b) => a.term.localeCompare(b.term, 'en'));
  const page = readFileSync(PAGE, 'utf8').replaceAll('\r\n', '\n');
  assert.match(page, GENERATED);
  const terms = sorted.map(section).join('\n');
  const expected = page.replace(GENERATED, (_, start, end) => `${start}\n${terms}\n${end}`);
  if (process.env.GLOSSARY === 'write') return writeFileSync(PAGE, expected);
  assert.equal(page, expected, 'Run GLOSSARY=write node --test tests/tools/glossary.test.mjs');
});
