import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { appendEntry, type Entry } from './append';

const HEAL = { at_ms: 5, heal: {} };
const LINE = '{ "at_ms": 5, "heal": {} }';

function appended(doc: string, entry: Entry = HEAL): string {
  const changes = appendEntry(doc, entry);
  return EditorState.create({ doc }).update({ changes }).newDoc.toString();
}

test.each([
  ['[]', `[\n  ${LINE}\n]`],
  ['null', `[\n  ${LINE}\n]`],
  ['[ // none, yet\n]', `[ // none, yet\n  ${LINE}\n]`],
  ['[\n\t{ }\n]', `[\n\t{ },\n\t${LINE}\n]`],
  ['[\n   {} // a, b ]\n]', `[\n   {}, // a, b ]\n   ${LINE}\n]`],
  ['[\n  {},\n  /* last */\n]', `[\n  {},\n  /* last */\n  ${LINE},\n]`],
  ['[{}]', `[{},\n  ${LINE}\n]`],
])('appending to %j keeps comments and layout', (before, after) => {
  const scenario = (script: string) =>
    `\`\`\`json\n{ "title": "“a” ]", “script”: ${script}, "until_ms": 9 }\n\`\`\``;
  expect(appended(scenario(before))).toBe(scenario(after));
});

test('a missing script is added, and the run is extended to the action', () => {
  expect(appended('{\n  "until_ms": 1\n}')).toBe(
    `{\n  "until_ms": 5,\n  "script": [\n    ${LINE}\n  ]\n}`,
  );
});

test('an operation gets another name if the text has its name', () => {
  const text = '{ "until_ms": 9, "script": [{ "at_ms": 8, "get": { "as": "g1" } }] }';
  expect(appended(text, { at_ms: 5, get: { as: 'g1' } })).toContain('"as": "g1-2"');
});
