import { expect, test } from 'vitest';
import { hiddenDifferences } from './key-differences';

const differences = (...values: string[]) =>
  hiddenDifferences(values.map((value) => ({ value, clock: {} })));

const LONG = 'x'.repeat(3_000);
const LINES = 'a line\n'.repeat(1_000);

test.each([
  ['milk', 'eggs', ''],
  ['milk', 'milk', 'It has the same value as sibling 1.'],
  ['a\nb\n', 'a\nb\r\n', 'line endings: line 2 ends in CR LF here, and in LF there.'],
  [LINES.replaceAll('\n', '\r\n'), LINES, 'line 1 ends in LF here, and in CR LF there.'],
  ['a', 'a\n', 'at character 2, where it has “⟨U+000A⟩” and sibling 1 ends.'],
  [`${LONG}a`, LONG, 'at character 3,001, where it ends and sibling 1 has “a”.'],
  [`${LONG}😀`, `${LONG}😁`, 'at character 3,001, where it has “😁” and sibling 1 has “😀”.'],
])('a second sibling says what the list hides (%#)', (first, second, ending) => {
  const [none, text = ''] = differences(first, second);
  expect([none, text.slice(-ending.length)]).toEqual(['', ending]);
});

test('a sibling is compared with the closest earlier one', () => {
  const [, , third] = differences(`${LONG}a`, `${LONG}b${LONG}c`, `${LONG}b${LONG}d`);
  expect(third).toContain('from sibling 2 at character 6,002');
});

test('binary siblings that begin alike say at which byte they differ', () => {
  const start = '\xfe'.repeat(200);
  const values = [`${start}a`, `${start}b`, `${start}b`, '\xff'];
  const versions = values.map((bytes) => ({ value: { base64: btoa(bytes) }, clock: {} }));
  expect(hiddenDifferences(versions)).toEqual([
    '',
    'It first differs from sibling 1 at byte 201.',
    'The bytes shown are the same as those of sibling 2.',
    '',
  ]);
});
