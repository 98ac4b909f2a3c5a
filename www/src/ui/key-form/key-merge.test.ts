/** The form's proposals and refusals. tests/screen/key-form.test.mjs uses the form itself. */

import { expect, test } from 'vitest';
import { lookalike, visible } from '../invisible';
import { curlCommands, keysAddress } from './key-curl';
import { Merge } from './key-merge';
import { metadataOf } from './key-metadata';

const mergeOf = (...versions: object[]) => new Merge({ key: 'k', versions });

test('plain lists get their union, whatever tombstones are among them', () => {
  const metadata = { 'content-type': 'text/plain; charset=utf-8' };
  const merge = mergeOf(
    { deleted: true },
    { value: 'thé,1,5 kg', metadata },
    { value: 'eggs, thé' },
  );
  expect(merge.value).toBe('thé, 1,5 kg, eggs');
});

test.each([
  ...[...'[](){}<>"\'`“’«\n\r\t\u2028'].map((sign) => ({ value: `b${sign}` })),
  { value: 'b', metadata: { 'content-type': 'text/csv' } },
  { value: 'b', metadata: { 'Content-Type': 'text/plainer' } },
])('with %j, the proposal is a copy of one sibling', (other) => {
  expect(mergeOf({ value: 'a,a' }, other).value).toBe('a,a');
});

test('a carriage return is never proposed, and an empty merge replaces no value', () => {
  expect(mergeOf({ value: 'a\r\n' }, { value: 'b' }).value).toBe('b');
  expect(() => mergeOf({ value: 'a\r\n' }, { value: 'b\r' }).content()).toThrow('is empty');
  expect(mergeOf({ value: '' }, { deleted: true }).content().value).toBe('');
});

test('only metadata with several values must be picked', () => {
  const merge = mergeOf(
    { value: 'a', metadata: { colour: 'red', size: 'a=b, c', own: '' } },
    { value: 'b', metadata: { colour: 'blue', size: 'a=b, c' } },
  );
  expect(merge.choices.map(({ options }) => options)).toEqual([
    ['red', 'blue'],
    ['a=b, c'],
    ['', null],
  ]);
  expect(() => merge.content()).toThrow('Pick a value for the metadata “colour”.');
  merge.choices[0].picked = 'blue';
  expect(merge.content().metadata).toEqual({ colour: 'blue', size: 'a=b, c', own: '' });
});

test.each([
  [[['', 'red']], '“red” needs a name'],
  [[[' ', 'red']], 'needs a name'],
  [
    [
      ['a', '1'],
      ['a', '2'],
    ],
    '“a” twice',
  ],
  [[['colour=red; size=2', '']], 'in its own field'],
  [[['size: 2', '']], 'in its own field'],
  [[['__proto__', 'x']], 'cannot have the name'],
])('the metadata %j is refused', (pairs, error) => {
  expect(() => metadataOf(pairs.map(([name, value]) => ({ name, value })))).toThrow(error);
});

test.each([
  ['café au lait', 'café au lait'],
  [' café  au lait ', '␣café␣␣au lait␣'],
  ['cafe\u0301 au lait', 'cafe⟨U+0301⟩ au lait'],
  ['café\u00a0au\u200b lait\n', 'café⟨U+00A0⟩au⟨U+200B⟩ lait⟨U+000A⟩'],
  ['\ufeffcafé au lait\ufe0f', '⟨U+FEFF⟩café au lait⟨U+FE0F⟩'],
])('the key %j is shown as %s', (key, shown) => {
  expect(visible(key)).toBe(shown);
  const others = ['cafe au lait', 'Café au lait', 'caféau lait', key];
  expect(lookalike(key, others)).toBeUndefined();
  expect(lookalike(key, [...others, 'café au lait\t'])).toBe('café au lait\t');
});

test('only a server has an address for its keys', () => {
  expect(keysAddress('wss://h/nodes/A/rings/r/socket')).toBe('https://h/nodes/A/rings/r/keys');
  expect(['', 'ws://h/rooms/123456/ring?pass=x'].map(keysAddress)).toEqual([undefined, undefined]);
});

test('curl gets the exact key and the undisputed metadata, and the shell expands neither', () => {
  const metadata = { 'content-type': "a/b'$(x)", by: 'é', 'no header': 'x' };
  const versions = ['1', '2'].map((size) => ({ metadata: { ...metadata, size } }));
  const { write } = curlCommands('http://h/keys', "it's/ &", versions);
  expect(write.slice(write.indexOf(" -H '"))).toBe(
    String.raw` -H 'Content-Type: a/b'\''$(x)' -H 'X-Dynamo-Meta-by*: UTF-8'\'''\''%C3%A9'` +
      String.raw` -T resolved.bin 'http://h/keys?key=it'\''s%2F%20%26'`,
  );
});

test.each([
  ['한', '한'.normalize('NFD')],
  ['\u03a9', '\u2126'],
  ['a', 'a\u2800'],
])('%s and the key that only looks like it are shown differently', (plain, other) => {
  expect(lookalike(plain, [other])).toBe(other);
  expect([visible(plain), visible(other)]).toEqual([plain, expect.stringContaining('⟨U+')]);
});
