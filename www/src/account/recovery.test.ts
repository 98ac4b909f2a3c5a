import { expect, test } from 'vitest';
import { markNode } from '../state/node-marks';
import { mechanismTexts } from './recovery';

test('a node that kept its own hint is not among the receivers of a transfer', () => {
  const gain = { mechanism: 'transfer', wasEmpty: true, isSuperseded: false, at_ms: 0 } as const;
  const recoveries = [
    { ...gain, to: 'D', isFromOwnHint: true },
    { ...gain, to: 'E', from: 'A' },
  ];
  const [A, D, E] = [...'ADE'].map(markNode);
  expect(mechanismTexts(recoveries, [], true).map(([longest]) => longest)).toEqual([
    `${D} became a replica, and kept its hint as its own copy.`,
    `A transfer reached ${E} from ${A}.`,
  ]);
});
