import { expect, test } from 'vitest';
import { csv } from './csv.ts';

const written = (value: string | number) => csv([[value]], { isVerbatim: true }).slice(1, -2);

test.each(['1:0', '3-4', '1/2', '007', '1e5', '2.50', '12345678901234567', '=1+1', '-5', '@a'])(
  'a spreadsheet gets %s as text',
  (text) => expect(written(text)).toBe(`'${text}`),
);

test('other texts and all numbers are unchanged, and a formula cannot hide in a text', () => {
  const same = ['42', '0', '2 siblings', '2026-01-05T09:00:00.000Z', 'a  b', -5];
  expect(same.map(written)).toEqual(same.map(String));
  expect(['x;=1', 'x\n=1', 'a"b'].map(written)).toEqual([`"x;'=1"`, `"x\n'=1"`, '"a""b"']);
});

test('a program gets exact values, except where a spreadsheet would run a formula', () => {
  const exact = (value: string) => csv([[value]], { isExact: true }).slice(2, -3);
  const same = ['0012345', '1.5', '2026-12-28', '12345678901234567', 'a  b'];
  expect(same.map(exact)).toEqual(same);
  expect(['=1+1', ' @a', 'x;-1', 'x\n=1'].map(exact)).toEqual(["'=1+1", "' @a", "x;'-1", 'x =1']);
});
