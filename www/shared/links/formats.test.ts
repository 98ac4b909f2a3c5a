/** The messages that share a link with packets, and the budget that they acknowledge. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Budget } from './budget';
import {
  decodeEnvelope,
  encodeEnvelope,
  isEnvelope,
  observerHello,
  readObserverHello,
  readWelcome,
  welcome,
} from './envelope';
import { answerOf, isOfLife, isOlder, QUESTION } from './life';
import { separates } from './partition';

test('an envelope is read as it was written', async () => {
  const id = fc.nat(2 ** 32 - 1);
  const kind = fc.constantFrom('command' as const, 'result' as const);
  const envelope = fc.record({ kind, to: id, from: id, observer: id, body: fc.uint8Array() });
  await fc.assert(
    fc.property(envelope, (one) => {
      const bytes = encodeEnvelope(one);
      expect([isEnvelope(bytes), isEnvelope(bytes.subarray(0, 12))]).toEqual([true, false]);
      expect(decodeEnvelope(bytes)).toEqual(one);
    }),
    { seed: 1 },
  );
});

test('a packet is not taken for an envelope or a liveness message', () => {
  for (const length of [1, 13, 17]) {
    const packet = new Uint8Array(length).fill(9);
    expect([isEnvelope(packet), isOfLife(packet)]).toEqual([false, false]);
  }
  const messages = [QUESTION, answerOf({ ms: 1, id: 1 }), Uint8Array.of(0, 0)];
  expect(messages.map(isOfLife)).toEqual([true, true, false]);
});

test('an observer’s hello and its welcome need their tags and their version', () => {
  const hello = observerHello(5);
  expect([...hello]).toEqual([3, 2, 0, 0, 0, 5]);
  expect([readObserverHello(hello), readWelcome(welcome(6))]).toEqual([5, 6]);
  expect(() => readWelcome(hello)).toThrow('not a valid handshake');
  expect(() => readWelcome(welcome(5).subarray(0, 5))).toThrow('not a valid handshake');
  expect(() => readWelcome(welcome(5).with(1, 1))).toThrow('incompatible release');
});

test('of two processes, exactly one is the older', () => {
  const lives = [1, 2].flatMap((ms) => [1, 2].map((id) => ({ ms, id })));
  for (const [i, one] of lives.entries()) {
    expect(lives.map((other) => isOlder(one, other))).toEqual(lives.map((_, j) => i > j));
  }
});

test('a node that no side lists is separated from nobody', () => {
  const pairs = [1, 2, 3].flatMap((a) => [1, 2, 3].map((b) => [a, b] as const));
  const separated = pairs.filter((pair) => separates({ sides: [[1], [2]] }, ...pair));
  expect(separated.join(' ')).toBe('1,2 2,1');
});

test('only the answer to a question frees the bytes that were sent before it', () => {
  const budget = new Budget(100);
  budget.onQuestion();
  budget.onQuestion();
  budget.onAnswer();
  budget.take(100);
  budget.onQuestion();
  budget.onAnswer();
  expect(budget.take(1)).toBe(false);
  budget.onAnswer();
  expect([budget.take(25), budget.wantsSign()]).toEqual([true, false]);
  expect([budget.take(75), budget.wantsSign(), budget.take(1)]).toEqual([true, true, false]);
});
