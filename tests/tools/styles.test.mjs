// All features share one shadow root, and some stylesheets stay there after their first use. A
// feature's rules must therefore not match the elements of another folder.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { test } from 'node:test';
import postcss from 'postcss';
import { inRoot } from '../../tools/lib/paths.mjs';

/** The speaker's notes and the printed sheet are documents of their own. */
const SEPARATE = ['features/lessons/speaker.css', 'features/practice/sheet.css'];
/** The classroom and the demonstration reuse the rules for a lesson's questions. */
const SHARED = ['features/lessons → features/classroom', 'features/lessons → features/shop'];

const paths = readdirSync(inRoot('www/src'), { recursive: true }).map((path) =>
  path.replaceAll('\\', '/'),
);
const read = (path) => readFileSync(inRoot(`www/src/${path}`), 'utf8');

/** By folder, the class names that its source sets literally. */
function classesByFolder() {
  const folders = new Map();
  for (const path of paths.filter((one) => /(?<!\.test)\.ts$/.test(one))) {
    const folder = posix.dirname(path);
    const attributes = [...read(path).matchAll(/class(?:="|Name = ')([^"'$]*)/g)];
    const names = attributes.flatMap(([, value]) => value.split(/\s+/));
    folders.set(folder, new Set([...(folders.get(folder) ?? []), ...names]));
  }
  return folders;
}

function selectorsOf(path) {
  const selectors = [];
  postcss.parse(read(path)).walkRules((rule) => {
    selectors.push(...rule.selectors);
  });
  return selectors;
}

/** The class names that a selector requires. */
const required = (selector) =>
  selector.replace(/:not\([^)]*\)/g, '').match(/(?<=\.)[a-z][\w-]*/gi) ?? [];

test('a feature’s rule for its own class matches no element of another folder', () => {
  const folders = classesByFolder();
  const sheets = paths.filter((path) => /^features\/.*\.css$/.test(path));
  const leaks = [];
  const shared = new Set();
  for (const sheet of sheets.filter((path) => !SEPARATE.includes(path))) {
    const owner = posix.dirname(sheet);
    for (const selector of selectorsOf(sheet)) {
      const names = required(selector);
      if (!folders.get(owner).has(names[0])) continue;
      for (const [folder, classes] of folders) {
        if (folder === owner || !names.every((name) => classes.has(name))) continue;
        const pair = `${owner} → ${folder}`;
        if (SHARED.includes(pair)) shared.add(pair);
        else leaks.push(`${sheet}: ${selector} also matches in ${folder}`);
      }
    }
  }
  assert.deepEqual(leaks, []);
  assert.deepEqual([...shared], SHARED);
});

test('no text decoration has several values, which Safari ignores', () => {
  const sheets = paths.filter((path) => path.endsWith('.css'));
  assert.deepEqual(
    sheets.filter((path) => /text-decoration: [^;]* /.test(read(path))),
    [],
  );
});
