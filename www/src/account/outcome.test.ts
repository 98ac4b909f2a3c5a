import { expect, test } from 'vitest';
import { requestText, subjectOf } from './outcome';

test.each([
  ['An Nguyen', 'An Nguyen’s write', 'An Nguyen’s write'],
  ['the boss', 'the boss’s write', 'the boss’s write'],
  ['The shopper', 'the shopper’s write', 'The shopper’s write'],
  ['You', 'your write', 'Your write'],
  [undefined, 'the write', 'The write'],
])('only the page’s own names for a client change their case: %s', (client, inside, first) => {
  const request = { client, kind: 'put' };
  expect([requestText(request), subjectOf(request)]).toEqual([inside, first]);
});
