import { expect, test } from 'vitest';
import { encodeRejection, throwIfRejection } from './rejection';

test.each([
  ['OtherSettings', 'any words', 'Conflict'],
  ['OtherRelease', 'any words', 'Conflict'],
  ['RingHasZones', 'any words', 'RingHasZones'],
  ['Error', 'the secret does not match', 'Error'],
])('a rejection for %s (%s) arrives as %s', (sent, message, name) => {
  const receive = () => throwIfRejection(encodeRejection({ name: sent, message }));
  expect(receive).toThrow(expect.objectContaining({ name, message }));
});
