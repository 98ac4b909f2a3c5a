import { expect, test } from 'vitest';
import { withoutPunctuation } from './punctuation';

test.each([
  ['/?lesson=2', '.'],
  ['/?lesson=2', ').'],
  ['/?live', '!?'],
  ['/#run=1.ab-_', '%E2%80%9D,'],
  ['/#ring=a.00ff&via=ws://b/socket', '%3E'],
  ['/?scenario={"version":1}', '.'],
])('%s loses a trailing %s', (address, added) => {
  expect([address + added, address].map(withoutPunctuation)).toEqual([address, address]);
});

test('a path is left alone', () => {
  expect(withoutPunctuation('/notes/(old)')).toBe('/notes/(old)');
});
