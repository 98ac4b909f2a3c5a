/** The wording of a request's steps, and the verdicts that a run rarely reaches. */

import { expect, test } from 'vitest';
import { plainText } from '../state/node-marks';
import { stepText } from './steps';
import { RequestNarrator } from './steps-of-request';

const SENT = { is: 'step-sent', kind: 'put', from: 'A' };
const FALLBACK = { node: 'D', isFallback: true, transport: 'WebSocket' };
const ACKNOWLEDGED = { is: 'step-acknowledged', ...FALLBACK, need: 2 };

test.each(
  Object.entries({
    'A keeps a copy, and sends the write over BroadcastChannel to B, and over WebSocket to the fallback node D.':
      { ...SENT, to: [{ node: 'A' }, { node: 'B', transport: 'BroadcastChannel' }, FALLBACK] },
    'A has no acknowledgement from C, so it sends the write over WebSocket to the fallback node D.':
      { ...SENT, to: [FALLBACK], retry: { silent: ['C'] } },
    'D acknowledges the write over WebSocket. A sloppy quorum counts that as acknowledgement 2 of 2.':
      { ...ACKNOWLEDGED, place: 2 },
    'D acknowledges the write over WebSocket. A strict quorum does not count a fallback node.': {
      ...ACKNOWLEDGED,
      place: 'uncounted',
    },
    'With 1 replica, a strict quorum would have accepted this write too. The hints still matter: they are extra copies, from which B and C will catch up.':
      { is: 'step-strict-accepts', acknowledged: 1, absent: ['B', 'C'], hasHandoff: true },
    'A strict quorum would have refused this write: W = 3, but no replica could be reached. The sloppy quorum saved it.':
      { is: 'step-strict-refuses', need: 3, reachable: 0 },
  }),
)('%s', (text, statement) => expect(plainText(stepText([statement]))).toBe(text));

test('the verdict needs a hint, and claims a refusal only for unreachable replicas', () => {
  const ring = { need: 2, replicas: [0, 1], isSloppy: true, nameOf: String, isDown: () => true };
  const verdict = (fallback_for, isReached) => {
    const calls = [{ node: 2, fallback_for, answered_ms: 1 }];
    const reaches = (node) => node === 0 || isReached;
    return new RequestNarrator({ ...ring, calls, reaches }).lessonOfHints(true)[1];
  };
  const calls = [0, 1, 2].map((node) => ({
    node,
    fallback_for: node === 2 ? 3 : null,
    answered_ms: 1,
  }));
  const enough = new RequestNarrator({ ...ring, calls, reaches: () => true }).lessonOfHints(true);
  expect(enough[1]).toMatchObject([{ is: 'step-strict-accepts', acknowledged: 2 }]);
  expect(verdict(1, false)).toEqual([{ is: 'step-strict-refuses', need: 2, reachable: 1 }]);
  expect(verdict(null, false) ?? verdict(1, true) ?? verdict(1, undefined)).toBeUndefined();
});
