import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLine } from './json-line.ts';

const TRICKY = fc.string({ unit: fc.constantFrom(...'[[[{{",\\a'), size: 'medium' });
const nested = (depth: number, inner: string) => '['.repeat(depth) + inner + ']'.repeat(depth);

test('brackets, quotes and backslashes in strings do not count', () => {
  fc.assert(
    fc.property(fc.dictionary(TRICKY, TRICKY), (fields) => {
      const text = JSON.stringify(fields);
      const deepest = `[${text},${nested(14, text)}]`;
      expect(parseLine(deepest)).toEqual(JSON.parse(deepest));
      expect(() => parseLine(`[${text},${nested(15, text)}]`)).toThrow('nested more than 16');
    }),
  );
});

test.for(['[', '{"a":'])('a line that repeats %s is rejected before it is parsed', (opening) => {
  expect(() => parseLine(opening.repeat(1 << 20))).toThrow('nested more than 16 levels');
});

test('a flat line of too many values is rejected', () => {
  expect(() => parseLine(`{"versions":[${'{},'.repeat(500_000)}`)).toThrow('more than 1000000');
});

test('the record with the most values that a replica can store is accepted', () => {
  const metadata = Object.fromEntries(Array.from({ length: 1_024 }, (_, i) => [i, '']));
  const line = JSON.stringify({ key: 'k', versions: Array(256).fill({ value: '', metadata }) });
  expect(parseLine(line)).toHaveProperty('versions.length', 256);
});

test('an unfinished string is a syntax error', () => {
  expect(() => parseLine('{"key":"a\\"')).toThrow(SyntaxError);
});
